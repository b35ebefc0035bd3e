// `up` and `down` for a cluster inside a container. The same commands run in the container, as root with its own
// engine.

import { createReadStream } from 'node:fs';
import { basename, join } from 'node:path';
import { type ClusterLayout, type Context, hasRecord, stateOf, unlessDamaged } from '@wherry/clusters/home';
import { omit, withoutUndefined } from '@wherry/formats';
import type { Progress } from '@wherry/kubectl';
import { describeError, Exit, Failure } from '@wherry/kubectl/failure';
import { killProcess } from '../daemons/stop.ts';
import { connectEngine, isLocalSocket, unlessMissing } from '../engine/docker.ts';
import type { Endpoint } from '../engine/endpoint.ts';
import type { UpSummary } from '../lifecycle/up/summary.ts';
import { HOME_LABEL } from '../nodes/network.ts';
import { readOuterRanges } from '../nodes/taken-ranges.ts';
import { findOfficialPrograms } from '../official/find-programs.ts';
import { checkOfficialFlags } from '../official/refusals.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { changeMounts, isRemoval, sharesAllFiles } from '../specs/mounts.ts';
import { chooseApiserverPort, isFree, portInUse } from '../specs/ports.ts';
import { changePublished } from '../specs/published-ports.ts';
import { checkFlags, type Mount, NODES_DEFAULT, type UpFlags } from '../state/config.ts';
import { updateKubeconfig } from '../state/kubeconfig-file.ts';
import { chosenComponents } from '../state/official.ts';
import { readConfig } from '../state/stored-config.ts';
import { ClusterContainer, PORT_LABEL } from './cluster-container.ts';
import { warnOfLostVolumes } from './lost-volumes.ts';
import { moveIn } from './move-in.ts';
import {
  type ContainerRecord,
  hostFolders,
  hostPorts,
  readContainerRecord,
  removeContainerRecord,
  resourcePrefix,
  writeContainerRecord,
} from './record.ts';
import { copyRegistrySettings } from './registry-settings.ts';
import { innerMount } from './shared-folders.ts';
import { accepts, startTunnel } from './tunnel.ts';

/** Creates or starts the container and runs `up` in it. If a first `up` fails and leaves no cluster, all is removed. */
export async function upInContainer(
  context: Context,
  layout: ClusterLayout,
  flags: UpFlags,
  engine: Endpoint,
  progress: Progress,
): Promise<UpSummary> {
  rejectHostOnlyFlags(flags);
  checkFlags(flags, undefined);
  const programs = await officialProgramsOnHost(context, flags, progress);
  const recorded = unlessDamaged(() => readContainerRecord(layout));
  const before = recorded ?? (await newRecord(context, layout, engine, flags.port));
  const mounts = wantedMounts(layout, before, flags.mount);
  const wanted = {
    ...omit(before, 'mounts'),
    port: flags.port ?? before.port,
    published: changePublished(before.published, flags.publish ?? []),
    ...(mounts.length > 0 && { mounts }),
  };
  if (hostFolders(wanted).length > 0 && !isLocalSocket(engine.host)) {
    throw new Failure(`Cannot use --mount: the engine at ${engine.host} does not have this computer's folders`);
  }
  const container = new ClusterContainer(context, layout, wanted);
  await checkPorts(container, recorded);
  // Without a record the volumes may still exist, and then they hold a cluster.
  const hasData = await container.hasData();
  const isNew = recorded === undefined && !hasData;
  if (recorded !== undefined && !hasData && !hasRecord(layout, 'cluster')) {
    warnOfLostVolumes(context, layout);
  }
  // Written before anything is created, so that `down` can clean up.
  if (recorded === undefined) {
    await writeContainerRecord(layout, wanted);
  }
  try {
    const address = await progress.step(
      "starting the cluster's container",
      () => container.ensure(progress),
      () => `container ${wanted.container} runs`,
    );
    if (hasRecord(layout, 'cluster')) {
      const done = () => 'the cluster has moved into its container';
      await progress.step('moving the cluster', () => moveIn(context, container), done);
    }
    await copyRegistrySettings(context, container);
    const hasNodes = (flags.nodes ?? (isNew ? NODES_DEFAULT : 0)) > 0;
    const officialDir = join(container.folder, 'official');
    for (const program of programs) {
      // Renamed into place, because the program may be running.
      const script = 'cat >"$1.part" && chmod 755 "$1.part" && mv "$1.part" "$1"';
      await container.shell(`mkdir -p "$2" && ${script}`, [join(officialDir, basename(program)), officialDir], {
        input: createReadStream(program),
      });
    }
    const removals = (flags.mount ?? []).filter(isRemoval);
    const { officialDir: _onHost, ...others } = flags;
    const inner: UpFlags = {
      // Force the docker runtime: if the inner engine does not start, fail instead of falling back to hollow nodes.
      ...(hasNodes && isNew ? { runtime: 'docker' } : {}),
      ...others,
      ...(programs.length > 0 && { officialDir }),
      port: wanted.port,
      mount: [...removals, ...mounts.map(innerMount)],
      bindAddress: address,
      // Pods reach the host's networks through the container, unless they have such addresses themselves.
      ...(isLocalSocket(engine.host) && { outerRanges: await readOuterRanges(context) }),
      publish: [...wanted.published.map(({ port, target }) => `${port}:${target}`), ...(flags.publish ?? [])],
    };
    const output: Buffer[] = [];
    const code = await container.wherry(['container', 'up', JSON.stringify(inner)], (bytes) => {
      output.push(bytes);
    });
    if (code !== 0) {
      throw new Exit(code);
    }
    await connectHost(context, container, before);
    return JSON.parse(Buffer.concat(output).toString());
  } catch (error) {
    if (isNew) {
      await rollBack(context, container).catch((problem: unknown) =>
        context.terminal.err(`  ! cannot clean up after the failed start: ${describeError(problem)}`),
      );
    }
    throw error;
  }
}

/** A cluster that moves in from this host brings its mounts. */
function wantedMounts(layout: ClusterLayout, before: ContainerRecord, changes?: readonly string[]): readonly Mount[] {
  const recorded = before.mounts ?? readConfig(layout)?.mounts;
  const added = changeMounts(
    [],
    changes?.filter((change) => !isRemoval(change)),
  );
  if (sharesAllFiles(added) && !sharesAllFiles(recorded)) {
    throw new Failure(
      'Cannot use --mount / for a cluster inside a container, which does not have all files of this computer: name the folders',
    );
  }
  return changeMounts(recorded, changes);
}

/** The programs that `--official` names. They are found on the host and copied in, so they must be built for Linux. */
async function officialProgramsOnHost(
  context: Context,
  flags: UpFlags,
  progress: Progress,
): Promise<readonly string[]> {
  if (chosenComponents(flags.official).length === 0) {
    return [];
  }
  if (context.platform !== 'linux') {
    throw new Failure(
      `Cannot copy official programs from ${context.platform} into the cluster's container: use --runtime hollow, which needs none`,
    );
  }
  checkOfficialFlags(flags, undefined);
  const found = await findOfficialPrograms(context, flags, undefined, {
    say: (what) => progress.note(what),
    yes: flags.yes,
  });
  return Object.values(found ?? {}).map(({ path }) => path);
}

/** Stops the container, or removes it with its volumes. */
export async function downContainer(context: Context, container: ClusterContainer, remove: boolean): Promise<void> {
  const { record } = container;
  if (record.tunnel !== undefined) {
    await killProcess(context, record.tunnel);
  }
  if (!remove) {
    return container.stop();
  }
  await container.remove();
}

/** The container of a cluster whose folder was deleted by hand, or whose record is damaged. */
export async function findLostContainer(
  context: Context,
  layout: ClusterLayout,
  engine: Endpoint,
): Promise<ClusterContainer | undefined> {
  const network = await unlessMissing(connectEngine(engine).getNetwork(resourcePrefix(layout)).inspect());
  return network && new ClusterContainer(context, layout, await newRecord(context, layout, engine, 0));
}

function rejectHostOnlyFlags({ bindAddress = LOOPBACK, etcdServers, runtime, cni = 'none' }: UpFlags): void {
  if (runtime === 'containerd' || cni !== 'none') {
    const flag = runtime === 'containerd' ? '--runtime containerd' : '--cni';
    throw new Failure(`Cannot use ${flag} for a cluster inside a container: it needs root on the engine's own Linux`);
  }
  if (bindAddress !== LOOPBACK) {
    throw new Failure(`Cannot listen on ${bindAddress}: a cluster inside a container is published on ${LOOPBACK} only`);
  }
  if (etcdServers !== undefined) {
    throw new Failure('Cannot use --etcd-servers for a cluster inside a container: use --nodes 0, or run as root');
  }
}

async function newRecord(
  { home, random }: Context,
  layout: ClusterLayout,
  { host, context, tls }: Endpoint,
  port: number | undefined,
): Promise<ContainerRecord> {
  const engine = { host, ...withoutUndefined({ context, tls }) };
  const docker = connectEngine(engine);
  const plain = `wherry-${layout.name}`;
  const prefix = resourcePrefix(layout);
  const [sameName, own] = await Promise.all(
    [plain, prefix].map((name) => unlessMissing(docker.getContainer(name).inspect())),
  );
  const isTaken = own !== undefined || (sameName !== undefined && sameName.Config.Labels[HOME_LABEL] !== layout.folder);
  // A container whose record was lost keeps its port.
  const existing = isTaken ? own : sameName;
  const apiPort = existing?.Config.Labels[PORT_LABEL];
  return {
    engine,
    container: isTaken ? prefix : plain,
    prefix,
    home,
    port: port ?? (apiPort ? Number(apiPort) : await chooseApiserverPort(layout.name === 'default', random)),
    published: [],
  };
}

async function checkPorts(container: ClusterContainer, recorded: ContainerRecord | undefined): Promise<void> {
  const bound = (await container.inspect())?.NetworkSettings.Ports ?? {};
  const tunnelled = recorded !== undefined && hasTunnel(recorded) ? hostPorts(recorded) : [];
  for (const port of hostPorts(container.record)) {
    // The engine can bind a privileged port, which this user cannot even test.
    if (port < 1024 || bound[`${port}/tcp`] || tunnelled.includes(port) || (await isFree(port))) {
      continue;
    }
    throw portInUse(port, port === container.record.port ? '--port' : '--publish');
  }
}

const hasTunnel = ({ tunnel }: ContainerRecord): boolean => tunnel !== undefined && stateOf(tunnel) !== 'gone';

/** Copies the kubeconfig to the host, and starts a tunnel if the engine's published ports are not reachable here. */
async function connectHost(context: Context, container: ClusterContainer, before: ContainerRecord): Promise<void> {
  const { layout, record } = container;
  await copyKubeconfig(context, container);
  if (before.tunnel !== undefined && `${hostPorts(before)}` !== `${hostPorts(record)}`) {
    await killProcess(context, before.tunnel);
  }
  await writeContainerRecord(layout, record);
  if (!(await accepts(record.port))) {
    await writeContainerRecord(layout, { ...record, tunnel: await startTunnel(context, container) });
  }
}

export async function copyKubeconfig(context: Context, container: ClusterContainer): Promise<void> {
  const generated = await container.shell('cat "$1"', [join(container.folder, 'kubeconfig')]);
  await updateKubeconfig(container.layout.kubeconfig, generated, context.terminal.err);
}

/** Removes the container after a failed first `up`, unless that left a cluster in it for debugging. */
async function rollBack(context: Context, container: ClusterContainer): Promise<void> {
  const isStillOnHost = hasRecord(container.layout, 'cluster');
  if (
    !isStillOnHost &&
    (await container.isRunning()) &&
    (await container.hasFile(join(container.folder, 'cluster.json')))
  ) {
    return connectHost(context, container, container.record);
  }
  await container.remove();
  await removeContainerRecord(container.layout);
}
