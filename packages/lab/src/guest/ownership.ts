// Which objects of a cluster are a run's, and what Kubernetes would do to the others because of them.
//
// An object is the run's if its journal has the UID, or the control plane has made it for such an object, and nobody
// else has written to it. The API server records the writers in `managedFields`, where the run has managers of its own.
import {
  type ApiObject,
  type CronJob,
  claimNameOf,
  controllerOf,
  findVolume,
  hasClaimClass,
  isBeingDeleted,
  type Job,
  labelSelectorMatches,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type PodSpec,
  type ReplicationController,
  type StatefulSet,
} from '@wherry/api';
import { NAMESPACE } from '../run/invariant-checker.ts';
import { labelOf } from '../steps/workload-of.ts';

export interface Item extends ApiObject {
  /** The resource with its group, in the form of a CustomResourceDefinition's name. */
  readonly resource: string;
  readonly path: string;
}

export interface Inventory {
  readonly items: readonly Item[];
  /** The resources whose objects the API server does not show. */
  readonly unlisted: readonly string[];
}

/** The names of the run's field managers begin with this. */
export const RUN_MANAGER = 'wherry-lab';
/** The background load goes with its namespace, and the Lease of a node with that node, so no journal has them. */
export const transientNamespaces = [NAMESPACE, 'kube-node-lease'];

const controlPlaneManagers = ['kube-controller-manager', 'kube-scheduler', 'kube-apiserver', 'kubelet', 'k3s'];
const DEFAULT_CLASS = 'storageclass.kubernetes.io/is-default-class';

export const isRunManager = (manager = ''): boolean => manager.startsWith(RUN_MANAGER);

function writersOf({ metadata }: ApiObject): readonly string[] {
  const entries = (metadata?.managedFields ?? []).filter(({ subresource }) => subresource !== 'status');
  return entries.map(({ manager = '' }) => manager);
}

const otherWriterOf = (object: ApiObject): string | undefined =>
  writersOf(object).find((manager) => !isRunManager(manager) && !controlPlaneManagers.includes(manager));

const uidOf = ({ metadata }: ApiObject): string => metadata?.uid ?? '';
const nameOf = ({ metadata }: ApiObject): string => metadata?.name ?? '';
const ownersOf = ({ metadata }: ApiObject) => metadata?.ownerReferences ?? [];
const describe = (object: ApiObject): string => labelOf(object.kind, object);

export class Ownership {
  readonly #inventory: Inventory;
  readonly #made: { has(uid: string): boolean };
  readonly #byUid: ReadonlyMap<string, Item>;
  readonly #byResource: ReadonlyMap<string, readonly Item[]>;
  readonly #byOwner: ReadonlyMap<string, readonly { readonly item: Item }[]>;

  /** @param made the UIDs in the run's journal */
  constructor(inventory: Inventory, made: { has(uid: string): boolean }) {
    const { items } = inventory;
    this.#inventory = inventory;
    this.#made = made;
    this.#byUid = new Map(items.map((item) => [uidOf(item), item]));
    this.#byResource = Map.groupBy(items, ({ resource }) => resource);
    const references = items.flatMap((item) => ownersOf(item).map(({ uid }) => ({ uid, item })));
    this.#byOwner = Map.groupBy(references, ({ uid }) => uid);
  }

  /** @param below the objects that have asked, since owner references may form a cycle */
  isRuns(object: ApiObject, below: readonly ApiObject[] = []): boolean {
    // A provisioner names a volume after the UID of the claim for which it is made.
    if (object.kind === 'PersistentVolume' && this.#made.has(nameOf(object).replace(/^pvc-/, ''))) {
      return true;
    }
    if (otherWriterOf(object) !== undefined || below.includes(object)) {
      return false;
    }
    const writers = writersOf(object);
    const isTransient = transientNamespaces.includes(object.metadata?.namespace ?? '') && writers.some(isRunManager);
    if (isTransient || this.#made.has(uidOf(object))) {
      return true;
    }
    const hasLostOwner = ownersOf(object).some(({ uid }) => this.#made.has(uid) && !this.#byUid.has(uid));
    if (hasLostOwner) {
      return true;
    }
    // An object that is older than its owner was adopted.
    const createdAt = ({ metadata }: ApiObject) => metadata?.creationTimestamp ?? '';
    return this.#makersOf(object).some(
      (maker) => createdAt(maker) <= createdAt(object) && this.isRuns(maker, [...below, object]),
    );
  }

  /** The objects for which the control plane may have made this one. */
  #makersOf(object: ApiObject): readonly ApiObject[] {
    const { kind, metadata } = object;
    const namespace = this.#all('namespaces').filter((each) => nameOf(each) === metadata?.namespace);
    if (['ServiceAccount default', 'ConfigMap kube-root-ca.crt'].includes(`${kind} ${metadata?.name}`)) {
      return namespace;
    }
    const owners = ownersOf(object).flatMap(({ uid }) => this.#byUid.get(uid) ?? []);
    switch (kind) {
      case 'Endpoints':
        return [...namespace, ...this.#beside(object, 'services').filter((each) => nameOf(each) === nameOf(object))];
      case 'PersistentVolumeClaim':
        return [...owners, ...this.#beside(object, 'statefulsets.apps').filter((set) => isClaimOf(set, object))];
      default:
        return owners;
    }
  }

  /** @returns why the run must not delete this object of its journal, if so */
  reasonToKeep(object: ApiObject): string | undefined {
    const writer = otherWriterOf(object);
    if (writer !== undefined) {
      return `"${writer}" has written to it`;
    }
    const unlisted = this.#inventory.unlisted.find((name) => object.kind === 'Namespace' || name === nameOf(object));
    if (unlisted !== undefined) {
      return `it may hold ${unlisted}, which cannot be listed`;
    }
    const going = new Set(this.#goingWith(object));
    for (const each of going) {
      const isGarbage = ownersOf(each).length > 0 && ownersOf(each).every(({ uid }) => !this.#byUid.has(uid));
      if (!isBeingDeleted(each) && !isGarbage && !this.isRuns(each)) {
        return `${describe(each)} depends on it, and is not the run's alone`;
      }
      for (const next of this.#goingWith(each)) {
        going.add(next);
      }
    }
    return undefined;
  }

  /** What Kubernetes deletes with an object, and what loses its data then. */
  #goingWith(object: ApiObject): readonly Item[] {
    const dependents = this.#dependentsOf(object);
    const name = nameOf(object);
    switch (object.kind) {
      case 'Namespace':
        return [...dependents, ...this.#inventory.items.filter(({ metadata }) => metadata?.namespace === name)];
      case 'CustomResourceDefinition':
        return [...dependents, ...this.#all(name)];
      case 'Service':
        return [...dependents, ...this.#beside(object, 'endpoints').filter((each) => nameOf(each) === name)];
      case 'StatefulSet': {
        const policy = (object as StatefulSet).spec?.persistentVolumeClaimRetentionPolicy;
        return [...dependents, ...(policy?.whenDeleted === 'Delete' ? this.#claimsOf(object) : [])];
      }
      case 'PersistentVolume': {
        const claim = this.#byUid.get((object as PersistentVolume).spec?.claimRef?.uid ?? '');
        return claim === undefined ? dependents : [...dependents, claim];
      }
      case 'PersistentVolumeClaim': {
        const mounts = (pod: Pod) => pod.spec?.volumes?.some((volume) => claimNameOf(pod, volume) === name);
        const isReclaimed = ({ metadata, spec }: PersistentVolume) =>
          spec?.claimRef?.uid === uidOf(object) &&
          spec.persistentVolumeReclaimPolicy !== 'Retain' &&
          metadata?.name !== `pvc-${uidOf(object)}`;
        const volumes = this.#all('persistentvolumes').filter(isReclaimed);
        return [...dependents, ...this.#beside(object, 'pods').filter(mounts), ...volumes];
      }
      default:
        return dependents;
    }
  }

  /** The run's objects that outlive this one, after which nothing would show whose they are. */
  leftBehindBy(object: ApiObject, orphansDependents: boolean): readonly Item[] {
    const left = [...this.#claimsOf(object), ...(orphansDependents ? this.#dependentsOf(object) : [])];
    return left.filter((item) => !this.#made.has(uidOf(item)) && this.isRuns(item));
  }

  /** @returns why the run must not create this object, if so */
  reasonToRefuse(object: ApiObject): string | undefined {
    // The request then changes that object, or fails.
    const label = describe(object);
    if (this.#inventory.items.some((item) => nameOf(item) === nameOf(object) && describe(item) === label)) {
      return undefined;
    }
    const taken = this.#takenBy(object).find((item) => !isBeingDeleted(item) && !this.isRuns(item));
    return taken && `${label} would take over ${describe(taken)}, which the run has not made`;
  }

  /** What a new object would adopt, bind or write to. */
  #takenBy(object: ApiObject): readonly Item[] {
    const volumes = podSpecOf(object)?.volumes ?? [];
    const mounted = volumes.flatMap(({ persistentVolumeClaim: claim }) => (claim?.readOnly ? [] : claim?.claimName));
    const claims = [
      ...(object.kind === 'PersistentVolumeClaim' ? [object as PersistentVolumeClaim] : []),
      ...((object as StatefulSet).spec?.volumeClaimTemplates ?? []),
      ...volumes.flatMap(({ ephemeral }) => ephemeral?.volumeClaimTemplate ?? []),
    ];
    const isServed = (claim: Item) => object.kind === 'PersistentVolume' && this.#binds(claim, object);
    const isBound = (volume: PersistentVolume) => {
      const { uid, ...reserved } = volume.spec?.claimRef ?? {};
      const isBeside = !uid && reserved.namespace === object.metadata?.namespace;
      return (
        (isBeside && isClaimOf(object, { metadata: reserved })) || claims.some((claim) => this.#binds(claim, volume))
      );
    };
    return [
      ...this.#adoptedBy(object),
      ...this.#claimsOf(object),
      ...this.#beside(object, 'persistentvolumeclaims').filter((claim) => mounted.includes(nameOf(claim))),
      ...this.#all('persistentvolumes').filter(isBound),
      ...this.#all('persistentvolumeclaims').filter(isServed),
    ];
  }

  #adoptedBy(object: ApiObject): readonly Item[] {
    const { selector } = (object as StatefulSet).spec ?? {};
    const orphans = (resource: string, chosen = selector) =>
      this.#beside(object, resource).filter(
        ({ metadata }) => controllerOf(metadata) === undefined && labelSelectorMatches(chosen, metadata?.labels),
      );
    switch (object.kind) {
      case 'Service':
        return selector ? this.#beside(object, 'endpoints').filter((each) => nameOf(each) === nameOf(object)) : [];
      case 'Deployment':
        // A Deployment's ReplicaSets select only pods that have a template hash.
        return [...orphans('replicasets.apps'), ...orphans('pods').filter(hasTemplateHash)];
      case 'StatefulSet':
        return [...orphans('controllerrevisions.apps'), ...orphans('pods').filter((pod) => isNumbered(pod, object))];
      case 'DaemonSet':
        return [...orphans('controllerrevisions.apps'), ...orphans('pods')];
      case 'ReplicaSet':
      case 'Job':
        return orphans('pods');
      case 'ReplicationController': {
        const { spec } = object as ReplicationController;
        return orphans('pods', { matchLabels: spec?.selector ?? spec?.template?.metadata?.labels ?? {} });
      }
      default:
        return [];
    }
  }

  #binds(claim: PersistentVolumeClaim, volume: PersistentVolume): boolean {
    if (claim.spec?.volumeName) {
      return claim.spec.volumeName === nameOf(volume);
    }
    const isDefault = ({ metadata }: Item) => metadata?.annotations?.[DEFAULT_CLASS] === 'true';
    const defaults = hasClaimClass(claim) ? [] : this.#all('storageclasses.storage.k8s.io').filter(isDefault);
    const admitted = defaults.map((each) => ({ ...claim, spec: { ...claim.spec, storageClassName: nameOf(each) } }));
    const available = [{ ...volume, status: { phase: 'Available' } }] as const;
    return (admitted.length === 0 ? [claim] : admitted).some((each) => findVolume(each, available, { late: false }));
  }

  #claimsOf(object: ApiObject): readonly Item[] {
    return this.#beside(object, 'persistentvolumeclaims').filter((claim) => isClaimOf(object, claim));
  }

  #dependentsOf(object: ApiObject): readonly Item[] {
    return (this.#byOwner.get(uidOf(object)) ?? []).map(({ item }) => item);
  }

  #all(resource: string): readonly Item[] {
    return this.#byResource.get(resource) ?? [];
  }

  /** Returns the items of a resource that are in the same namespace as the object. */
  #beside({ metadata }: ApiObject, resource: string): readonly Item[] {
    return this.#all(resource).filter((item) => item.metadata?.namespace === metadata?.namespace);
  }
}

/** Whether an object of its kind can take over another. */
export const canTakeOver = (object: ApiObject): boolean =>
  ['Service', 'PersistentVolume', 'PersistentVolumeClaim'].includes(object.kind ?? '') ||
  (object as StatefulSet).spec?.selector !== undefined ||
  podSpecOf(object)?.volumes !== undefined ||
  object.kind === 'ReplicationController';

function podSpecOf(object: ApiObject): PodSpec | undefined {
  const job = (object as CronJob).spec?.jobTemplate ?? (object as Job);
  return object.kind === 'Pod' ? (object as Pod).spec : job.spec?.template?.spec;
}

const hasTemplateHash = ({ metadata }: ApiObject): boolean => metadata?.labels?.['pod-template-hash'] !== undefined;

/** Whether the object's name is the StatefulSet's name with an ordinal. */
const isNumbered = (object: ApiObject, set: ApiObject, prefix = ''): boolean =>
  /^(.*)-\d+$/.exec(nameOf(object))?.[1] === `${prefix}${nameOf(set)}`;

function isClaimOf(set: ApiObject, claim: ApiObject): boolean {
  const templates = set.kind === 'StatefulSet' ? (set as StatefulSet).spec?.volumeClaimTemplates : [];
  return (templates ?? []).some(({ metadata }) => isNumbered(claim, set, `${metadata?.name}-`));
}
