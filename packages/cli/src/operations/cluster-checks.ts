import { getCondition, type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { type ClusterLayout, type Context, waitLimitMs } from '@wherry/clusters/home';
import { describeError } from '@wherry/kubectl/failure';
import { hintFor, type NamedCluster } from '@wherry/presets';
import { type Check, fail, ok, skip, warn } from '../checks/check.ts';
import { connectArguments } from '../checks/connect-script.ts';
import { checkNetworkAddOns } from '../checks/network-add-ons.ts';
import { isStandby } from '../daemons/health.ts';
import { type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import { findUnreadableSecret, missingKeyCure } from '../lifecycle/unreadable-secrets.ts';
import { diagnoseDaemon, isStoreAlarm, notReadyReason, withAdminClient } from '../lifecycle/wait.ts';
import { CLUSTER_DOMAIN, serviceIp } from '../state/config.ts';
import { encryptionConfigInForce } from '../state/encryption-config.ts';
import { readConfig } from '../state/stored-config.ts';
import { allDaemons } from './all-daemons.ts';
import { describeExpiry, expiredCertificates } from './expired-certificates.ts';
import { apiOutage, podOutage, silentNodes } from './outages.ts';

const NAMED_MAX = 3;
const REQUEST_MS_MAX = 10_000;
const POD_MS_MAX = 45_000;
const POLL_MS = 200;
/** After a restart, the predecessor's Lease must expire first: 15 s by default. */
const ELECTION_MS_MAX = 20_000;
const ELECTION_POLL_MS = 1_000;

const daemonCure = (layout: ClusterLayout): string =>
  `${hintFor(layout, 'up')} starts and resumes daemons; see ${hintFor(layout, 'daemon logs <name>')}`;
const alarmCure = (layout: ClusterLayout): string =>
  `the store is full: delete what filled it and run ${hintFor(layout, 'store compact')}, or raise its quota or free its disk, and run ${hintFor(layout, 'store alarm disarm')} (docs/operate/store.md)`;

export const summarize = (problems: readonly string[]): string =>
  problems.slice(0, NAMED_MAX).join('; ') +
  (problems.length > NAMED_MAX ? `; ${problems.length - NAMED_MAX} more` : '');

/** Where to look when a check fails, which depends on the kind of cluster. */
export interface Cures {
  readonly cluster: NamedCluster;
  readonly api: string;
  readonly node: string;
  service(node: string | undefined): string;
}

/** Checks the daemons, the nodes and Service connectivity of a running cluster. */
export async function checkCluster(
  context: Context,
  layout: ClusterLayout,
  hasRealNodes: boolean,
): Promise<readonly Check[]> {
  const certificates = await checkCertificates(context, layout);
  const known = allDaemons(context, layout);
  const daemons = await checkDaemons(context, layout, known);
  const expired = certificates.find(({ verdict }) => verdict === 'fail');
  const config = readConfig(layout);
  const disabled = config?.disabled ?? [];
  const addons = disabled.length === 0 ? [] : [skip('add-ons', `disabled: ${disabled.join(', ')}`)];
  // Whether the user has a DNS server is not ours to check.
  const target = disabled.includes('dns') ? serviceIp(config ?? {}) : SERVICE;
  const dnsLogs = target === SERVICE ? ` and ${hintFor(layout, 'daemon logs dns')}` : '';
  const cures: Cures = {
    cluster: layout,
    api: expired?.cure ?? `see ${hintFor(layout, 'daemon logs apiserver')}`,
    node: `see ${hintFor(layout, 'daemon logs kubelet-<node>')}, or ${hintFor(layout, 'node start <node>')}`,
    service: (node) => `see ${hintFor(layout, `daemon logs proxy-${node}`)}${dnsLogs}`,
  };
  const own = [...certificates, daemons, ...addons];
  const outage = apiOutage(known);
  if (outage !== undefined) {
    return [...own, notChecked('nodes', outage), notChecked('service', outage)];
  }
  return withAdminClient(layout, async (client) => {
    const nodes = await checkNodes(context, client, cures);
    if (isUnanswered(nodes)) {
      return [...own, nodes, notChecked('service', NO_API)];
    }
    const obstacle = hasRealNodes ? podOutage(known) : 'no node runs containers';
    const service =
      obstacle === undefined
        ? await checkService(context, client, cures, target, silentNodes(known))
        : skip('service', obstacle);
    const secrets = await askApi(context, 'secrets', waitLimitMs(context, REQUEST_MS_MAX), cures, async (signal) => {
      const problem = await findUnreadableSecret(client, signal);
      return problem === undefined
        ? ok('secrets', 'all can be read')
        : fail('secrets', problem, missingKeyCure(layout));
    });
    // The line is of interest only with encryption, or when something is wrong with it.
    const isShown =
      encryptionConfigInForce(layout) !== undefined || (secrets.verdict === 'fail' && nodes.verdict !== 'fail');
    const cni = await askApi(context, 'cni', waitLimitMs(context, REQUEST_MS_MAX), cures, async (signal) => {
      if (!hasRealNodes || nodes.verdict === 'fail') {
        return undefined;
      }
      return checkNetworkAddOns((await client.list(resources.daemonsets, { signal })).items);
    });
    const optional = [...(cni === undefined ? [] : [cni]), ...(isShown ? [secrets] : [])];
    return [...own, nodes, service, ...optional];
  });
}

/** A cluster without an expired certificate has no such line. */
export async function checkCertificates(context: Context, layout: ClusterLayout): Promise<readonly Check[]> {
  const expired = await expiredCertificates(layout, observeDaemons(layout), context.clock.now());
  if (expired.length === 0) {
    return [];
  }
  const verdict = expired.some(({ inUse }) => inUse) ? fail : warn;
  const repairs = new Set(expired.map(({ repair }) => repair));
  return [verdict('pki', summarize(expired.map(describeExpiry)), summarize([...repairs]))];
}

const REQUEST_FAILED = 'the API request failed';
export const NO_API = 'the API does not answer';

/** Whether the check's request failed. Each further one would only wait for its time limit. */
export const isUnanswered = ({ finding }: Check): boolean => finding.startsWith(REQUEST_FAILED);

export const notChecked = (name: string, why: string): Check => skip(name, `not checked, since ${why}`);

function askApi<T>(
  context: Context,
  name: string,
  msMax: number,
  cures: Cures,
  check: (signal: AbortSignal) => Promise<T>,
): Promise<T | Check> {
  return check(AbortSignal.any([context.signal, AbortSignal.timeout(msMax)])).catch((error: unknown) => {
    context.signal.throwIfAborted();
    return fail(name, `${REQUEST_FAILED}: ${describeError(error)}`, cures.api);
  });
}

export async function checkDaemons(
  context: Context,
  layout: ClusterLayout,
  daemons = allDaemons(context, layout),
): Promise<Check> {
  const found = await Promise.all(
    daemons.map((daemon) =>
      daemon.recordProblem === undefined
        ? diagnoseDaemon(layout, daemon)
        : { name: daemon.record.spec.name, problem: `its record is ${daemon.recordProblem}` },
    ),
  );
  const problems = found.filter((problem) => problem !== undefined);
  if (problems.length > 0) {
    const cures = problems.map((problem) => (isStoreAlarm(problem) ? alarmCure(layout) : daemonCure(layout)));
    const texts = problems.map(({ name, problem }) => `${name}: ${problem}`);
    return fail('daemons', summarize(texts), [...new Set(cures)].join('; then '));
  }
  const kinds = await kindsWithoutLeader(context, daemons);
  if (kinds.length === 0) {
    return ok('daemons', `all ${daemons.length} are healthy`);
  }
  return fail(
    'daemons',
    `no ${kinds.join(' and no ')} is the leader`,
    `see who holds the Lease in ${hintFor(layout, 'get leases -n kube-system')}, and ${hintFor(layout, `daemon logs ${kinds[0]}`)}`,
  );
}

/** A standby is healthy too, so health checks do not show that nobody does the work. */
async function kindsWithoutLeader(context: Context, daemons: readonly ObservedDaemon[]): Promise<readonly string[]> {
  const electing = daemons
    .map(({ record }) => record.spec)
    .filter(({ kind, probe }) => kind !== 'store' && probe.leaderMetric !== undefined);
  const deadlineMs = context.clock.monotonicMs() + waitLimitMs(context, ELECTION_MS_MAX);
  for (;;) {
    const areStandbys = await Promise.all(electing.map(({ probe }) => isStandby(probe)));
    const kinds = [...new Set(electing.map(({ kind }) => kind))].filter((kind) =>
      electing.every((spec, index) => spec.kind !== kind || areStandbys[index]),
    );
    if (kinds.length === 0 || context.clock.monotonicMs() > deadlineMs) {
      return kinds;
    }
    await context.clock.sleep(ELECTION_POLL_MS, context.signal);
  }
}

export function checkNodes(context: Context, client: ApiClient, cures: Cures): Promise<Check> {
  return askApi(context, 'nodes', waitLimitMs(context, REQUEST_MS_MAX), cures, async (signal) => {
    const { items } = await client.list(resources.nodes, { signal });
    const problems = items.flatMap((node) => {
      const reason = notReadyReason(node);
      return reason === undefined ? [] : [`${node.metadata.name} is not Ready: ${reason}`];
    });
    if (problems.length > 0) {
      return fail('nodes', summarize(problems), cures.node);
    }
    if (items.length === 0) {
      return skip('nodes', 'the cluster has none');
    }
    return ok('nodes', items.length === 1 ? 'the only one is Ready' : `all ${items.length} are Ready`);
  });
}

const SERVICE = `kubernetes.default.svc.${CLUSTER_DOMAIN}`;
const NAMESPACE = 'kube-system';

const CONNECT_MS_MAX = 20_000;

const probePod = (root: string, target: string, avoided: readonly string[]): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { generateName: 'wherry-doctor-', namespace: NAMESPACE },
  spec: {
    restartPolicy: 'Never',
    automountServiceAccountToken: false,
    terminationGracePeriodSeconds: 1,
    affinity: {
      nodeAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: {
          nodeSelectorTerms: [
            {
              matchExpressions: [{ key: 'type', operator: 'NotIn', values: ['hollow'] }],
              matchFields: avoided.map((node) => ({ key: 'metadata.name', operator: 'NotIn', values: [node] })),
            },
          ],
        },
      },
    },
    containers: [
      {
        name: 'probe',
        image: 'wherry/echo:1',
        imagePullPolicy: 'Never',
        // The trailing dot prevents lookups with the host's search domains.
        command: [
          '/bin/node',
          ...connectArguments(root, target === SERVICE ? `${SERVICE}.` : target, 443, CONNECT_MS_MAX),
        ],
        terminationMessagePolicy: 'FallbackToLogsOnError',
      },
    ],
  },
});

/** @param avoided nodes on which the pod would not start */
export function checkService(
  context: Context,
  client: ApiClient,
  cures: Cures,
  target = SERVICE,
  avoided: readonly string[] = [],
): Promise<Check> {
  const msMax = waitLimitMs(context, POD_MS_MAX);
  return askApi(context, 'service', msMax + REQUEST_MS_MAX, cures, async (signal) =>
    checkProbeResult(
      await runProbe(context, client, probePod(context.root, target, avoided), msMax, signal),
      target,
      cures,
    ),
  );
}

async function runProbe(
  { clock }: Context,
  client: ApiClient,
  probe: Pod,
  msMax: number,
  signal: AbortSignal,
): Promise<Pod> {
  const deadlineMs = clock.monotonicMs() + msMax;
  let pod = await client.create(resources.pods, probe, { namespace: NAMESPACE, signal });
  const name = pod.metadata.name;
  try {
    while (!['Succeeded', 'Failed'].includes(pod.status?.phase ?? '') && clock.monotonicMs() < deadlineMs) {
      await clock.sleep(POLL_MS, signal);
      pod = await client.get(resources.pods, name, { namespace: NAMESPACE, signal });
    }
    return pod;
  } finally {
    await client.delete(resources.pods, name, { namespace: NAMESPACE, signal: AbortSignal.timeout(REQUEST_MS_MAX) });
  }
}

function checkProbeResult({ spec, status }: Pod, target: string, cures: Cures): Check {
  if (status?.phase === 'Succeeded') {
    return ok('service', `a pod on ${spec?.nodeName} reaches ${target}`);
  }
  const { terminated, waiting } = status?.containerStatuses?.[0]?.state ?? {};
  if (terminated !== undefined) {
    const logs = cures.service(spec?.nodeName);
    return fail('service', `a pod on ${spec?.nodeName} cannot reach ${target}: ${terminated.message?.trim()}`, logs);
  }
  const why =
    waiting?.message ??
    waiting?.reason ??
    getCondition(status?.conditions, 'PodScheduled')?.message ??
    'no reason given';
  const cure =
    waiting?.reason === 'ErrImageNeverPull'
      ? `run ${hintFor(cures.cluster, 'image samples')}`
      : `see ${hintFor(cures.cluster, `events -n ${NAMESPACE}`)}`;
  return fail('service', `the probe pod did not run: ${why}`, cure);
}
