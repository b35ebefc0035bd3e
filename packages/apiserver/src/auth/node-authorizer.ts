// Upstream: plugin/pkg/auth/authorizer/node/node_authorizer.go.
import {
  claimsVolume,
  configMapsOf,
  exactFieldValue,
  type Pod,
  type PodCertificateRequest,
  quote,
  type ResourceSlice,
  resourceClaimsOf,
  resources,
  secretsOf,
  splitKey,
  type VolumeAttachment,
  volumeClaimsOf,
  volumeUsesSecret,
} from '@wherry/api';
import { getOrInsert } from '@wherry/formats';
import { bootstrapPolicy } from '@wherry/kinds';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { AuthorizationAttributes, Authorizer, Decision, EffectiveRules } from './authorizer.ts';
import { ruleAllows } from './rbac-rules.ts';
import type { RoleDelay } from './role-delay.ts';
import { nodeOf, type UserInfo } from './user.ts';

export const MIRROR_ANNOTATION = 'kubernetes.io/config.mirror';
export const LEASE_NAMESPACE = 'kube-node-lease';
const noOpinion = (reason: string): Decision => ({ kind: 'noOpinion', reason });
const allowed: Decision = { kind: 'allow', reason: '' };
const NO_PODS: ReadonlySet<string> = new Set();
const ownVerbs = ['get', 'create', 'update', 'patch', 'delete'];
/** The rules for requests that need no relation to the node. They apply even if the system:node role was edited. */
const nodeRules = bootstrapPolicy.clusterRoles.find(({ metadata }) => metadata?.name === 'system:node')?.rules ?? [];

type Check = (attributes: AuthorizationAttributes, node: string) => Decision;

/**
 * Lets a kubelet read the objects that the pods on its node need, and access only its own Node, pods, Lease, CSINode,
 * ResourceSlices and PodCertificateRequests. Request bodies are checked by NodeRestriction. There is no graph: each check walks the node's
 * pods.
 */
export class NodeAuthorizer implements Authorizer {
  readonly #reader: ObjectReader;
  readonly #roleDelay: RoleDelay;
  /** Node → keys of the pods bound to it. */
  readonly #pods = new Map<string, Set<string>>();
  readonly #checks: Readonly<Record<string, Check>>;

  /** @param roleDelay while it lasts, upstream's graph is empty, so no object is related to a node */
  constructor(reader: ObjectReader, roleDelay: RoleDelay) {
    this.#reader = reader;
    this.#roleDelay = roleDelay;
    reader.onChange(resources.pods, (event) => {
      const before = event.previous?.attributes.fields['spec.nodeName'] ?? '';
      const now = event.current?.attributes.fields['spec.nodeName'] ?? '';
      if (before === now) {
        return;
      }
      const key = `${event.entry.namespace}/${event.entry.name}`;
      this.#pods.get(before)?.delete(key);
      if (this.#pods.get(before)?.size === 0) {
        this.#pods.delete(before);
      }
      if (now !== '') {
        getOrInsert(this.#pods, now, () => new Set()).add(key);
      }
    });
    const isInUse = (names: (pod: Pod) => ReadonlySet<string>): Relation => {
      return ({ namespace, name }, node) =>
        this.#anyPod(node, (pod) => pod.metadata?.namespace === namespace && names(pod).has(name));
    };
    const usesClaim = isInUse(volumeClaimsOf);
    const usesAccount = isInUse(({ spec }) => new Set([spec?.serviceAccountName ?? '']));
    this.#checks = {
      '/secrets': canRead(
        (attributes, node) => isInUse(secretsOf)(attributes, node) || this.#volumeNeedsSecret(attributes, node),
      ),
      '/configmaps': canRead(isInUse(configMapsOf)),
      '/persistentvolumeclaims': (attributes, node) =>
        attributes.subresource === 'status'
          ? canUpdateStatus(usesClaim)(attributes, node)
          : canGet(usesClaim)(attributes, node),
      '/persistentvolumes': canGet(({ name }, node) => this.#usesVolume(name, node)),
      'resource.k8s.io/resourceclaims': canGet(isInUse(resourceClaimsOf)),
      'storage.k8s.io/volumeattachments': canGet(({ name }, node) =>
        this.#isOnNode(this.#reader.read(resources.volumeattachments, '', name), node),
      ),
      '/serviceaccounts': (attributes, node) =>
        attributes.verb === 'get' && attributes.subresource === ''
          ? canRead(usesAccount)(attributes, node)
          : canCreateToken(usesAccount)(attributes, node),
      'coordination.k8s.io/leases': ownLease,
      'storage.k8s.io/csinodes': ownCsiNode,
      'resource.k8s.io/resourceslices': ownSlices(({ name }, node) =>
        this.#isOnNode(this.#reader.read(resources.resourceslices, '', name), node),
      ),
      'certificates.k8s.io/podcertificaterequests': ownCertificateRequests(({ namespace, name }, node) =>
        this.#isOnNode(this.#reader.read(resources.podcertificaterequests, namespace, name), node),
      ),
      '/nodes': ownNode,
      '/pods': ownPods(({ namespace, name }, node) => this.#podKeysOf(node).has(`${namespace}/${name}`)),
    };
  }

  authorize(attributes: AuthorizationAttributes): Decision {
    const node = nodeOf(attributes.user);
    if (node === undefined) {
      return noOpinion('');
    }
    if (node === '') {
      return noOpinion(`unknown node for user ${quote(attributes.user.name)}`);
    }
    const check = attributes.isResourceRequest ? this.#checks[`${attributes.group}/${attributes.resource}`] : undefined;
    if (check !== undefined) {
      return check(attributes, node);
    }
    return nodeRules.some((rule) => ruleAllows(rule, attributes)) ? allowed : noOpinion('');
  }

  rulesFor(user: UserInfo): EffectiveRules {
    return nodeOf(user) === undefined
      ? { rules: [], incomplete: false, error: '' }
      : { rules: [], incomplete: true, error: 'node authorizer does not support user rule resolution' };
  }

  #podKeysOf(node: string): ReadonlySet<string> {
    if (this.#roleDelay.isWaiting) {
      return NO_PODS;
    }
    return this.#pods.get(node) ?? NO_PODS;
  }

  #isOnNode(object: VolumeAttachment | ResourceSlice | PodCertificateRequest | undefined, node: string): boolean {
    return !this.#roleDelay.isWaiting && object?.spec.nodeName === node;
  }

  #usesVolume(volumeName: string, node: string): boolean {
    const volume = this.#reader.read(resources.persistentvolumes, '', volumeName);
    return volume !== undefined && this.#anyPod(node, (pod) => claimsVolume(pod, volume));
  }

  /** Whether a PersistentVolume claimed by a pod on the node needs the Secret. */
  #volumeNeedsSecret({ namespace, name }: AuthorizationAttributes, node: string): boolean {
    return this.#anyPod(node, (pod) =>
      [...volumeClaimsOf(pod)].some((claimName) => {
        const claim = this.#reader.read(resources.persistentvolumeclaims, pod.metadata?.namespace ?? '', claimName);
        const volume = this.#reader.read(resources.persistentvolumes, '', claim?.spec?.volumeName ?? '');
        return volume !== undefined && claimsVolume(pod, volume) && volumeUsesSecret(volume, namespace, name);
      }),
    );
  }

  /** Skips mirror pods: a node creates them itself and must not gain access through them. */
  #anyPod(node: string, test: (pod: Pod) => boolean): boolean {
    for (const key of this.#podKeysOf(node)) {
      const { namespace, name } = splitKey(key);
      const pod = this.#reader.read(resources.pods, namespace, name);
      if (pod !== undefined && pod.metadata?.annotations?.[MIRROR_ANNOTATION] === undefined && test(pod)) {
        return true;
      }
    }
    return false;
  }
}

type Relation = (attributes: AuthorizationAttributes, node: string) => boolean;

function authorizeRelated(attributes: AuthorizationAttributes, node: string, relation: Relation): Decision {
  if (attributes.name === '') {
    return noOpinion('No Object name found');
  }
  return relation(attributes, node)
    ? allowed
    : noOpinion(`no relationship found between node '${node}' and this object`);
}

function canRead(relation: Relation): Check {
  return (attributes, node) => {
    if (!['get', 'list', 'watch'].includes(attributes.verb)) {
      return noOpinion('can only read resources of this type');
    }
    if (attributes.subresource !== '') {
      return noOpinion('cannot read subresource');
    }
    return attributes.namespace === ''
      ? noOpinion('can only read namespaced object of this type')
      : authorizeRelated(attributes, node, relation);
  };
}

function canGet(relation: Relation): Check {
  return (attributes, node) => {
    if (attributes.verb !== 'get') {
      return noOpinion('can only get individual resources of this type');
    }
    return attributes.subresource === ''
      ? authorizeRelated(attributes, node, relation)
      : noOpinion('cannot get subresource');
  };
}

function canUpdateStatus(relation: Relation): Check {
  return (attributes, node) =>
    attributes.verb === 'update' || attributes.verb === 'patch'
      ? authorizeRelated(attributes, node, relation)
      : noOpinion('can only get/update/patch this type');
}

function canCreateToken(relation: Relation): Check {
  return (attributes, node) => {
    if (attributes.verb !== 'create' || attributes.name === '') {
      return noOpinion('can only create tokens for individual service accounts');
    }
    return attributes.subresource === 'token'
      ? authorizeRelated(attributes, node, relation)
      : noOpinion('can only create token subresource of serviceaccount');
  };
}

function ownLease({ verb, namespace, name }: AuthorizationAttributes, node: string): Decision {
  if (!ownVerbs.includes(verb)) {
    return noOpinion('can only get, create, update, patch, or delete a node lease');
  }
  if (namespace !== LEASE_NAMESPACE) {
    return noOpinion(`can only access leases in the ${quote(LEASE_NAMESPACE)} system namespace`);
  }
  return verb === 'create' || name === node
    ? allowed
    : noOpinion('can only access node lease with the same name as the requesting node');
}

function ownCsiNode({ verb, subresource, name }: AuthorizationAttributes, node: string): Decision {
  if (subresource !== '') {
    return noOpinion('cannot authorize CSINode subresources');
  }
  if (!ownVerbs.includes(verb)) {
    return noOpinion('can only get, create, update, patch, or delete a CSINode');
  }
  return verb === 'create' || name === node
    ? allowed
    : noOpinion('can only access CSINode with the same name as the requesting node');
}

function ownSlices(relation: Relation): Check {
  return (attributes, node) => {
    if (attributes.subresource !== '') {
      return noOpinion('cannot authorize ResourceSlice subresources');
    }
    switch (attributes.verb) {
      case 'create':
        return allowed;
      case 'get':
      case 'update':
      case 'patch':
      case 'delete':
        return authorizeRelated(attributes, node, relation);
      case 'watch':
      case 'list':
      case 'deletecollection':
        return exactFieldValue(attributes.fields, 'spec.nodeName') === node
          ? allowed
          : noOpinion('can only list/watch/deletecollection resourceslices with nodeName field selector');
      default:
        return noOpinion(
          'only the following verbs are allowed for a ResourceSlice: get, watch, list, create, update, patch, delete, deletecollection',
        );
    }
  };
}

function ownCertificateRequests(relation: Relation): Check {
  return (attributes, node) => {
    if (attributes.subresource !== '') {
      return noOpinion('nodes may not access the status subresource of PodCertificateRequests');
    }
    switch (attributes.verb) {
      case 'create':
        return allowed;
      case 'get':
        return authorizeRelated(attributes, node, relation);
      case 'list':
      case 'watch':
        return exactFieldValue(attributes.fields, 'spec.nodeName') === node
          ? allowed
          : noOpinion('can only list/watch podcertificaterequests with nodeName field selector');
      default:
        return noOpinion(`nodes may not ${attributes.verb} podcertificaterequests`);
    }
  };
}

function ownNode({ verb, subresource, name }: AuthorizationAttributes, node: string): Decision {
  const isWrite = verb === 'update' || verb === 'patch';
  if (subresource === 'status') {
    return isWrite ? allowed : noOpinion('');
  }
  if (subresource !== '') {
    return noOpinion('');
  }
  if (isWrite || verb === 'create') {
    return allowed;
  }
  if (!['get', 'list', 'watch'].includes(verb)) {
    return noOpinion('');
  }
  // Compared by name, because a kubelet reads its Node before creating it.
  if (name === node) {
    return allowed;
  }
  return noOpinion(`node '${node}' cannot read ${name === '' ? 'all nodes' : `'${name}'`}, only its own Node object`);
}

function ownPods(relation: Relation): Check {
  return (attributes, node) => {
    switch (`${attributes.verb} ${attributes.subresource}`) {
      case 'get ':
        return authorizeRelated(attributes, node, relation);
      case 'list ':
      case 'watch ':
        if (exactFieldValue(attributes.fields, 'spec.nodeName') === node) {
          return allowed;
        }
        return attributes.name === ''
          ? noOpinion('can only list/watch pods with spec.nodeName field selector')
          : authorizeRelated(attributes, node, relation);
      case 'create ':
      case 'delete ':
      case 'update status':
      case 'patch status':
      case 'create eviction':
        return allowed;
      default:
        return noOpinion('');
    }
  };
}
