// Upstream: plugin/pkg/admission/noderestriction/admission.go.

import {
  type ApiObject,
  type CertificateSigningRequest,
  forbidden,
  type Node,
  notFound,
  type PersistentVolumeClaim,
  type Pod,
  type ResourceSlice,
  resources,
  type StatusError,
} from '@wherry/api';
import { semanticEqual } from '@wherry/kinds';
import { parseCertificateRequest } from '@wherry/pki';
import type { Authorizer } from '../../auth/authorizer.ts';
import { LEASE_NAMESPACE } from '../../auth/node-authorizer.ts';
import { nodeOf } from '../../auth/user.ts';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../chain.ts';
import { checkMirrorPod } from './mirror-pod.ts';
import { changedLabels, isForbiddenNodeLabel } from './node-labels.ts';
import { tokenProblem } from './node-tokens.ts';

const KUBELET_SIGNERS = new Set(['kubernetes.io/kubelet-serving', 'kubernetes.io/kube-apiserver-client-kubelet']);

type Check = (
  attributes: AdmissionAttributes,
  node: string,
  reader: ObjectReader,
  authorizer: Authorizer,
) => void | Promise<void>;

const checks: Readonly<Record<string, Check>> = {
  '/pods': checkPod,
  '/nodes': checkNode,
  '/persistentvolumeclaims': checkClaim,
  '/serviceaccounts': (attributes, node, reader, authorizer) => {
    const problem = tokenProblem(attributes, node, reader, authorizer);
    if (problem !== undefined) {
      throw deny(attributes, problem);
    }
  },
  'coordination.k8s.io/leases': checkLease,
  'storage.k8s.io/csinodes': checkCsiNode,
  'resource.k8s.io/resourceslices': checkSlice,
  'certificates.k8s.io/certificatesigningrequests': checkCsr,
};

/** Limits a kubelet's writes to its own node's objects. It complements the Node authorizer, which cannot see bodies. */
export function nodeRestriction(reader: ObjectReader, authorizer: Authorizer): AdmissionPlugin {
  const check = (attributes: AdmissionAttributes): void | Promise<void> => {
    const node = nodeOf(attributes.user);
    if (node === '') {
      throw deny(attributes, `could not determine node from user ${quote(attributes.user.name)}`);
    }
    if (node !== undefined) {
      return checks[`${attributes.storedKind.group}/${attributes.storedKind.resource}`]?.(
        attributes,
        node,
        reader,
        authorizer,
      );
    }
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

function deny(attributes: AdmissionAttributes, text: string): StatusError {
  return forbidden(attributes.storedKind, nameOf(attributes), text);
}

function nameOf({ object, name, subresource }: AdmissionAttributes): string {
  return subresource === '' ? (object?.metadata?.name ?? name) : name;
}

function quote(text: string): string {
  return JSON.stringify(text);
}

function checkPod(attributes: AdmissionAttributes, node: string, reader: ObjectReader): void {
  const { operation, subresource, old } = attributes;
  const isOwn = (pod: Pod | undefined): boolean => pod?.spec?.nodeName === node;
  switch (subresource) {
    case '':
      if (operation === 'UPDATE') {
        throw deny(
          attributes,
          `unexpected operation "UPDATE", node ${quote(node)} can only create and delete mirror pods`,
        );
      }
      if (operation === 'CREATE') {
        const problem = checkMirrorPod(attributes.object as Pod, node, reader.read(resources.nodes, '', node));
        if (problem !== undefined) {
          throw deny(attributes, problem);
        }
      } else if (!isOwn(old as Pod)) {
        throw deny(attributes, `node ${quote(node)} can only delete pods with spec.nodeName set to itself`);
      }
      return;
    case 'status':
      checkPodStatus(attributes, node);
      return;
    case 'eviction':
      if (old === undefined) {
        throw notFound({ group: '', resource: 'pod' }, attributes.name);
      }
      if (!isOwn(old as Pod)) {
        throw deny(attributes, `node ${node} can only evict pods with spec.nodeName set to itself`);
      }
      return;
    default:
      throw deny(
        attributes,
        `unexpected pod subresource ${quote(subresource)}, only 'status' and 'eviction' are allowed`,
      );
  }
}

function checkPodStatus(attributes: AdmissionAttributes, node: string): void {
  const old = attributes.old as Pod;
  const next = attributes.object as Pod;
  if (old.spec?.nodeName !== node) {
    throw deny(attributes, `node ${quote(node)} can only update pod status for pods with spec.nodeName set to itself`);
  }
  if (!semanticEqual(old.metadata?.labels ?? {}, next.metadata?.labels ?? {})) {
    throw deny(attributes, `node ${quote(node)} cannot update labels through pod status`);
  }
  if (!semanticEqual(old.status?.resourceClaimStatuses ?? [], next.status?.resourceClaimStatuses ?? [])) {
    throw deny(attributes, `node ${quote(node)} cannot update resource claim statues`);
  }
  if (!semanticEqual(old.status?.extendedResourceClaimStatus, next.status?.extendedResourceClaimStatus)) {
    throw deny(attributes, `node ${quote(node)} cannot update extended resource claim status`);
  }
}

function checkNode(attributes: AdmissionAttributes, node: string): void {
  const name = nameOf(attributes);
  if (name !== node) {
    throw deny(attributes, `node ${quote(node)} is not allowed to modify node ${quote(name)}`);
  }
  const next = attributes.object as Node | undefined;
  const old = attributes.old as Node | undefined;
  if (next === undefined) {
    return;
  }
  const labels = changedLabels(next.metadata?.labels, old?.metadata?.labels).filter(isForbiddenNodeLabel);
  if (attributes.operation === 'CREATE') {
    if (next.spec?.configSource !== undefined) {
      throw deny(attributes, `node ${quote(node)} is not allowed to create pods with a non-nil configSource`);
    }
    if (labels.length > 0) {
      throw deny(attributes, `node ${quote(node)} is not allowed to set the following labels: ${labels.join(', ')}`);
    }
    return;
  }
  const source = next.spec?.configSource;
  if (source !== undefined && !semanticEqual(source, old?.spec?.configSource)) {
    throw deny(attributes, `node ${quote(node)} is not allowed to update configSource to a new non-nil configSource`);
  }
  if (!semanticEqual(old?.spec?.taints ?? [], next.spec?.taints ?? [])) {
    throw deny(attributes, `node ${quote(node)} is not allowed to modify taints`);
  }
  // Otherwise a kubelet could have the garbage collector delete its Node.
  if (!semanticEqual(old?.metadata?.ownerReferences ?? [], next.metadata?.ownerReferences ?? [])) {
    throw deny(attributes, `node ${quote(node)} is not allowed to modify ownerReferences`);
  }
  if (labels.length > 0) {
    throw deny(attributes, `is not allowed to modify labels: ${labels.join(', ')}`);
  }
}

/** A kubelet may update only the resize fields of a claim's status. */
function checkClaim(attributes: AdmissionAttributes, node: string): void {
  const { subresource, operation } = attributes;
  if (subresource !== 'status') {
    throw deny(attributes, 'may only update PVC status');
  }
  if (
    operation !== 'UPDATE' ||
    !semanticEqual(withoutResizeStatus(attributes.old), withoutResizeStatus(attributes.object))
  ) {
    throw deny(
      attributes,
      `node ${quote(node)} is not allowed to update fields other than status.quantity and status.conditions`,
    );
  }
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

function checkLease(attributes: AdmissionAttributes, node: string): void {
  if (attributes.namespace !== LEASE_NAMESPACE) {
    throw deny(attributes, `can only access leases in the ${quote(LEASE_NAMESPACE)} system namespace`);
  }
  if (nameOf(attributes) !== node) {
    throw deny(attributes, 'can only access node lease with the same name as the requesting node');
  }
}

function checkCsiNode(attributes: AdmissionAttributes, node: string): void {
  if (nameOf(attributes) !== node) {
    throw deny(attributes, 'can only access CSINode with the same name as the requesting node');
  }
}

function checkSlice(attributes: AdmissionAttributes, node: string): void {
  const { operation, object, old } = attributes;
  const nodeName = (slice: ApiObject | undefined): string | undefined => (slice as ResourceSlice)?.spec.nodeName;
  if (operation === 'CREATE' && nodeName(object) !== node) {
    throw deny(attributes, 'can only create ResourceSlice with the same NodeName as the requesting node');
  }
  if (operation === 'DELETE' && nodeName(old) !== node) {
    throw deny(attributes, 'can only delete ResourceSlice with the same NodeName as the requesting node');
  }
}

async function checkCsr(attributes: AdmissionAttributes): Promise<void> {
  const { spec } = (attributes.object ?? {}) as CertificateSigningRequest;
  if (attributes.operation !== 'CREATE' || attributes.subresource !== '' || !KUBELET_SIGNERS.has(spec.signerName)) {
    return;
  }
  const userName = attributes.user.name;
  let commonName: string;
  try {
    ({ commonName } = await parseCertificateRequest(Buffer.from(spec.request, 'base64').toString()));
  } catch (error) {
    throw deny(attributes, `unable to parse csr: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (commonName !== userName) {
    throw deny(attributes, `can only create a node CSR with CN=${userName}`);
  }
}
