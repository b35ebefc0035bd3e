// `up` and `down` of a cluster inside a container. The same commands run in there, as root beside an engine of their own.
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Progress } from '@wherry/kubectl';
import { describeError, Exit, Failure } from '@wherry/kubectl/failure';
import { checkFlags, NODES_DEFAULT, type UpFlags } from '../cluster/config.ts';
import type { ClusterLayout } from '../cluster/layout.ts';
import { LOOPBACK } from '../cluster/places.ts';
import { chooseApiserverPort, isFree, portInUse } from '../cluster/ports.ts';
import { changePublished } from '../cluster/published-ports.ts';
import type { UpSummary } from '../cluster/up-summary.ts';
import type { Context } from '../context.ts';
import { stateOf } from '../daemons/process-identity.ts';
import { killProcess } from '../daemons/stop.ts';
import { connectEngine, unlessMissing } from '../engine/docker.ts';
import type { Endpoint } from '../engine/endpoint.ts';
import { homeLabel } from '../nodes/network.ts';
import { ClusterContainer } from './cluster-container.ts';
import {
  type ContainerRecord,
  portsOf,
  prefixOf,
  readContainerRecord,
  removeContainerRecord,
  writeContainerRecord,
} from './record.ts';
import { accepts, startTunnel } from './tunnel.ts';

/** Makes or resumes the container and runs `up` in it. When a first `up` fails and leaves no cluster, nothing stays. */
export async function upInContainer(
  context: Context,
  layout: ClusterLayout,
  flags: UpFlags,
  engine: Endpoint,
  progress: Progress,
): Promise<UpSummary> {
  refuseHostFlags(flags);
  checkFlags(flags, undefined);
  const recorded = readContainerRecord(layout);
  const before = recorded ?? (await newRecord(context, layout, engine, flags.port));
  const wanted = {
    ...before,
    port: flags.port ?? before.port,
    published: changePublished(before.published, flags.publish ?? []),
  };
  const container = new ClusterContainer(context, layout, wanted);
  await checkPorts(container, recorded);
  // Before anything is made, so that `down` finds it.
  if (recorded === undefined) await writeContainerRecord(layout, wanted);
  try {
    const address = await progress.step(
      "starting the cluster's container",
      () => container.ensure(progress),
      () => `container ${wanted.container} runs`,
    );
    const hasNodes = (flags.nodes ?? (recorded === undefined ? NODES_DEFAULT : 0)) > 0;
    const inner: UpFlags = {
      // Where the engine inside does not start, that is an error, and no reason to simulate nodes.
      ...(hasNodes && recorded === undefined ? { runtime: 'docker' } : {}),
      ...flags,
      port: wanted.port,
      bindAddress: address,
      publish: [...wanted.published.map(({ port, target }) => `${port}:${target}`), ...(flags.publish ?? [])],
    };
    const output: Buffer[] = [];
    const code = await container.wherry(['container', 'up', JSON.stringify(inner)], (bytes) => void output.push(bytes));
    if (code !== 0) throw new Exit(code);
    await connectHost(context, container, before);
    return JSON.parse(Buffer.concat(output).toString());
  } catch (error) {
    if (recorded === undefined) {
      await takeBack(context, container).catch((problem: unknown) =>
        context.terminal.err(`  ! cannot clean up after the failed start: ${describeError(problem)}`),
      );
    }
    throw error;
  }
}

/** Stops the container, or removes it with all data. */
export async function downContainer(context: Context, container: ClusterContainer, remove: boolean): Promise<void> {
  const { layout, record } = container;
  if (record.tunnel !== undefined) await killProcess(context, record.tunnel);
  if (!remove) return container.stop();
  await container.remove();
  await rm(layout.folder, { recursive: true, force: true });
}

/** The container of a cluster whose folder was deleted by hand, or whose record is damaged. */
export async function findLostContainer(
  context: Context,
  layout: ClusterLayout,
  engine: Endpoint,
): Promise<ClusterContainer | undefined> {
  const network = await unlessMissing(connectEngine(engine).getNetwork(prefixOf(layout)).inspect());
  return network && new ClusterContainer(context, layout, await newRecord(context, layout, engine, 0));
}

function refuseHostFlags({ bindAddress = LOOPBACK, etcdServers }: UpFlags): void {
  if (bindAddress !== LOOPBACK)
    throw new Failure(`Cannot listen on ${bindAddress}: a cluster inside a container is published on ${LOOPBACK} only`);
  if (etcdServers !== undefined)
    throw new Failure('Cannot use --etcd-servers for a cluster inside a container: use --nodes 0, or run as root');
}

async function newRecord(
  { home, random }: Context,
  layout: ClusterLayout,
  { host, context, tls }: Endpoint,
  port: number | undefined,
): Promise<ContainerRecord> {
  const engine = { host, ...(context === undefined ? {} : { context }), ...(tls === undefined ? {} : { tls }) };
  const docker = connectEngine(engine);
  const [plain, prefix] = [`wherry-${layout.name}`, prefixOf(layout)];
  const [namesake, own] = await Promise.all(
    [plain, prefix].map((name) => unlessMissing(docker.getContainer(name).inspect())),
  );
  const isTaken = own !== undefined || (namesake !== undefined && namesake.Config.Labels[homeLabel] !== layout.folder);
  return {
    engine,
    container: isTaken ? prefix : plain,
    prefix,
    home,
    port: port ?? (await chooseApiserverPort(layout.name === 'default', random)),
    published: [],
  };
}

async function checkPorts(container: ClusterContainer, recorded: ContainerRecord | undefined): Promise<void> {
  const bound = (await container.inspect())?.NetworkSettings.Ports ?? {};
  const tunnelled = recorded !== undefined && hasTunnel(recorded) ? portsOf(recorded) : [];
  for (const port of portsOf(container.record)) {
    // The engine may open a privileged port, which this user cannot even try.
    if (port < 1024 || bound[`${port}/tcp`] || tunnelled.includes(port) || (await isFree(port))) continue;
    throw portInUse(port, port === container.record.port ? '--port' : '--publish');
  }
}

const hasTunnel = ({ tunnel }: ContainerRecord): boolean => tunnel !== undefined && stateOf(tunnel) !== 'gone';

/** Gives this machine the kubeconfig, and a tunnel where the engine's published ports do not arrive here. */
async function connectHost(context: Context, container: ClusterContainer, before: ContainerRecord): Promise<void> {
  const { layout, record } = container;
  await copyKubeconfig(container);
  if (before.tunnel !== undefined && `${portsOf(before)}` !== `${portsOf(record)}`)
    await killProcess(context, before.tunnel);
  await writeContainerRecord(layout, record);
  if (!(await accepts(record.port)))
    await writeContainerRecord(layout, { ...record, tunnel: await startTunnel(context, container) });
}

export const copyKubeconfig = (container: ClusterContainer): Promise<void> =>
  container.copyOut(join(container.folder, 'kubeconfig'), container.layout.kubeconfig);

/** A cluster that `up` left inside, to be looked into, stays. */
async function takeBack(context: Context, container: ClusterContainer): Promise<void> {
  const look = (): Promise<string> =>
    container.shell('if [ -e "$1" ]; then echo yes; fi', [join(container.folder, 'cluster.json')]);
  if ((await container.isRunning()) && (await look()) !== '') return connectHost(context, container, container.record);
  await container.remove();
  await removeContainerRecord(container.layout);
}
