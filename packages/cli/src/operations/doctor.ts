import { faultCure } from '@wherry/clusters';
import { type ClusterLayout, type Context, Damaged, hasClusterData } from '@wherry/clusters/home';
import { Exit } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { type Check, describeCheck, fail, ok, skip, warn } from '../checks/check.ts';
import * as checks from '../checks/machine-checks.ts';
import * as facts from '../checks/machine-facts.ts';
import { checkPodNetwork } from '../checks/pod-network.ts';
import { checkApiReachable } from '../checks/preflight.ts';
import { checkRanges, rangesOf } from '../checks/range-clashes.ts';
import { accepts } from '../container/tunnel.ts';
import { printWrapped } from '../context/columns.ts';
import { readDataPlane } from '../daemons/data-plane.ts';
import { decideEngine } from '../engine/decide.ts';
import { dockerAt, type EngineInfo, probeEngine } from '../engine/docker.ts';
import { describeEndpoint, type Endpoint, findEndpoint } from '../engine/endpoint.ts';
import { readHostFacts } from '../engine/host-facts.ts';
import { productOf } from '../engine/products.ts';
import { pinnedNodeVersion } from '../host/pinned-node.ts';
import { anchorPid } from '../nodes/anchors.ts';
import { readSurroundings } from '../nodes/taken-ranges.ts';
import { readJoined } from '../specs/joined-node.ts';
import { isFree } from '../specs/ports.ts';
import { type ClusterConfig, defaultPorts, nodeNames, nodeNetwork } from '../state/config.ts';
import { readConfig, requireConfig } from '../state/stored-config.ts';
import { faultLines } from './active-faults.ts';
import { allDaemons } from './all-daemons.ts';
import { checkCertificates, checkCluster, checkDaemons } from './cluster-checks.ts';
import { silentNodes } from './outages.ts';

export const FAILED = 2;
const marks = { ok: '✓', warn: '!', fail: '✗', skip: '-' } as const;

/**
 * Implements `wherry doctor`.
 * @throws Exit when a check has failed
 */
export async function doctor(context: Context, layout: ClusterLayout, output: 'json' | undefined): Promise<void> {
  const found = await runChecks(context, layout).catch((error: unknown) => {
    if (!(error instanceof Damaged)) {
      throw error;
    }
    return [fail('cluster', error.message, 'see docs/use/troubleshooting.md')];
  });
  showChecks(context, found, output);
}

/** @throws Exit when a check has failed */
export function showChecks(context: Context, found: readonly Check[], output: 'json' | undefined): void {
  if (output === 'json') {
    context.terminal.out(JSON.stringify({ checks: found }, undefined, 2));
  } else {
    for (const check of found) {
      printWrapped(context, describeCheck(check), `${marks[check.verdict]} ${check.name.padEnd(9)} `);
    }
  }
  if (found.some(({ verdict }) => verdict === 'fail')) {
    throw new Exit(FAILED);
  }
}

async function runChecks(context: Context, layout: ClusterLayout): Promise<readonly Check[]> {
  const config = readConfig(layout) ?? (hasClusterData(layout) ? requireConfig(layout) : undefined);
  const hasRealNodes = config !== undefined && nodeNetwork(config) !== undefined;
  const endpoint = findEndpoint(context);
  const { host, info, decision, check: engine } = await examineEngine(context, layout, endpoint, hasRealNodes);
  const daemons = config === undefined ? [] : allDaemons(context, layout);
  const isRunning = daemons.length > 0;
  const isOnHost = host.platform === 'linux' && decision.kind !== 'container';
  const running = isRunning && hasRealNodes && info !== undefined ? { config, host: endpoint.host } : undefined;
  const node = isOnHost && running !== undefined ? await firstNode(running.config, running.host) : undefined;
  // Without a cluster of `up`, this host itself may be a node.
  const enter = node === undefined ? [] : ['nsenter', `--net=/proc/${node.anchor}/ns/net`, '--'];
  // A node without a kubelet may have no routes, which is not the network's fault.
  const isWhole = silentNodes(daemons).length === 0;
  const network = isOnHost && isWhole ? await checkPodNetwork(context, enter) : undefined;
  const nodeChecks = isOnHost
    ? [
        checks.checkKernel(host.kernel),
        checks.checkPacketFilters(await facts.readPacketFilters(context), await readDataPlane(layout)),
        checks.checkCgroups(facts.readCgroups()),
        checks.checkInotify(facts.probeInotify()),
        await checkFirewall(context, layout, node),
        ...(hasRealNodes && info !== undefined ? await checkAddresses(context, layout, config, endpoint.host) : []),
        ...(network === undefined ? [] : [network]),
        checks.checkResolver(facts.readResolver()),
      ]
    : checksFromEngineInfo(info);
  // Before the cluster's checks, during which a fault may end.
  const faults = await checkFaults(context, layout);
  const cluster = isRunning ? await checkCluster(context, layout, hasRealNodes) : [];
  // The ports are checked after the daemons, because a connection to a published port that no Service has makes its
  // balancer unready for a moment.
  const ports = await checkPorts(layout, chosenPorts(config), isRunning);
  const memory = checks.checkEngineMemory(info?.MemTotal);
  const machine = [
    engine,
    ...(memory === undefined ? [] : [memory]),
    ...nodeChecks,
    checks.checkLoopback(ports, info, false),
    ...checkDiskAndNodeJs(context, layout),
  ];
  if (isRunning) {
    return [...machine, ...cluster, ...faults];
  }
  // A joined host has no admin kubeconfig, so only its daemons can be checked.
  if (readJoined(layout) !== undefined) {
    return [...machine, ...(await checkCertificates(context, layout)), await checkDaemons(context, layout), ...faults];
  }
  if (config === undefined) {
    return [...machine, skip('cluster', `there is no cluster "${layout.name}"`)];
  }
  return [...machine, clusterIsDown(layout)];
}

/** A cluster whose ranges are its own has no such line. */
async function checkAddresses(
  context: Context,
  layout: ClusterLayout,
  config: ClusterConfig,
  engineHost: string,
): Promise<readonly Check[]> {
  const { inUse } = await readSurroundings(context, layout, dockerAt(engineHost), config.subnet);
  const check = checkRanges(layout, rangesOf(config), inUse);
  return check === undefined ? [] : [check];
}

/** A cluster without faults has no such line. */
export async function checkFaults(context: Context, layout: ClusterLayout): Promise<readonly Check[]> {
  const lines = faultLines(context, layout);
  return lines.length === 0 ? [] : [warn('faults', lines.join('. '), faultCure(layout))];
}

/** Asks the engine at this endpoint. */
export async function examineEngine(context: Context, layout: ClusterLayout, endpoint: Endpoint, isNeeded: boolean) {
  const host = readHostFacts(context);
  const state = await probeEngine(endpoint, context.signal);
  const info = state.kind === 'answers' ? state.info : undefined;
  const decision = decideEngine(host, endpoint, state);
  const where = `${productOf(info)} ${info?.ServerVersion} at ${describeEndpoint(endpoint)}`;
  return { host, info, decision, where, check: checks.checkEngine(decision, where, isNeeded, layout) };
}

export const checkDiskAndNodeJs = (context: Context, layout: ClusterLayout): readonly Check[] => [
  checks.checkDisk(facts.readDisk(context.home)),
  checks.checkNodeJs(process.versions.node, pinnedNodeVersion(context.root), layout),
];

export const clusterIsDown = (layout: ClusterLayout): Check =>
  warn('cluster', `"${layout.name}" is down`, `${hintFor(layout, 'up')} resumes it`);

/** When nodes would run in a container, only the engine's own info is available before it starts. */
export function checksFromEngineInfo(info: EngineInfo | undefined): readonly Check[] {
  const skipped = (name: string): Check =>
    skip(
      name,
      info === undefined ? 'matters for real nodes only' : "checked inside the cluster's container once it runs",
    );
  return [
    info === undefined ? skipped('kernel') : checks.checkKernel(info.KernelVersion),
    skipped('nft'),
    info?.CgroupVersion === undefined
      ? skipped('cgroups')
      : ok('cgroups', `v${info.CgroupVersion}, driver ${info.CgroupDriver}`),
    skipped('inotify'),
    skipped('firewall'),
    skipped('resolver'),
  ];
}

interface RunningNode {
  readonly config: ClusterConfig;
  /** The PID of the node's anchor. */
  readonly anchor: number;
}

async function firstNode(config: ClusterConfig, engineHost: string): Promise<RunningNode | undefined> {
  for (const node of nodeNames(config)) {
    const anchor = await anchorPid(dockerAt(engineHost), config.name, node);
    if (anchor !== undefined) {
      return { config, anchor };
    }
  }
  return undefined;
}

/** Tests the connection from a node to the API if both are running; otherwise inspects the firewall rules. */
async function checkFirewall(context: Context, layout: ClusterLayout, node: RunningNode | undefined): Promise<Check> {
  if (node !== undefined && (await accepts(node.config.ports.apiserver))) {
    return checkApiReachable(context, node.config, node.anchor);
  }
  return checks.checkFirewall(await facts.readFirewall(context), layout);
}

/** The ports that `up` never changes by itself: the API port and the published ones. */
function chosenPorts(config: ClusterConfig | undefined): readonly number[] {
  return config === undefined
    ? []
    : [config.ports.apiserver, ...(config.ports.published ?? []).map(({ port }) => port)];
}

export async function checkPorts(layout: ClusterLayout, ports: readonly number[], isRunning: boolean): Promise<Check> {
  const defaultPort = defaultPorts.apiserver;
  if (ports.length === 0) {
    return ok(
      'ports',
      (await isFree(defaultPort))
        ? `${defaultPort} is free`
        : `${defaultPort} is in use; ${hintFor(layout, 'up')} takes another`,
    );
  }
  const areGood = await Promise.all(ports.map((port) => (isRunning ? accepts(port) : port < 1024 || isFree(port))));
  const bad = ports.filter((_, index) => !areGood[index]).join(', ');
  if (bad === '') {
    return ok('ports', `${isRunning ? 'listening on' : 'free'}: ${ports.join(', ')}`);
  }
  return isRunning
    ? fail('ports', `nothing listens on ${bad} of 127.0.0.1`, `run ${hintFor(layout, 'up')}`)
    : fail(
        'ports',
        `another process listens on ${bad}`,
        `stop it, or give ${hintFor(layout, 'up')} another --port or --publish`,
      );
}
