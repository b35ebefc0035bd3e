// Upstream: plugin/pkg/admission/noderestriction/admission.go.

import {
  type ApiObject,
  type CertificateSigningRequest,
  forbidden,
  isForbiddenNodeLabel,
  type Node,
  notFound,
  type PersistentVolumeClaim,
  type Pod,
  type ResourceSlice,
  resources,
} from '@wherry/api';
import { messageOf, parseRequest } from '@wherry/formats';
import { metadataSchema, schemaOf } from '@wherry/kinds';
import type { Authorizer } from '../../auth/authorizer.ts';
import { LEASE_NAMESPACE } from '../../auth/node-authorizer.ts';
import { nodeOf } from '../../auth/user.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionAttributes, type AdmissionPlugin, isCreate } from '../chain.ts';
import { checkMirrorPod } from './mirror-pod.ts';
import { podCertificateProblem } from './node-pod-certificates.ts';
import { tokenProblem } from './node-tokens.ts';

const podStatusSchema = schemaOf(resources.pods).field('status');
const nodeSpecSchema = schemaOf(resources.nodes).field('spec');

const KUBELET_SIGNERS = new Set(['kubernetes.io/kubelet-serving', 'kubernetes.io/kube-apiserver-client-kubelet']);

/** The reason why the node may not make the request, if any. */
type Problem = string | undefined;
type Check = (
  attributes: AdmissionAttributes,
  node: string,
  reader: ObjectReader,
  authorizer: Authorizer,
) => Problem | Promise<Problem>;

const checks: Readonly<Record<string, Check>> = {
  '/pods': checkPod,
  '/nodes': checkNode,
  '/persistentvolumeclaims': checkClaim,
  '/serviceaccounts': tokenProblem,
  'coordination.k8s.io/leases': checkLease,
  'storage.k8s.io/csinodes': (attributes, node) => checkOwnName(attributes, node, 'CSINode'),
  'resource.k8s.io/resourceslices': checkSlice,
  'certificates.k8s.io/certificatesigningrequests': checkCsr,
  'certificates.k8s.io/podcertificaterequests': podCertificateProblem,
};

/** Limits a kubelet's writes to its own node's objects. It complements the Node authorizer, which cannot see bodies. */
export function nodeRestriction(reader: ObjectReader, authorizer: Authorizer): AdmissionPlugin {
  const check = (attributes: AdmissionAttributes): void | Promise<void> => {
    const { user, storedKind } = attributes;
    const node = nodeOf(user);
    if (node === undefined) {
      return;
    }
    const problem =
      node === ''
        ? `could not determine node from user ${quote(user.name)}`
        : checks[`${storedKind.group}/${storedKind.resource}`]?.(attributes, node, reader, authorizer);
    return problem instanceof Promise
      ? problem.then((found) => reject(attributes, found))
      : reject(attributes, problem);
  };
  return {
    name: 'NodeRestriction',
    resources: Object.keys(checks),
    admit(attributes, object) {
      const pending = check(attributes);
      return pending instanceof Promise ? pending.then(() => object) : object;
    },
    validate(attributes) {
      if (attributes.operation === 'DELETE') {
        return check(attributes);
      }
    },
  };
}

function reject(attributes: AdmissionAttributes, problem: Problem): void {
  if (problem !== undefined) {
    throw forbidden(attributes.storedKind, nameOf(attributes), problem);
  }
}

function nameOf({ object, name, subresource }: AdmissionAttributes): string {
  return subresource === '' ? (object?.metadata?.name ?? name) : name;
}

function quote(text: string): string {
  return JSON.stringify(text);
}

function checkPod(attributes: AdmissionAttributes, node: string, reader: ObjectReader): Problem {
  const { operation, subresource, object, old } = attributes;
  const isOwn = (old as Pod | undefined)?.spec?.nodeName === node;
  switch (subresource) {
    case '':
      if (operation === 'CREATE') {
        return checkMirrorPod(object as Pod, node, reader.read(resources.nodes, '', node));
      }
      if (operation === 'UPDATE') {
        return `unexpected operation "UPDATE", node ${quote(node)} can only create and delete mirror pods`;
      }
      return isOwn ? undefined : `node ${quote(node)} can only delete pods with spec.nodeName set to itself`;
    case 'status':
      return checkPodStatus(attributes, node);
    case 'eviction':
      if (old === undefined) {
        throw notFound({ group: '', resource: 'pod' }, attributes.name);
      }
      return isOwn ? undefined : `node ${node} can only evict pods with spec.nodeName set to itself`;
    default:
      return `unexpected pod subresource ${quote(subresource)}, only 'status' and 'eviction' are allowed`;
  }
}

function checkPodStatus(attributes: AdmissionAttributes, node: string): Problem {
  const old = attributes.old as Pod;
  const next = attributes.object as Pod;
  if (old.spec?.nodeName !== node) {
    return `node ${quote(node)} can only update pod status for pods with spec.nodeName set to itself`;
  }
  if (!metadataSchema.field('labels').equal(old.metadata?.labels ?? {}, next.metadata?.labels ?? {})) {
    return `node ${quote(node)} cannot update labels through pod status`;
  }
  if (
    !podStatusSchema
      .field('resourceClaimStatuses')
      .equal(old.status?.resourceClaimStatuses ?? [], next.status?.resourceClaimStatuses ?? [])
  ) {
    return `node ${quote(node)} cannot update resource claim statues`;
  }
  if (
    !podStatusSchema
      .field('extendedResourceClaimStatus')
      .equal(old.status?.extendedResourceClaimStatus, next.status?.extendedResourceClaimStatus)
  ) {
    return `node ${quote(node)} cannot update extended resource claim status`;
  }
  return undefined;
}

function checkNode(attributes: AdmissionAttributes, node: string): Problem {
  const name = nameOf(attributes);
  if (name !== node) {
    return `node ${quote(node)} is not allowed to modify node ${quote(name)}`;
  }
  const next = attributes.object as Node | undefined;
  const old = attributes.old as Node | undefined;
  if (next === undefined) {
    return undefined;
  }
  const labels = changedLabels(next.metadata?.labels, old?.metadata?.labels).filter(isForbiddenNodeLabel);
  if (attributes.operation === 'CREATE') {
    if (next.spec?.configSource !== undefined) {
      return `node ${quote(node)} is not allowed to create pods with a non-nil configSource`;
    }
    return labels.length === 0
      ? undefined
      : `node ${quote(node)} is not allowed to set the following labels: ${labels.join(', ')}`;
  }
  const source = next.spec?.configSource;
  if (source !== undefined && !nodeSpecSchema.field('configSource').equal(source, old?.spec?.configSource)) {
    return `node ${quote(node)} is not allowed to update configSource to a new non-nil configSource`;
  }
  if (!nodeSpecSchema.field('taints').equal(old?.spec?.taints ?? [], next.spec?.taints ?? [])) {
    return `node ${quote(node)} is not allowed to modify taints`;
  }
  // Otherwise a kubelet could have the garbage collector delete its Node.
  if (
    !metadataSchema
      .field('ownerReferences')
      .equal(old?.metadata?.ownerReferences ?? [], next.metadata?.ownerReferences ?? [])
  ) {
    return `node ${quote(node)} is not allowed to modify ownerReferences`;
  }
  return labels.length === 0 ? undefined : `is not allowed to modify labels: ${labels.join(', ')}`;
}

/** A kubelet may update only the resize fields of a claim's status. */
function checkClaim({ subresource, operation, object, old }: AdmissionAttributes, node: string): Problem {
  if (subresource !== 'status') {
    return 'may only update PVC status';
  }
  return operation === 'UPDATE' &&
    schemaOf(resources.persistentvolumeclaims).equal(withoutResizeStatus(old), withoutResizeStatus(object))
    ? undefined
    : `node ${quote(node)} is not allowed to update fields other than status.quantity and status.conditions`;
}

function withoutResizeStatus(object: ApiObject | undefined): object {
  const { metadata = {}, status = {}, ...rest } = (object ?? {}) as PersistentVolumeClaim;
  const { resourceVersion: _revision, managedFields: _managed, ...kept } = metadata;
  const {
    capacity: _capacity,
    conditions: _conditions,
    allocatedResources: _allocated,
    allocatedResourceStatuses: _statuses,
    ...otherStatus
  } = status;
  return { ...rest, metadata: kept, status: otherStatus };
}

function checkLease(attributes: AdmissionAttributes, node: string): Problem {
  if (attributes.namespace !== LEASE_NAMESPACE) {
    return `can only access leases in the ${quote(LEASE_NAMESPACE)} system namespace`;
  }
  return checkOwnName(attributes, node, 'node lease');
}

function checkOwnName(attributes: AdmissionAttributes, node: string, kind: string): Problem {
  return nameOf(attributes) === node ? undefined : `can only access ${kind} with the same name as the requesting node`;
}

function checkSlice({ operation, object, old }: AdmissionAttributes, node: string): Problem {
  const slice = (operation === 'CREATE' ? object : old) as ResourceSlice | undefined;
  if (operation === 'UPDATE' || slice?.spec.nodeName === node) {
    return undefined;
  }
  return `can only ${operation.toLowerCase()} ResourceSlice with the same NodeName as the requesting node`;
}

function checkCsr(attributes: AdmissionAttributes): Problem {
  const { spec } = (attributes.object ?? {}) as CertificateSigningRequest;
  if (!isCreate(attributes) || !KUBELET_SIGNERS.has(spec.signerName)) {
    return undefined;
  }
  const { name } = attributes.user;
  try {
    const { commonName } = parseRequest(atob(spec.request)).subject;
    return commonName === name ? undefined : `can only create a node CSR with CN=${name}`;
  } catch (error) {
    return `unable to parse csr: ${messageOf(error)}`;
  }
}

type Labels = Readonly<Record<string, string>>;

function changedLabels(next: Labels = {}, old: Labels = {}): readonly string[] {
  return Object.keys({ ...next, ...old })
    .filter((label) => next[label] !== old[label])
    .sort();
}
