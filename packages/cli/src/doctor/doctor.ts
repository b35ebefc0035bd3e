import { Exit } from '@wherry/kubectl/failure';
import { type ClusterConfig, nodeNames, nodeNetwork, usualPorts } from '../cluster/config.ts';
import { readDataPlane } from '../cluster/data-plane.ts';
import { type ClusterLayout, clusterLayout } from '../cluster/layout.ts';
import { isFree } from '../cluster/ports.ts';
import { readConfig } from '../cluster/stored-config.ts';
import type { DoctorFlags } from '../commands/doctor.ts';
import { ClusterContainer } from '../container/cluster-container.ts';
import { type ContainerRecord, portsOf, readContainerRecord } from '../container/record.ts';
import { accepts } from '../container/tunnel.ts';
import type { Context } from '../context.ts';
import { observeDaemons } from '../daemons/records.ts';
import { decideEngine } from '../engine/decide.ts';
import { dockerAt, type EngineInfo, probeEngine } from '../engine/docker.ts';
import { describeEndpoint, findEndpoint } from '../engine/endpoint.ts';
import { readHostFacts } from '../engine/host-facts.ts';
import { readJoined } from '../joining/joined-node.ts';
import { anchorPid } from '../nodes/anchors.ts';
import { type Check, describeCheck, fail, ok, skip, warn } from './check.ts';
import { checkCluster, checkDaemons } from './cluster-checks.ts';
import * as checks from './machine-checks.ts';
import * as facts from './machine-facts.ts';
import { checkWayToApi } from './preflight.ts';

const FAILED = 2;
const marks = { ok: '✓', warn: '!', fail: '✗', skip: '-' } as const;

/** `wherry doctor`. @throws Exit when a check has failed */
export async function doctor(context: Context, { name, output }: DoctorFlags): Promise<void> {
  const { out } = context.terminal;
  const found = await examine(context, clusterLayout(context.home, name));
  if (output === 'json') out(JSON.stringify({ checks: found }, undefined, 2));
  else for (const check of found) out(`${marks[check.verdict]} ${check.name.padEnd(9)} ${describeCheck(check)}`);
  if (found.some(({ verdict }) => verdict === 'fail')) throw new Exit(FAILED);
}

async function examine(context: Context, layout: ClusterLayout): Promise<readonly Check[]> {
  const [record, config] = [readContainerRecord(layout), readConfig(layout)];
  const hasRealNodes = config !== undefined && nodeNetwork(config) !== undefined;
  const endpoint = record?.engine ?? findEndpoint(context);
  const host = readHostFacts(context);
  const state = await probeEngine(endpoint, context.signal);
  const info = state.kind === 'answers' ? state.info : undefined;
  const decision = decideEngine(host, endpoint, state);
  const where = `${info?.ServerVersion} at ${describeEndpoint(endpoint)}`;
  const engine = checks.checkEngine(decision, where, hasRealNodes || record !== undefined);
  if (record !== undefined && info !== undefined) {
    const container = new ClusterContainer(context, layout, record);
    if (await container.isRunning()) return examineContainer(container, where);
  }
  const isRunning = config !== undefined && observeDaemons(layout).length > 0;
  const isOnHost = host.platform === 'linux' && decision.kind !== 'container' && record === undefined;
  const running = isRunning && hasRealNodes && info !== undefined ? { config, host: endpoint.host } : undefined;
  const ofNodes = isOnHost
    ? [
        checks.checkKernel(host.kernel),
        checks.checkPacketFilters(await facts.readPacketFilters(context), await readDataPlane(layout)),
        checks.checkCgroups(facts.readCgroups()),
        await checkFirewall(context, running),
        checks.checkResolver(facts.readResolver()),
      ]
    : checksOfEngine(info);
  const ports = await checkPorts(chosenPorts(config, record), isRunning);
  const machine = [engine, ...ofNodes, ports, checks.checkDisk(facts.readDisk(context.home))];
  if (isRunning) return [...machine, ...(await checkCluster(context, layout, hasRealNodes))];
  // A host that has joined has no administrator's kubeconfig to ask more with.
  if (readJoined(layout) !== undefined) return [...machine, await checkDaemons(layout)];
  if (config === undefined && record === undefined)
    return [...machine, skip('cluster', `there is no cluster "${layout.name}"`)];
  return [...machine, warn('cluster', `"${layout.name}" is down`, '"wherry up" resumes it')];
}

/** The checks inside, but for those that only this side can make. */
async function examineContainer(container: ClusterContainer, engine: string): Promise<readonly Check[]> {
  const output: Buffer[] = [];
  const code = await container.wherry(['doctor', '-o', 'json'], (bytes) => void output.push(bytes));
  if (code !== 0 && code !== FAILED) throw new Exit(code);
  const inside: readonly Check[] = JSON.parse(Buffer.concat(output).toString()).checks;
  const ports = await checkPorts(portsOf(container.record), true);
  const runs = ok('engine', `Docker ${engine}; the cluster runs inside container ${container.record.container}`);
  return inside.map(
    (check) => (check.verdict === 'ok' && [runs, ports].find(({ name }) => name === check.name)) || check,
  );
}

/** Where nodes would not run on this host, little can be known before the cluster's container runs. */
function checksOfEngine(info: EngineInfo | undefined): readonly Check[] {
  const later = (name: string): Check =>
    skip(
      name,
      info === undefined ? 'matters for real nodes only' : "checked inside the cluster's container once it runs",
    );
  return [
    info === undefined ? later('kernel') : checks.checkKernel(info.KernelVersion),
    later('nft'),
    info?.CgroupVersion === undefined
      ? later('cgroups')
      : ok('cgroups', `v${info.CgroupVersion}, driver ${info.CgroupDriver}`),
    later('firewall'),
    later('resolver'),
  ];
}

/** By trying the way of a node where one runs and the API listens, else by the rules. */
async function checkFirewall(
  context: Context,
  running: { config: ClusterConfig; host: string } | undefined,
): Promise<Check> {
  if (running !== undefined && (await accepts(running.config.ports.apiserver))) {
    for (const node of nodeNames(running.config)) {
      const anchor = await anchorPid(dockerAt(running.host), running.config.name, node);
      if (anchor !== undefined) return checkWayToApi(context, running.config, anchor);
    }
  }
  return checks.checkFirewall(await facts.readFirewall(context));
}

/** Those that `up` does not move: the API's and the published ones. */
function chosenPorts(config: ClusterConfig | undefined, record: ContainerRecord | undefined): readonly number[] {
  if (record !== undefined) return portsOf(record);
  return config === undefined
    ? []
    : [config.ports.apiserver, ...(config.ports.published ?? []).map(({ port }) => port)];
}

async function checkPorts(ports: readonly number[], isRunning: boolean): Promise<Check> {
  const usual = usualPorts.apiserver;
  if (ports.length === 0)
    return ok('ports', (await isFree(usual)) ? `${usual} is free` : `${usual} is in use; "wherry up" takes another`);
  const areGood = await Promise.all(ports.map((port) => (isRunning ? accepts(port) : port < 1024 || isFree(port))));
  const bad = ports.filter((_, index) => !areGood[index]).join(', ');
  if (bad === '') return ok('ports', `${isRunning ? 'listening on' : 'free'}: ${ports.join(', ')}`);
  return isRunning
    ? fail('ports', `nothing listens on ${bad} of 127.0.0.1`, 'run "wherry up"')
    : fail('ports', `another process listens on ${bad}`, 'end it, or give "wherry up" another --port or --publish');
}
