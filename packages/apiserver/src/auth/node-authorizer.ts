import { exactFieldValue, type GroupResource, type Pod, resources } from '@wherry/api';
import { bootstrapPolicy } from '@wherry/kinds';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { AuthorizationAttributes, Authorizer, Decision, EffectiveRules } from './authorizer.ts';
import {
  claimsVolume,
  configMapsOf,
  resourceClaimsOf,
  secretsOf,
  volumeClaimsOf,
  volumeUsesSecret,
} from './pod-references.ts';
import { ruleAllows } from './rbac-rules.ts';
import { nodeOf, type UserInfo } from './user.ts';

const MIRROR_ANNOTATION = 'kubernetes.io/config.mirror';
const LEASE_NAMESPACE = 'kube-node-lease';
const noOpinion = (reason: string): Decision => ({ kind: 'noOpinion', reason });
const allowed: Decision = { kind: 'allow', reason: '' };
const ownVerbs = ['get', 'create', 'update', 'patch', 'delete'];
/** What kubelets may do where no relation to the node is asked for, whatever has become of the role itself. */
const nodeRules = bootstrapPolicy.clusterRoles.find(({ metadata }) => metadata?.name === 'system:node')?.rules ?? [];

type Check = (attributes: AuthorizationAttributes, node: string) => Decision;

/**
 * What kubelets may do: read what the pods on their own node need, and of nodes, pods, leases, CSINodes and
 * ResourceSlices only their own (upstream's Node authorizer, with selectors). Bodies are NodeRestriction's.
 */
export class NodeAuthorizer implements Authorizer {
  readonly #reader: ObjectReader;
  /** Node → keys of the pods bound to it. */
  readonly #pods = new Map<string, Set<string>>();
  readonly #checks: Readonly<Record<string, Check>>;

  constructor(reader: ObjectReader) {
    this.#reader = reader;
    reader.onChange(resources.pods, (event) => {
      const key = `${event.entry.namespace}/${event.entry.name}`;
      const before = event.previous?.attributes.fields['spec.nodeName'] ?? '';
      const now = event.current?.attributes.fields['spec.nodeName'] ?? '';
      if (before !== '' && before !== now) {
        this.#pods.get(before)?.delete(key);
      }
      if (now !== '') {
        const keys = this.#pods.get(now) ?? new Set();
        this.#pods.set(now, keys);
        keys.add(key);
      }
    });
    const isInUse = (names: (pod: Pod) => ReadonlySet<string>): Relation => {
      return ({ namespace, name }, node) => this.#some(node, (pod) => isOf(pod, namespace) && names(pod).has(name));
    };
    const usesClaim = isInUse(volumeClaimsOf);
    const usesAccount = isInUse(({ spec }) => new Set([spec?.serviceAccountName ?? '']));
    this.#checks = {
      '/secrets': reading((about, node) => isInUse(secretsOf)(about, node) || this.#mountsWith(about, node)),
      '/configmaps': reading(isInUse(configMapsOf)),
      '/persistentvolumeclaims': (about, node) =>
        about.subresource === 'status' ? changingStatus(usesClaim)(about, node) : getting(usesClaim)(about, node),
      '/persistentvolumes': getting(({ name }, node) => this.#mounts(name, node)),
      'resource.k8s.io/resourceclaims': getting(isInUse(resourceClaimsOf)),
      'storage.k8s.io/volumeattachments': getting(
        ({ name }, node) => this.#reader.read(resources.volumeattachments, '', name)?.spec.nodeName === node,
      ),
      '/serviceaccounts': (about, node) =>
        about.verb === 'get' && about.subresource === ''
          ? reading(usesAccount)(about, node)
          : makingTokens(usesAccount)(about, node),
      'coordination.k8s.io/leases': ownLease,
      'storage.k8s.io/csinodes': ownCsiNode,
      'resource.k8s.io/resourceslices': ownSlices(
        ({ name }, node) => this.#reader.read(resources.resourceslices, '', name)?.spec.nodeName === node,
      ),
      '/nodes': ownNode,
      '/pods': ownPods(({ namespace, name }, node) => this.#pods.get(node)?.has(`${namespace}/${name}`) === true),
    };
  }

  authorize(attributes: AuthorizationAttributes): Decision {
    const node = nodeOf(attributes.user);
    if (node === undefined) {
      return noOpinion('');
    }
    if (node === '') {
      return noOpinion(`unknown node for user ${JSON.stringify(attributes.user.name)}`);
    }
    const check = attributes.isResourceRequest ? this.#checks[keyOf(attributes)] : undefined;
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

  #mounts(volumeName: string, node: string): boolean {
    const volume = this.#reader.read(resources.persistentvolumes, '', volumeName);
    return volume !== undefined && this.#some(node, (pod) => claimsVolume(pod, volume));
  }

  /** A volume that a pod on the node claims needs the secret. */
  #mountsWith({ namespace, name }: AuthorizationAttributes, node: string): boolean {
    return this.#some(node, (pod) =>
      [...volumeClaimsOf(pod)].some((claimName) => {
        const claim = this.#reader.read(resources.persistentvolumeclaims, pod.metadata?.namespace ?? '', claimName);
        const volume = this.#reader.read(resources.persistentvolumes, '', claim?.spec?.volumeName ?? '');
        return volume !== undefined && claimsVolume(pod, volume) && volumeUsesSecret(volume, namespace, name);
      }),
    );
  }

  /** Mirror pods do not count: a node makes them itself and must not gain anything by it. */
  #some(node: string, test: (pod: Pod) => boolean): boolean {
    for (const key of this.#pods.get(node) ?? []) {
      const slash = key.indexOf('/');
      const pod = this.#reader.read(resources.pods, key.slice(0, slash), key.slice(slash + 1));
      if (pod !== undefined && pod.metadata?.annotations?.[MIRROR_ANNOTATION] === undefined && test(pod)) {
        return true;
      }
    }
    return false;
  }
}

type Relation = (about: AuthorizationAttributes, node: string) => boolean;

function keyOf({ group, resource }: GroupResource): string {
  return `${group}/${resource}`;
}

function isOf(pod: Pod, namespace: string | undefined): boolean {
  return pod.metadata?.namespace === namespace;
}

function related(about: AuthorizationAttributes, node: string, relation: Relation): Decision {
  if (about.name === '') {
    return noOpinion('No Object name found');
  }
  return relation(about, node) ? allowed : noOpinion(`no relationship found between node '${node}' and this object`);
}

function reading(relation: Relation): Check {
  return (about, node) => {
    if (!['get', 'list', 'watch'].includes(about.verb)) {
      return noOpinion('can only read resources of this type');
    }
    if (about.subresource !== '') {
      return noOpinion('cannot read subresource');
    }
    return about.namespace === ''
      ? noOpinion('can only read namespaced object of this type')
      : related(about, node, relation);
  };
}

function getting(relation: Relation): Check {
  return (about, node) => {
    if (about.verb !== 'get') {
      return noOpinion('can only get individual resources of this type');
    }
    return about.subresource === '' ? related(about, node, relation) : noOpinion('cannot get subresource');
  };
}

function changingStatus(relation: Relation): Check {
  return (about, node) =>
    about.verb === 'update' || about.verb === 'patch'
      ? related(about, node, relation)
      : noOpinion('can only get/update/patch this type');
}

function makingTokens(relation: Relation): Check {
  return (about, node) => {
    if (about.verb !== 'create' || about.name === '') {
      return noOpinion('can only create tokens for individual service accounts');
    }
    return about.subresource === 'token'
      ? related(about, node, relation)
      : noOpinion('can only create token subresource of serviceaccount');
  };
}

function ownLease({ verb, namespace, name }: AuthorizationAttributes, node: string): Decision {
  if (!ownVerbs.includes(verb)) {
    return noOpinion('can only get, create, update, patch, or delete a node lease');
  }
  if (namespace !== LEASE_NAMESPACE) {
    return noOpinion(`can only access leases in the ${JSON.stringify(LEASE_NAMESPACE)} system namespace`);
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
  return (about, node) => {
    if (about.subresource !== '') {
      return noOpinion('cannot authorize ResourceSlice subresources');
    }
    switch (about.verb) {
      case 'create':
        return allowed;
      case 'get':
      case 'update':
      case 'patch':
      case 'delete':
        return related(about, node, relation);
      case 'watch':
      case 'list':
      case 'deletecollection':
        return exactFieldValue(about.fields, 'spec.nodeName') === node
          ? allowed
          : noOpinion('can only list/watch/deletecollection resourceslices with nodeName field selector');
      default:
        return noOpinion(
          'only the following verbs are allowed for a ResourceSlice: get, watch, list, create, update, patch, delete, deletecollection',
        );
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
  // Compared by name, for a kubelet asks for its node before it has made it.
  if (name === node) {
    return allowed;
  }
  return noOpinion(`node '${node}' cannot read ${name === '' ? 'all nodes' : `'${name}'`}, only its own Node object`);
}

function ownPods(relation: Relation): Check {
  return (about, node) => {
    switch (`${about.verb} ${about.subresource}`) {
      case 'get ':
        return related(about, node, relation);
      case 'list ':
      case 'watch ':
        if (exactFieldValue(about.fields, 'spec.nodeName') === node) {
          return allowed;
        }
        return about.name === ''
          ? noOpinion('can only list/watch pods with spec.nodeName field selector')
          : related(about, node, relation);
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
