import { resources } from '@wherry/api';
import { type ClusterLayout, type Context, hasAnyRecord, holdsCluster, withLockInTurn } from '@wherry/clusters/home';
import { counted, withoutUndefined } from '@wherry/formats';
import { Progress, table } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { commandFor, hintFor } from '@wherry/presets';
import type Docker from 'dockerode';
import { shippedPath, typedCommand } from '../bundles/invocation.ts';
import { describeCheck } from '../checks/check.ts';
import { warnOfLostVolumes } from '../container/lost-volumes.ts';
import { hostPorts } from '../container/record.ts';
import { connectEngine } from '../engine/docker.ts';
import { kubectlCommand, objectCommand } from '../lifecycle/next-commands.ts';
import { recordLocation } from '../lifecycle/record-location.ts';
import { shareKubeconfig } from '../lifecycle/sudo-user.ts';
import { nodeColumns, nodeRow } from '../lifecycle/up/summary.ts';
import { withAdminClient } from '../lifecycle/wait.ts';
import { readSurroundings, takenCidrs } from '../nodes/taken-ranges.ts';
import { warnOfFaults } from '../operations/active-faults.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { chooseApiserverPort, isFree, portInUse } from '../specs/ports.ts';
import { CLUSTER_CIDR } from '../state/config.ts';
import { isForeignFolder } from '../state/foreign-folder.ts';
import { parseRangeFlags } from '../state/ranges/range-flags.ts';
import { SERVICE_CIDR } from '../state/ranges/ranges.ts';
import { reserveSubnet, type Subnet, subnetAt } from '../state/ranges/subnet.ts';
import { applyAddons, describeAbsentAddons, readWorkloads } from './addons.ts';
import { createMachine, ensureBalancer, ensureMachineNetwork, hasMachineData, machinesPrefix } from './containers.ts';
import { checkInotifyOn } from './doctor.ts';
import { deleteCluster, rejectCopiedFolder } from './down.ts';
import { withoutBackoffs } from './end-backoffs.ts';
import { machineEngine } from './engine.ts';
import { KUBEADM_CONFIG } from './installer/paths.ts';
import { shareSshKey } from './installer/ssh-keys.ts';
import { copyAdminKubeconfig, installCluster } from './kubeadm.ts';
import type { Machine } from './machine.ts';
import { MachineCluster } from './machine-cluster.ts';
import { ensureMachineImage, hasImage } from './machine-image.ts';
import { type MachinesRecord, readMachinesRecord, writeMachinesRecord } from './record.ts';
import { applyFlags, type MachineFlags } from './settings.ts';
import { pinStoreTag } from './store-tag.ts';
import { upgradeAdvice } from './upgrade-advice.ts';
import { waitForBoot, waitForCluster } from './wait.ts';

const LIST_MS_MAX = 10_000;

/** `wherry up --kubeadm`, and `wherry up` for such a cluster. */
export async function runMachinesUp(context: Context, layout: ClusterLayout, flags: MachineFlags): Promise<void> {
  const { terminal, clock } = context;
  const startedMs = clock.monotonicMs();
  terminal.err(`Cluster "${layout.name}" in ${layout.folder}`);
  const { cluster, hasKubeconfig } = await upMachines(context, layout, flags, new Progress(terminal, clock));
  warnOfFaults(context, layout);
  terminal.err(`Cluster "${layout.name}" is up (${((clock.monotonicMs() - startedMs) / 1000).toFixed(1)} s)\n`);
  const { official, upgradable } = cluster.record;
  if (upgradable) {
    terminal.err(`${await upgradeAdvice(cluster)}\n`);
  } else if (official.length > 0) {
    terminal.err(`Official: ${official.join(', ')}`);
  }
  if (hasKubeconfig) {
    await showCluster(cluster, await shareKubeconfig(context, layout));
  } else {
    showBareMachines(cluster);
  }
}

/**
 * Creates and starts the machines, and runs kubeadm where it has not run. A new cluster is removed again if its machines
 * do not boot or the user interrupts. After any other failure they stay, since their logs have the reason.
 */
export function upMachines(
  context: Context,
  layout: ClusterLayout,
  flags: MachineFlags,
  progress: Progress,
): Promise<{ readonly cluster: MachineCluster; readonly hasKubeconfig: boolean }> {
  return withLockInTurn(context, layout, async () => {
    const before = readMachinesRecord(layout);
    if (before === undefined) {
      rejectUsedFolder(layout);
    } else {
      rejectCopiedFolder(layout);
    }
    const cluster = new MachineCluster(context, layout, await nextRecord(context, layout, flags, before, progress));
    await checkPorts(cluster, before);
    // Written before anything is created, so that `down` can clean up.
    await writeMachinesRecord(layout, cluster.record);
    await recordLocation(layout, progress);

    let hasBooted = false;
    try {
      const hasStarted = await bootMachines(cluster, progress);
      hasBooted = true;
      if (hasStarted) {
        await warnOfInotify(cluster, progress);
      }
      const [hasKubeconfig] = await Promise.all([
        finishCluster(cluster, hasStarted, progress),
        enableSsh(cluster, progress),
      ]);
      if (hasKubeconfig && !cluster.record.official.includes('etcd')) {
        await keepStoreInUpgrades(cluster, progress);
      }
      if (flags.addons) {
        await applyAddons(cluster, progress);
      }
      return { cluster, hasKubeconfig };
    } catch (error) {
      if (before === undefined && (!hasBooted || context.signal.aborted)) {
        await deleteCluster(context, layout, cluster.docker, cluster.record.prefix).catch((problem: unknown) =>
          context.terminal.err(`  ! cannot clean up after the failed start: ${describeError(problem)}`),
        );
      } else if (flags.tuning === undefined) {
        // A run of the lab decides itself whether its machines stay.
        progress.note(`the machines stay: see ${cluster.quote('status')} and ${cluster.quote('node shell NODE')}`);
      }
      throw error;
    }
  });
}

function rejectUsedFolder(layout: ClusterLayout): void {
  if (isForeignFolder(layout)) {
    throw new Failure(`${layout.folder} has other files: choose another --name`);
  }
  if (hasAnyRecord(layout) || holdsCluster(layout)) {
    throw new Failure(
      `Cannot move cluster "${layout.name}" onto machines: use another --name, or start over with ${hintFor(layout, 'down --delete')}`,
    );
  }
}

async function nextRecord(
  context: Context,
  layout: ClusterLayout,
  flags: MachineFlags,
  before: MachinesRecord | undefined,
  progress: Progress,
): Promise<MachinesRecord> {
  const settings = applyFlags(flags, before, layout);
  const engine = await machineEngine(context, before?.engine, flags.yes, progress);
  const docker = connectEngine(engine);
  const prefix = before?.prefix ?? machinesPrefix(layout);
  const hasData = await hasMachineData(docker, prefix);
  if (before !== undefined && !hasData) {
    warnOfLostVolumes(context, layout);
  }
  if (before === undefined && hasData) {
    throw new Failure(
      `The engine still has the machines of an earlier cluster "${layout.name}", whose folder is gone: put that back, or remove them with ${hintFor(layout, 'down --delete')}`,
    );
  }
  const options = {
    official: settings.official,
    upgradable: settings.upgradable,
    officialDir: flags.officialDir,
    yes: flags.yes,
  };
  const keepsImage = before !== undefined && (await hasImage(docker, before.image));
  return {
    ...settings,
    engine: { host: engine.host, ...withoutUndefined({ context: engine.context }) },
    prefix,
    image: keepsImage ? before.image : await ensureMachineImage(context, engine, options, progress),
    subnet: await machinesSubnet(context, layout, docker, flags, before),
    port: flags.port ?? before?.port ?? (await chooseApiserverPort(layout.name === 'default', context.random)),
  };
}

async function machinesSubnet(
  context: Context,
  layout: ClusterLayout,
  docker: Docker,
  flags: MachineFlags,
  before: MachinesRecord | undefined,
): Promise<Subnet> {
  // The ranges of pods and Services on machines are fixed, and the subnet must overlap neither.
  const { subnet } = parseRangeFlags({ ...flags, podNetworkCidr: CLUSTER_CIDR, serviceCidr: SERVICE_CIDR });
  if (subnet.IPv6 !== undefined) {
    throw new Failure(`Cannot use --subnet ${subnet.IPv6} with --kubeadm: machines have only IPv4`);
  }
  if (before === undefined) {
    return subnet.IPv4 === undefined
      ? reserveSubnet(takenCidrs(await readSurroundings(context, layout, docker)))
      : subnetAt(subnet.IPv4);
  }
  if (subnet.IPv4 !== undefined && subnet.IPv4 !== before.subnet.cidr) {
    throw new Failure(
      `Cannot change --subnet, which is ${before.subnet.cidr}: use another --name, or start over with ${hintFor(layout, 'down --delete')}`,
    );
  }
  return before.subnet;
}

async function checkPorts({ record, balancer }: MachineCluster, before: MachinesRecord | undefined): Promise<void> {
  if (record.published.some(({ port }) => port === record.port)) {
    throw portInUse(record.port, '--publish');
  }
  const isBound = ['running', 'paused'].includes(await balancer.state());
  const bound = before !== undefined && isBound ? hostPorts(before) : [];
  for (const port of hostPorts(record)) {
    // The engine can bind a privileged port, which this user cannot even test.
    if (port < 1024 || bound.includes(port) || (await isFree(port))) {
      continue;
    }
    throw portInUse(port, port === record.port ? '--port' : '--publish');
  }
}

/** @returns whether a machine was not running */
async function bootMachines(cluster: MachineCluster, progress: Progress): Promise<boolean> {
  const count = cluster.machines.length - (await cluster.running()).length;
  const boot = async (machine: Machine): Promise<void> => {
    if ((await machine.state()) === 'missing') {
      await createMachine(cluster, machine);
    }
    await machine.start();
    await waitForBoot(cluster, machine);
  };
  const bootAll = async (): Promise<void> => {
    await ensureMachineNetwork(cluster);
    // All must have ended before a failed start is cleaned up.
    const results = await Promise.allSettled([ensureBalancer(cluster), ...cluster.machines.map(boot)]);
    const failed = results.find((result) => result.status === 'rejected');
    if (failed !== undefined) {
      throw failed.reason;
    }
  };
  const booted = `${counted(count, 'machine')} booted on ${cluster.record.subnet.cidr}`;
  await progress.step('booting the machines', bootAll, () => (count === 0 ? 'the machines run already' : booted));
  return count > 0;
}

async function warnOfInotify(cluster: MachineCluster, progress: Progress): Promise<void> {
  const check = await checkInotifyOn(cluster.machine('control-plane-1'));
  if (check.verdict === 'warn') {
    progress.note(`${check.name}: ${describeCheck(check)}`);
  }
}

/** @returns whether there is a kubeconfig */
async function finishCluster(cluster: MachineCluster, hasStarted: boolean, progress: Progress): Promise<boolean> {
  if (cluster.record.bare) {
    return copyAdminKubeconfig(cluster);
  }
  const finish = (): Promise<boolean> => installAndWait(cluster, hasStarted, progress);
  return hasStarted ? withoutBackoffs(cluster, finish) : finish();
}

async function installAndWait(cluster: MachineCluster, hasStarted: boolean, progress: Progress): Promise<boolean> {
  const hasInstalled = await installCluster(cluster, progress);
  const hasKubeconfig = await copyAdminKubeconfig(cluster);
  // Machines that were running may have been broken on purpose, and `up --publish` must work on them too.
  if (hasStarted || hasInstalled) {
    await progress.step(
      'waiting for the nodes',
      () => waitForCluster(cluster, progress),
      () => (cluster.record.cni === 'none' ? 'the nodes are registered' : 'the nodes are Ready, and DNS answers'),
    );
  }
  return hasKubeconfig;
}

/** A cluster works without ssh, so a failure only gets a note, and the next `up` tries again. */
async function enableSsh({ context, machines }: MachineCluster, progress: Progress): Promise<void> {
  try {
    await shareSshKey(machines);
  } catch (error) {
    context.signal.throwIfAborted();
    progress.note(`cannot set up ssh between the machines: ${describeError(error)}`);
  }
}

/** The API may have been broken on purpose, so a failure only gets a note, and the next `up` tries again. */
async function keepStoreInUpgrades({ layout, context }: MachineCluster, progress: Progress): Promise<void> {
  const signal = AbortSignal.any([context.signal, AbortSignal.timeout(LIST_MS_MAX)]);
  try {
    const tag = await withAdminClient(layout, (client) => pinStoreTag(client, signal));
    if (tag !== undefined) {
      progress.note(`kubeadm-config now names the tag ${tag}, so that upgrades keep the store`);
    }
  } catch (error) {
    context.signal.throwIfAborted();
    progress.note(`cannot make sure that kubeadm-config names the store's tag: ${describeError(error)}`);
  }
}

/** A command for this cluster, as the user types it. */
const typed = ({ context, layout }: MachineCluster, words: string): string =>
  commandFor(layout, words, typedCommand(context));

async function showCluster(cluster: MachineCluster, kubeconfig: string): Promise<void> {
  const { context, layout, record } = cluster;
  const { out, err } = context.terminal;
  try {
    const signal = AbortSignal.timeout(LIST_MS_MAX);
    await withAdminClient(layout, async (client) => {
      const { items } = await client.list(resources.nodes, { signal });
      out(`${table([...nodeColumns], items.map(nodeRow))}\n`);
      const absent = describeAbsentAddons(cluster, await readWorkloads(client, signal));
      if (absent !== undefined) {
        out(`${absent}.\n`);
      }
    });
  } catch (error) {
    err(`Warning: cannot list the nodes and add-ons (${describeError(error)}): see ${cluster.quote('status')}\n`);
  }
  for (const { port, target } of record.published) {
    out(`${LOOPBACK}:${port} leads to port ${target} of the machines`);
  }
  if (record.cni === 'none') {
    out('The nodes are Ready once you have applied a network add-on for 10.244.0.0/16.');
  }
  if (record.published.length > 0 || record.cni === 'none') {
    out('');
  }
  out('Next:');
  out(`  ${objectCommand(context, layout, kubeconfig, typedCommand(context), 'get pods -n kube-system')}`);
  out(`  ${kubectlCommand(kubeconfig)}`);
  out(`  ${typed(cluster, 'node shell control-plane-1')}`);
  out(`\nWhat to try there: ${shippedPath(context, 'docs/operate/kubeadm.md')}`);
}

function showBareMachines(cluster: MachineCluster): void {
  const { out } = cluster.context.terminal;
  const rows = cluster.machines.map(({ name, address }) => [name, address]);
  out(`${table(['MACHINE', 'ADDRESS'], rows)}\n`);
  out('Next:');
  out(`  ${typed(cluster, 'node shell control-plane-1')}`);
  out(`  kubeadm init --config ${KUBEADM_CONFIG}${cluster.controlPlanes.length > 1 ? ' --upload-certs' : ''}`);
  out(`\nIt prints the "kubeadm join" for the others. Afterwards "${typed(cluster, 'up')}" fetches the kubeconfig.`);
}
