import type { CertificateSigningRequest, CertificateSigningRequestCondition } from '@wherry/api';
import { type AlternativeNames, parseApiTime, parseCertificates, type Subject } from '@wherry/formats';

const HOUR_MS = 3_600_000;
/** How long a request is kept in each state, as upstream. */
const RETENTION_MS = { pending: 24 * HOUR_MS, approved: HOUR_MS, denied: HOUR_MS, failed: HOUR_MS } as const;
/** The shortest certificate lifetime, as upstream. */
const DURATION_MS_MIN = 600_000;

export const KUBELET_SERVING = 'kubernetes.io/kubelet-serving';
export const NODE_PREFIX = 'system:node:';
const NODE_GROUP = 'system:nodes';

/** Signer names that the cluster CA signs for. */
const SIGNERS: ReadonlySet<string> = new Set([
  'kubernetes.io/kube-apiserver-client',
  'kubernetes.io/kube-apiserver-client-kubelet',
  'kubernetes.io/kubelet-serving',
  'kubernetes.io/legacy-unknown',
]);

/** What a request asks for. */
export type RequestedSubject = Subject & AlternativeNames;

export type State = keyof typeof RETENTION_MS;

export function stateOf(request: CertificateSigningRequest): State {
  const has = (type: string) => request.status?.conditions?.some((condition) => condition.type === type) ?? false;
  if (has('Denied')) {
    return 'denied';
  }
  if (has('Failed')) {
    return 'failed';
  }
  return has('Approved') ? 'approved' : 'pending';
}

const cleaningReasons = {
  pending: 'it is more than pendingExpiration duration old and unhandled',
  approved: 'it is more than approvedExpiration duration old and approved',
  denied: 'it is more than deniedExpiration duration old and denied',
  failed: 'it is more than deniedExpiration duration old and failed',
  unissued: 'it is approved but unissued for more than pendingExpiration duration',
  expired: 'the associated certificate is expired',
} as const;

/**
 * When a request is deleted, and upstream's words for why.
 * Upstream: pkg/controller/certificates/cleaner/cleaner.go.
 * @returns a `leftMs` of 0 when it is due
 */
export function retentionOf(
  request: CertificateSigningRequest,
  nowMs: number,
): { readonly leftMs: number; readonly why: string } {
  const state = stateOf(request);
  const updatedMs = request.status?.conditions?.map(({ lastUpdateTime }) => parseApiTime(lastUpdateTime) ?? 0) ?? [];
  const created = parseApiTime(request.metadata?.creationTimestamp) ?? nowMs;
  const since = state === 'pending' || updatedMs.length === 0 ? created : Math.max(...updatedMs);
  const awaitsSigner = state === 'approved' && !request.status?.certificate;
  const leftMs = Math.max(0, since + RETENTION_MS[awaitsSigner ? 'pending' : state] - nowMs);
  const validMs = state === 'approved' ? Math.max(0, expiryMs(request) - nowMs) : leftMs;
  if (validMs < leftMs) {
    return { leftMs: validMs, why: cleaningReasons.expired };
  }
  return { leftMs, why: cleaningReasons[awaitsSigner ? 'unissued' : state] };
}

function expiryMs({ status }: CertificateSigningRequest): number {
  try {
    return parseCertificates(atob(status?.certificate ?? ''))[0].notAfterMs;
  } catch {
    // As upstream, a certificate that is absent or cannot be parsed does not expire.
    return Number.POSITIVE_INFINITY;
  }
}

const REVIEW_AGAIN_MS_MIN = 200;
const REVIEW_AGAIN_MS_MAX = 1_000_000;

/** Waiting for as long as the request is old doubles the wait each time, as upstream's back-off does. */
export function reviewAgainMs(request: CertificateSigningRequest, nowMs: number): number {
  const ageMs = nowMs - (parseApiTime(request.metadata?.creationTimestamp) ?? nowMs);
  return Math.min(Math.max(ageMs, REVIEW_AGAIN_MS_MIN), REVIEW_AGAIN_MS_MAX);
}

export function needsSigning(request: CertificateSigningRequest): boolean {
  const { certificate = '' } = request.status ?? {};
  return stateOf(request) === 'approved' && certificate === '' && SIGNERS.has(request.spec.signerName);
}

/**
 * The subresources of certificatesigningrequests that authorize automatic approval of a kubelet's request. Upstream no
 * longer has `selfnodeserver`; see `isOwnServingRequest`.
 */
export type KubeletRequest = 'selfnodeclient' | 'nodeclient' | 'selfnodeserver';

/** The subresources to check, in order: a kubelet that may not renew may still have a bootstrap token's permission. */
export function kubeletRequests(
  request: CertificateSigningRequest,
  subject: RequestedSubject,
): readonly KubeletRequest[] {
  if (request.spec.signerName !== 'kubernetes.io/kube-apiserver-client-kubelet') {
    return [];
  }
  if (validationError(request, subject) !== undefined) {
    return [];
  }
  return request.spec.username === subject.commonName ? ['selfnodeclient', 'nodeclient'] : ['nodeclient'];
}

/** The addresses by which a serving certificate request is validated. */
export interface KnownAddresses {
  /** The addresses in the status of the requester's Node. */
  readonly own: readonly string[];
  /** The addresses of API servers and other nodes, which the certificate must not contain. */
  readonly others: ReadonlySet<string>;
}

/**
 * Whether a kubelet requests a serving certificate for its own IP addresses only. A node reports its addresses itself,
 * so an address that also belongs to another node or an API server is rejected. DNS names are never approved, because
 * their ownership cannot be verified.
 */
export function isOwnServingRequest(
  request: CertificateSigningRequest,
  subject: RequestedSubject,
  known: KnownAddresses,
): boolean {
  if (request.spec.signerName !== KUBELET_SERVING || request.spec.username !== subject.commonName) {
    return false;
  }
  if (validationError(request, subject) !== undefined || subject.dnsNames.length > 0) {
    return false;
  }
  return subject.ipAddresses.every((address) => known.own.includes(address) && !known.others.has(address));
}

const approvedAs: Readonly<Record<KubeletRequest, string>> = {
  selfnodeclient: 'self kubelet client certificate',
  nodeclient: 'kubelet client certificate',
  selfnodeserver: 'self kubelet server certificate',
};

export function approvedCondition(kind: KubeletRequest, now: string): CertificateSigningRequestCondition {
  const message = `Auto approving ${approvedAs[kind]} after SubjectAccessReview.`;
  return { type: 'Approved', status: 'True', reason: 'AutoApproved', message, lastUpdateTime: now };
}

export function failedCondition(message: string, now: string): CertificateSigningRequestCondition {
  return {
    type: 'Failed',
    status: 'True',
    reason: 'SignerValidationFailure',
    message,
    lastUpdateTime: now,
    lastTransitionTime: now,
  };
}

/** Why the signer must reject the request, with upstream's messages and order; undefined if it is valid. */
export function validationError(request: CertificateSigningRequest, subject: RequestedSubject): string | undefined {
  const usages = request.spec.usages ?? [];
  const { commonName, dnsNames, emailAddresses, ipAddresses, organizations, uris } = subject;
  const isNodeGroup = organizations.length === 1 && organizations[0] === NODE_GROUP;
  const isNode = commonName.startsWith(NODE_PREFIX);
  switch (request.spec.signerName) {
    case 'kubernetes.io/kube-apiserver-client':
      return clientUsageProblem(usages);
    case 'kubernetes.io/kube-apiserver-client-kubelet':
      if (!isNodeGroup) {
        return NOT_NODES;
      }
      if (dnsNames.length > 0) {
        return 'DNS subjectAltNames are not allowed';
      }
      if (emailAddresses.length > 0) {
        return 'Email subjectAltNames are not allowed';
      }
      if (ipAddresses.length > 0) {
        return 'IP subjectAltNames are not allowed';
      }
      if (uris.length > 0) {
        return 'URI subjectAltNames are not allowed';
      }
      return isNode ? kubeletUsageProblem(usages, 'client auth') : NOT_A_NODE;
    case KUBELET_SERVING:
      if (!isNodeGroup) {
        return NOT_NODES;
      }
      if (dnsNames.length + ipAddresses.length === 0) {
        return 'DNS or IP subjectAltName is required';
      }
      if (emailAddresses.length > 0) {
        return 'Email subjectAltNames are not allowed';
      }
      if (uris.length > 0) {
        return 'URI subjectAltNames are not allowed';
      }
      return kubeletUsageProblem(usages, 'server auth') ?? (isNode ? undefined : NOT_A_NODE);
    default:
      return undefined;
  }
}

const NOT_NODES = 'subject organization is not system:nodes';
const NOT_A_NODE = 'subject common name does not begin with system:node:';

function clientUsageProblem(usages: readonly string[]): string | undefined {
  const other = usages.find((usage) => !['client auth', 'digital signature', 'key encipherment'].includes(usage));
  if (other !== undefined) {
    return `invalid usage for client certificate: ${other}`;
  }
  return usages.includes('client auth') ? undefined : 'missing required usage for client certificate: client auth';
}

/** `key encipherment` is optional: it applies only to RSA keys. */
function kubeletUsageProblem(usages: readonly string[], purpose: string): string | undefined {
  const allowed = ['digital signature', 'key encipherment', purpose];
  const isExact = usages.includes(purpose) && usages.includes('digital signature');
  return isExact && usages.every((usage) => allowed.includes(usage))
    ? undefined
    : `usages did not match [${allowed.toSorted().join(' ')}]`;
}

/**
 * The certificate's lifetime. The signer also caps it at the CA's expiry.
 * @param msMax --cluster-signing-duration
 */
export function durationMs(request: CertificateSigningRequest, msMax: number): number {
  const { expirationSeconds } = request.spec;
  const requestedMs = expirationSeconds === undefined ? msMax : expirationSeconds * 1000;
  return requestedMs >= msMax ? msMax : Math.max(requestedMs, DURATION_MS_MIN);
}
