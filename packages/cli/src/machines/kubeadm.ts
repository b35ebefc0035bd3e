// Runs kubeadm on the machines.

import { Readable } from 'node:stream';
import { loadKubeconfig } from '@wherry/client';
import { waitLimitMs } from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { renderMergeableKubeconfig } from '@wherry/pki';
import { auditPolicy } from '@wherry/presets';
import { HAS_KUBEADM_FILES } from '../kubeadm/observe.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { updateKubeconfig } from '../state/kubeconfig-file.ts';
import { initFile, joinFile } from './installer/kubeadm-files.ts';
import { ADMIN_KUBECONFIG, KUBEADM_CONFIG } from './installer/paths.ts';
import type { Machine } from './machine.ts';
import type { MachineCluster } from './machine-cluster.ts';
import { AUDIT_POLICY, proxyPatch, tunedFile } from './tuning.ts';
import { waitForApiOn } from './wait.ts';

/**
 * Runs `kubeadm init` or `kubeadm join` on each machine that has none of kubeadm's files. It never resets or repairs one.
 * @returns whether there was such a machine
 */
export async function installCluster(cluster: MachineCluster, progress: Progress): Promise<boolean> {
  const areBare = await Promise.all(cluster.machines.map(isBare));
  const bare = new Set(cluster.machines.filter((_, index) => areBare[index]));
  if (bare.size === 0) {
    return false;
  }

  const first = cluster.controlPlanes.find((machine) => !bare.has(machine)) ?? cluster.machine('control-plane-1');
  if (bare.has(first)) {
    await initialize(cluster, first, progress);
  } else {
    await waitForApiOn(cluster, first, progress);
  }
  bare.delete(first);
  if (bare.size === 0) {
    return true;
  }

  const printed = await first.run(['kubeadm', 'token', 'create', '--ttl=1h', '--print-join-command']);
  const limitMs = waitLimitMs(cluster.context, 0);
  const controlPlanes = cluster.controlPlanes.filter((machine) => bare.has(machine));
  if (controlPlanes.length > 0) {
    const upload = ['kubeadm', 'init', 'phase', 'upload-certs', '--upload-certs', '--config', KUBEADM_CONFIG];
    const key = (await first.run(upload)).trim().split('\n').at(-1) ?? '';
    // One at a time, since etcd allows one learner.
    for (const machine of controlPlanes) {
      await kubeadm(cluster, machine, 'join', joinFile(printed, limitMs, key), progress);
    }
  }

  const joinWorker = async (machine: Machine): Promise<void> => {
    await kubeadm(cluster, machine, 'join', joinFile(printed, limitMs), progress);
    await giveKubeconfig(first, machine);
  };
  await Promise.all(cluster.workers.filter((machine) => bare.has(machine)).map(joinWorker));
  if (runsPodsOnControlPlanes(cluster)) {
    await Promise.all(controlPlanes.map(allowPods));
  }
  return true;
}

const WRITE_KUBECONFIG = `umask 077; cd .kube; cat >config.new
if cmp -s config.new config; then rm config.new; else mv --backup=numbered config.new config; fi`;

/** Copies the administrator's kubeconfig to a worker, so that kubectl works in the worker's shell too. */
export async function giveKubeconfig(controlPlane: Machine, worker: Machine): Promise<void> {
  const admin = Buffer.from(await controlPlane.run(['cat', ADMIN_KUBECONFIG]));
  await worker.shell(WRITE_KUBECONFIG, [], { input: Readable.from([admin]) });
}

async function initialize(cluster: MachineCluster, machine: Machine, progress: Progress): Promise<void> {
  const configuration = initFile(await machine.run(['cat', KUBEADM_CONFIG]), waitLimitMs(cluster.context, 0));
  await kubeadm(cluster, machine, 'init', configuration, progress);
  if (runsPodsOnControlPlanes(cluster)) {
    await allowPods(machine);
  }
  const { tuning } = cluster.record;
  if (tuning !== undefined) {
    const patch = ['--type=json', `--patch=${proxyPatch(tuning)}`];
    await machine.run(['kubectl', 'patch', 'daemonset/kube-proxy', '--namespace=kube-system', ...patch]);
  }
}

/** An experiment without nodes expects that its pods do not run. */
const runsPodsOnControlPlanes = ({ workers, record }: MachineCluster): boolean =>
  workers.length === 0 && record.tuning === undefined;

const allowPods = (machine: Machine): Promise<string> =>
  machine.run(['kubectl', 'taint', 'node', machine.name, 'node-role.kubernetes.io/control-plane-']);

/** This file is kept in memory, since it may hold a token. */
const RUN_CONFIG = '/run/kubeadm-by-wherry.yaml';

async function kubeadm(
  { record: { tuning } }: MachineCluster,
  machine: Machine,
  verb: 'init' | 'join',
  configuration: string,
  progress: Progress,
): Promise<void> {
  const write = (file: string, text: string) =>
    machine.shell('umask 077; cat >"$1"', [file], { input: Readable.from([Buffer.from(text)]) });
  await write(RUN_CONFIG, tuning === undefined ? configuration : tunedFile(configuration, tuning));
  if (tuning !== undefined) {
    await write(AUDIT_POLICY, auditPolicy);
  }
  const title = `kubeadm ${verb} on ${machine.name}`;
  // Only the name of the phase is shown, since its text may have a token.
  const onOutput = (text: string): void => {
    const phase = text.match(/^\[[a-z-]+\]/gm)?.at(-1);
    if (phase !== undefined) {
      progress.detail(`${title}: ${phase}`);
    }
  };
  await progress.step(
    title,
    () => machine.run(['kubeadm', verb, '--config', RUN_CONFIG], { onOutput }),
    () => title,
  );
  await machine.run(['rm', RUN_CONFIG]);
}

async function isBare(machine: Machine): Promise<boolean> {
  return (await machine.shell(`${HAS_KUBEADM_FILES} || echo bare`)) !== '';
}

/**
 * Writes the host's kubeconfig, from admin.conf of the first control plane that has one.
 * @returns false if none has
 */
export async function copyAdminKubeconfig({
  context,
  controlPlanes,
  layout,
  record,
}: MachineCluster): Promise<boolean> {
  for (const machine of controlPlanes) {
    const text = await machine.shell('if [ -e "$1" ]; then cat "$1"; fi', [ADMIN_KUBECONFIG]);
    if (text === '') {
      continue;
    }
    const unusable = (): never => {
      throw new Failure(`${ADMIN_KUBECONFIG} of ${machine.name} does not hold a CA, a certificate and a key`);
    };
    const { ca = unusable(), cert = unusable(), key = unusable() } = loadKubeconfig(text, unusable).connection;
    const kubeconfig = renderMergeableKubeconfig({
      cluster: `wherry-${layout.name}`,
      user: 'kubernetes-admin',
      server: `https://${LOOPBACK}:${record.port}`,
      // A certificate that kubeadm has made without our configuration lacks that address.
      serverName: 'kubernetes',
      authority: ca,
      identity: { cert, key },
    });
    await updateKubeconfig(layout.kubeconfig, kubeconfig, context.terminal.err);
    return true;
  }
  return false;
}
