// Upstream: pkg/controller/certificates: approver/sarapprove.go, signer/signer.go and cleaner/cleaner.go.

import type { Stored } from '@wherry/api';
import {
  type CertificateSigningRequest,
  type CertificateSigningRequestCondition,
  isNotFound,
  resources,
  type SubjectAccessReview,
} from '@wherry/api';
import type { Informer, Outcome } from '@wherry/client';
import { rfc3339 } from '@wherry/formats';
import type { CertificateAuthority, RequestedSubject } from '../../clients/certificate-authority.ts';
import { BY_SERVICE } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { errorMessage } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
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
  retentionLeftMs,
  stateOf,
  validationError,
} from './plan.ts';
import { knownAddresses } from './serving-addresses.ts';

/** As upstream. */
const WORKERS = 5;
/** The X.509 library is large and seldom needed, so it is loaded with the first request. */
const loadAuthority = () => import('../../clients/certificate-authority.ts');

export function startCertificateApproving(context: ControllerContext): void {
  const { caches, options } = context;
  const ranges = [options.serviceCidr, options.clusterCidr].flatMap((text) => text?.split(',') ?? []);
  const requests = caches.of(resources.certificatesigningrequests);
  const nodes = caches.of(resources.nodes);
  const controller = new Controller(context, 'certificatesigningrequest-approving-controller');
  controller.watchPrimary(requests);
  // A kubelet may send its request before its Node lists its addresses.
  controller.watch(nodes, ({ key }) => pendingServingRequests(requests, key));
  const slices = caches.of(resources.endpointslices);
  const maps = caches.of(resources.configmaps);
  controller.run(WORKERS, [requests, nodes, slices, maps], async (name, signal) => {
    const request = requests.get(name);
    if (request === undefined || stateOf(request) !== 'pending') return undefined;
    const { readRequest } = await loadAuthority();
    let subject: RequestedSubject;
    try {
      subject = (await readRequest(decode(request.spec.request))).subject;
    } catch (error) {
      context.logger.info({ request: name, reason: errorMessage(error) }, 'cannot parse a certificate signing request');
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
      if (!(await isAllowed(context, request, kind, signal))) continue;
      const condition = approvedCondition(kind, rfc3339(context.clock.now()));
      await write(context, controller, requests, request, condition, 'approval', approvalWhy[kind], signal);
      return undefined;
    }
    return undefined;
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
  context: ControllerContext,
  request: Stored<CertificateSigningRequest>,
  subresource: string,
  signal: AbortSignal,
): Promise<boolean> {
  const { username = '', uid, groups, extra } = request.spec;
  const review: SubjectAccessReview = {
    apiVersion: 'authorization.k8s.io/v1',
    kind: 'SubjectAccessReview',
    spec: {
      user: username,
      ...(uid !== undefined && { uid }),
      ...(groups !== undefined && { groups }),
      ...(extra !== undefined && { extra }),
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
  const { clusterSigning } = context.options;
  if (clusterSigning === undefined) {
    context.logger.info({ controller: 'csrsigning' }, 'not started: no --cluster-signing-cert-file and -key-file');
    return;
  }
  const requests = context.caches.of(resources.certificatesigningrequests);
  const controller = new Controller(context, 'certificatesigningrequest-signing-controller');
  let authority: Promise<CertificateAuthority> | undefined;
  controller.watchPrimary(requests);
  controller.run(WORKERS, [requests], async (name, signal) => {
    const request = requests.get(name);
    if (request === undefined || !needsSigning(request)) return undefined;
    const { CertificateAuthority: Authority, readRequest } = await loadAuthority();
    authority ??= Authority.load(clusterSigning, context.random);
    const now = rfc3339(context.clock.now());
    const { request: pkcs10, subject } = await readRequest(decode(request.spec.request));
    const problem = validationError(request, subject);
    if (problem !== undefined) {
      await write(context, controller, requests, request, failedCondition(problem, now), 'status', problem, signal);
      return undefined;
    }
    const { usages = [] } = request.spec;
    const lifeMs = durationMs(request, context.options.clusterSigningDurationMs);
    const pem = await (await authority).sign(pkcs10, usages, context.clock.now(), lifeMs);
    const certificate = Buffer.from(pem).toString('base64');
    await write(
      context,
      controller,
      requests,
      request,
      undefined,
      'status',
      'the request is approved',
      signal,
      certificate,
    );
    return undefined;
  });
}

export function startCertificateCleaning(context: ControllerContext): void {
  const { caches, client, clock } = context;
  const requests = caches.of(resources.certificatesigningrequests);
  const controller = new Controller(context, 'certificatesigningrequest-cleaner-controller');
  controller.watchPrimary(requests);
  controller.run(1, [requests], async (name, signal): Promise<Outcome | undefined> => {
    const request = requests.get(name);
    if (request === undefined) return undefined;
    const leftMs = retentionLeftMs(request, clock.now());
    if (leftMs > 0) return { requeueAfterMs: leftMs };
    const { uid } = request.metadata;
    try {
      await client.delete(resources.certificatesigningrequests, name, { preconditions: { uid }, signal });
      controller.ownWrites.deleted(name, requests, name, uid);
      const actions = [{ verb: 'delete', key: `certificatesigningrequests/${name}` }];
      controller.logPlan(name, [request], `the request is ${stateOf(request)} and past its retention time`, actions);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    return undefined;
  });
}

async function write(
  context: ControllerContext,
  controller: Controller,
  requests: Informer<Stored<CertificateSigningRequest>>,
  request: Stored<CertificateSigningRequest>,
  condition: CertificateSigningRequestCondition | undefined,
  subresource: 'approval' | 'status',
  why: string,
  signal: AbortSignal,
  certificate?: string,
): Promise<void> {
  const name = request.metadata.name;
  const next: CertificateSigningRequest = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    ...request,
    status: {
      ...request.status,
      ...(condition !== undefined && { conditions: [...(request.status?.conditions ?? []), condition] }),
      ...(certificate !== undefined && { certificate }),
    },
  };
  const written = await context.client.update(resources.certificatesigningrequests, next, { subresource, signal });
  const { resourceVersion } = written.metadata;
  controller.ownWrites.wrote(name, requests, resourceVersion);
  const actions = [{ verb: `update-${subresource}`, key: `certificatesigningrequests/${name}`, resourceVersion }];
  controller.logPlan(name, [request], why, actions);
}

function decode(base64: string): string {
  return Buffer.from(base64, 'base64').toString('utf8');
}
