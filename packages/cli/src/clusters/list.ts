// `wherry clusters`: what the folders of $WHERRY_HOME hold. It asks no daemon, so it also works when they hang.

import {
  type ClusterLayout,
  type Context,
  checkFormat,
  hasAnyRecord,
  hasClusterData,
  hasRecord,
} from '@wherry/clusters/home';
import { table } from '@wherry/kubectl';
import { describeError } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { readContainerRecord } from '../container/record.ts';
import { findOrigin } from '../daemons/origin.ts';
import { observeDaemons } from '../daemons/records.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { readJoined } from '../specs/joined-node.ts';
import { layoutsIn } from '../state/kubeconfig-cluster.ts';
import { requireConfig } from '../state/stored-config.ts';

interface Facts {
  /** `degraded`: only some of its daemons or machines run. */
  readonly state: 'running' | 'degraded' | 'down' | 'copied' | 'moved' | 'unknown';
  /** Absent for a cluster inside a container, which alone knows it. */
  readonly nodes?: number;
  readonly server?: string;
  /** Why the state is unknown. */
  readonly problem?: string;
}

interface ListedCluster extends Facts {
  readonly name: string;
  readonly kind: 'host' | 'container' | 'machines' | 'compose' | 'joined';
  readonly folder: string;
}

export async function listClusters(context: Context, output: 'json' | undefined): Promise<void> {
  const { terminal } = context;
  const layouts = layoutsIn(context.home).filter((layout) => hasAnyRecord(layout) || hasClusterData(layout));
  const clusters = await Promise.all(layouts.map((layout) => describeCluster(context, layout)));
  if (output === 'json') {
    terminal.out(JSON.stringify({ clusters }, undefined, 2));
    return;
  }
  if (clusters.length === 0) {
    terminal.err(`There is no cluster in ${context.home}: ${hintFor({ name: 'default' }, 'up')} starts one`);
    return;
  }
  const rows = clusters.map(({ name, kind, state, nodes, server }) => [
    name,
    kind,
    state,
    String(nodes ?? '-'),
    server ?? '-',
  ]);
  terminal.out(table(['NAME', 'KIND', 'STATE', 'NODES', 'SERVER'], rows));
  for (const { name, problem } of clusters.filter((cluster) => cluster.problem !== undefined)) {
    terminal.err(`Warning: ${name}: ${problem}`);
  }
}

async function describeCluster(context: Context, layout: ClusterLayout): Promise<ListedCluster> {
  const kind =
    (['container', 'machines', 'compose', 'joined'] as const).find((each) => hasRecord(layout, each)) ?? 'host';
  const known = { name: layout.name, kind, folder: layout.folder } as const;
  const readers = {
    host: readHost,
    container: readContainer,
    machines: readMachines,
    compose: readCompose,
    joined: readJoinedNode,
  };
  try {
    checkFormat(layout.folder);
    const origin = findOrigin(layout);
    if (origin !== undefined) {
      return { ...known, state: origin.kind === 'moved' ? 'moved' : 'copied' };
    }
    return { ...known, ...(await readers[kind](context, layout)) };
  } catch (error) {
    // One cluster's damaged file or absent engine must not hide the others.
    return { ...known, state: 'unknown', problem: describeError(error) };
  }
}

function stateOf(areRunning: readonly boolean[]): Facts['state'] {
  if (!areRunning.includes(true)) {
    return 'down';
  }
  return areRunning.includes(false) ? 'degraded' : 'running';
}

const serverAt = (port: number): string => `https://${LOOPBACK}:${port}`;

const stateOfDaemons = (layout: ClusterLayout) =>
  stateOf(observeDaemons(layout).map(({ state }) => state === 'running'));

function readHost(_: Context, layout: ClusterLayout): Facts {
  const { nodes, hollowNodes = 0, ports } = requireConfig(layout);
  return { state: stateOfDaemons(layout), nodes: nodes + hollowNodes, server: serverAt(ports.apiserver) };
}

function readJoinedNode(_: Context, layout: ClusterLayout): Facts {
  const server = readJoined(layout)?.server;
  return { state: stateOfDaemons(layout), nodes: 1, ...(server && { server }) };
}

async function readContainer(context: Context, layout: ClusterLayout): Promise<Facts> {
  const record = readContainerRecord(layout);
  if (record === undefined) {
    return { state: 'down' };
  }
  const { ClusterContainer } = await import('../container/cluster-container.ts');
  const isRunning = await new ClusterContainer(context, layout, record).isRunning();
  return { state: stateOf([isRunning]), server: serverAt(record.port) };
}

async function readMachines(context: Context, layout: ClusterLayout): Promise<Facts> {
  const { MachineCluster } = await import('../machines/machine-cluster.ts');
  const cluster = new MachineCluster(context, layout);
  const running = await cluster.running();
  const state = stateOf(cluster.machines.map((machine) => running.includes(machine)));
  return { state, nodes: cluster.machines.length, server: serverAt(cluster.record.port) };
}

async function readCompose(context: Context, layout: ClusterLayout): Promise<Facts> {
  const { apiPort, nodes, hollowNodes } = (await import('../compose/made/record.ts')).readRecord(layout);
  const daemons = await (await import('../compose/made/made-cluster.ts')).madeCluster(context, layout).daemons();
  const state = stateOf(daemons.map((daemon) => daemon.state === 'running'));
  return { state, nodes: nodes + hollowNodes, server: serverAt(apiPort) };
}
