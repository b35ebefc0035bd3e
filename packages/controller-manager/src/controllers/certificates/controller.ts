// Upstream: pkg/controller/certificates: approver/sarapprove.go, signer/signer.go and cleaner/cleaner.go.

import {
  type CertificateSigningRequest,
  type CertificateSigningRequestCondition,
  type CertificateSigningRequestStatus,
  groupVersion,
  ignoreErrors,
  isNotFound,
  resources,
  type Stored,
  type SubjectAccessReview,
} from '@wherry/api';
import type { Informer, Outcome } from '@wherry/client';
import { type CertificateRequest, messageOf, parseRequest, pick, rfc3339 } from '@wherry/formats';
import { CertificateAuthority } from '../../clients/certificate-authority.ts';
import { BY_SERVICE } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import type { Sync } from '../../runtime/sync.ts';
import {
  approvedCondition,
  durationMs,
  failedCondition,
  isOwnServingRequest,
  KUBELET_SERVING,
  type KubeletRequest,
  kubeletRequests,
  NODE_PREFIX,
  needsSigning,
  type RequestedSubject,
  retentionOf,
  reviewAgainMs,
  stateOf,
  validationError,
} from './plan.ts';
import { knownAddresses } from './serving-addresses.ts';
import { NEXT_CLEANING } from './waits.ts';

export function startCertificateApproving(context: ControllerContext): void {
  const { caches, options, controller } = context;
  const ranges = [options.serviceCidr, options.clusterCidr].flatMap((text) => text?.split(',') ?? []);
  const requests = caches.of(resources.certificatesigningrequests);
  const nodes = caches.of(resources.nodes);
  controller.watchPrimary(requests);
  // A kubelet may send its request before its Node lists its addresses.
  controller.watch(nodes, ({ key }) => pendingServingRequests(requests, key));
  const slices = caches.of(resources.endpointslices);
  const maps = caches.of(resources.configmaps);
  controller.run([requests, nodes, slices, maps], async (name, sync) => {
    const request = requests.get(name);
    if (request === undefined || stateOf(request) !== 'pending') {
      return undefined;
    }
    let subject: RequestedSubject;
    try {
      subject = parseSpec(request).subject;
    } catch (error) {
      context.logger.info({ request: name, reason: messageOf(error) }, 'cannot parse a certificate signing request');
      return undefined;
    }
    const known = knownAddresses(subject.commonName.slice(NODE_PREFIX.length), {
      nodes: nodes.list(),
      serverSlices: slices.byIndex(BY_SERVICE, 'default/kubernetes'),
      clusterInfo: maps.get('kube-public/cluster-info'),
      ranges,
    });
    const kinds: readonly KubeletRequest[] = isOwnServingRequest(request, subject, known)
      ? ['selfnodeserver']
      : kubeletRequests(request, subject);
    for (const kind of kinds) {
      if (!(await isAllowed(sync, request, kind))) {
        continue;
      }
      const condition = approvedCondition(kind, rfc3339(context.clock.now()));
      await writeStatus(sync, request, 'approval', withCondition(request, condition), approvalWhy[kind]);
      return undefined;
    }
    if (kinds.length === 0) {
      return undefined;
    }
    context.logger.debug({ request: name, kinds }, 'recognized csr, but subject access review was not approved');
    // No watch tells of a permission that is granted later.
    return { requeueAfterMs: reviewAgainMs(request, context.clock.now()) };
  });
}

/** Names of a node's pending requests for a serving certificate. */
function pendingServingRequests(
  requests: Informer<Stored<CertificateSigningRequest>>,
  node: string,
): readonly string[] {
  return requests
    .list()
    .filter(({ spec }) => spec.signerName === KUBELET_SERVING && spec.username === `${NODE_PREFIX}${node}`)
    .filter((request) => stateOf(request) === 'pending')
    .map(({ metadata }) => metadata.name);
}

const approvalWhy: Readonly<Record<KubeletRequest, string>> = {
  selfnodeclient: 'a kubelet renews its client certificate',
  nodeclient: 'a kubelet requests its client certificate',
  selfnodeserver: 'a kubelet requests a serving certificate for its own addresses',
};

/** Whether a SubjectAccessReview allows the requester to have the request approved automatically. */
async function isAllowed(
  { context, signal }: Sync,
  { spec }: CertificateSigningRequest,
  subresource: string,
): Promise<boolean> {
  const review: SubjectAccessReview = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    spec: {
      user: spec.username ?? '',
      ...pick(spec, 'uid', 'groups', 'extra'),
      resourceAttributes: {
        group: 'certificates.k8s.io',
        resource: 'certificatesigningrequests',
        subresource,
        verb: 'create',
        version: '*',
      },
    },
  };
  const result = await context.client.create(resources.subjectaccessreviews, review, { signal });
  return result.status?.allowed === true;
}

export function startCertificateSigning(context: ControllerContext): void {
  const { controller } = context;
  const { clusterSigning } = context.options;
  if (clusterSigning === undefined) {
    context.logger.info({ controller: controller.name }, 'not started: no --cluster-signing-cert-file and -key-file');
    return;
  }
  const requests = context.caches.of(resources.certificatesigningrequests);
  controller.watchPrimary(requests);
  controller.run([requests], async (name, sync) => {
    const request = requests.get(name);
    if (request === undefined || !needsSigning(request)) {
      return undefined;
    }
    const pair = clusterSigning.get(request.spec.signerName);
    if (pair === undefined) {
      return undefined;
    }
    const authority = new CertificateAuthority(pair, context.random, context.cryptography);
    const now = rfc3339(context.clock.now());
    const { pkcs10, subject } = parseSpec(request);
    const problem = validationError(request, subject);
    if (problem !== undefined) {
      await writeStatus(sync, request, 'status', withCondition(request, failedCondition(problem, now)), problem);
      return undefined;
    }
    const { usages = [] } = request.spec;
    const lifeMs = durationMs(request, context.options.clusterSigningDurationMs);
    const certificate = btoa(authority.sign(pkcs10, usages, context.clock.now(), lifeMs));
    await writeStatus(sync, request, 'status', { ...request.status, certificate }, 'the request is approved');
    return undefined;
  });
}

export function startCertificateCleaning(context: ControllerContext): void {
  const { caches, clock, controller } = context;
  const requests = caches.of(resources.certificatesigningrequests);
  const cleaning = { ...NEXT_CLEANING, ms: context.lengthOf(NEXT_CLEANING) };
  const untilCheckMs = () => controller.untilTickMs(cleaning.ms);
  controller.watch(
    requests,
    ({ key }) => [key],
    () => untilCheckMs() ?? 0,
  );
  controller.run([requests], async (name, sync): Promise<Outcome | undefined> => {
    const request = requests.get(name);
    if (request === undefined) {
      return undefined;
    }
    const { leftMs, why } = retentionOf(request, clock.now());
    if (leftMs > 0) {
      return { requeueAfterMs: untilCheckMs(), waitsFor: cleaning };
    }
    controller.logger.info({ csr: name }, `Cleaning CSR as ${why}.`);
    await sync.delete(resources.certificatesigningrequests, request).catch(ignoreErrors(isNotFound));
    sync.logPlan([request], `the request is ${stateOf(request)} and past its retention time`);
    return undefined;
  });
}

function withCondition(
  { status }: CertificateSigningRequest,
  condition: CertificateSigningRequestCondition,
): CertificateSigningRequestStatus {
  return { ...status, conditions: [...(status?.conditions ?? []), condition] };
}

async function writeStatus(
  sync: Sync,
  request: CertificateSigningRequest,
  subresource: 'approval' | 'status',
  status: CertificateSigningRequestStatus,
  why: string,
): Promise<void> {
  const { client, managerClient } = sync.context;
  // Upstream approves no serving certificates, so the controller's role does not allow it. The manager's user may.
  const writer = subresource === 'approval' && request.spec.signerName === KUBELET_SERVING ? managerClient : client;
  const resource = resources.certificatesigningrequests;
  const body = { apiVersion: groupVersion(resource), kind: resource.kind, ...request, status };
  const written = await writer.update(resource, body, { subresource, signal: sync.signal });
  sync.wrote(resource, `update-${subresource}`, written);
  sync.logPlan([request], why);
}

interface ParsedSpec {
  readonly pkcs10: CertificateRequest;
  readonly subject: RequestedSubject;
}

function parseSpec({ spec }: CertificateSigningRequest): ParsedSpec {
  const pkcs10 = parseRequest(atob(spec.request));
  return { pkcs10, subject: { ...pkcs10.subject, ...pkcs10.names } };
}
