import { Failure } from '@wherry/kubectl/failure';
import { hasAnyRecord } from '../state/folder-contents.ts';
import type { Cluster, Target } from './cluster.ts';

const daemons = () => import('../operations/daemon.ts');
const nodes = () => import('../operations/node.ts');
const images = () => import('../operations/image.ts');
const faults = () => import('../lab/fault-actions.ts');
const renewal = () => import('../pki/renew.ts');
const encryption = () => import('../pki/encryption-keys.ts');

/** A cluster whose daemons are processes of this host. It also stands for a joined node, and for no cluster at all. */
export const onHost = ({ context, name, layout }: Target): Cluster => ({
  async up(flags) {
    if ([flags.controlPlanes, flags.bare, flags.addons, flags.upgradable].some((flag) => flag !== undefined))
      throw new Failure('--control-planes, --bare, --addons and --upgradable need --kubeadm');
    await (await import('../operations/up.ts')).runUp(context, name, flags);
  },
  async down(remove) {
    if (remove && !hasAnyRecord(layout))
      await (await import('../machines/down.ts')).removeLostMachines(context, layout);
    await (await import('../operations/down.ts')).runDown(context, name, remove);
  },
  status: async (flags) => (await import('../operations/status.ts')).showStatus(context, flags),
  doctor: async (flags) => (await import('../operations/doctor.ts')).doctor(context, flags),
  console: async (flags) => (await import('../console/run-console.ts')).runConsole(context, flags),
  why: (here) => here(),
  applyAddons: (here) => here(),
  join: async (endpoint, flags) => (await import('../joining/join.ts')).join(context, endpoint, flags),
  reset: async (force) => (await import('../joining/reset.ts')).reset(context, name, force),
  store: (here) => here,

  listDaemons: async () => (await daemons()).list(context, name),
  showLog: async (daemon, options) =>
    (await import('../operations/daemon-logs.ts')).showLog(context, name, daemon, options),
  killDaemon: async (daemon, loseData) => (await daemons()).kill(context, name, daemon, loseData),
  pauseDaemon: async (daemon) => (await daemons()).pause(context, name, daemon),
  resumeDaemon: async (daemon) => (await daemons()).resume(context, name, daemon),
  startDaemon: async (daemon) => (await daemons()).start(context, name, daemon),

  killNode: async (node) => (await nodes()).killNode(context, name, node),
  startNode: async (node) => (await nodes()).startNodeAndWait(context, name, node),
  shell() {
    throw new Failure(
      `There is no cluster "${layout.name}" whose nodes are machines: "wherry up --kubeadm" starts one, under a --name that is not in use`,
    );
  },

  makeSamples: async () => (await images()).makeSamples(context, name),
  loadImage: async (source) => (await images()).loadImage(context, name, source),
  importFolder: async (...args) => (await images()).importFolder(context, name, ...args),

  addFault: async (kind, targets, flags) => (await faults()).addFault(context, kind, targets, flags),
  listFaults: async (flags) => (await faults()).listFaults(context, flags),
  async clearFaults(id, all, flags) {
    const { chosenFaults, clearFaults } = await faults();
    await clearFaults(context, flags, chosenFaults(id, all));
  },
  runLab: async (experiment, flags) => (await import('../lab/run-lab.ts')).runLab(context, experiment, flags),
  watchLab: async (flags) => (await import('../lab/watch-lab.ts')).watchLab(context, flags),

  initPki: async (flags) => (await import('../pki/init.ts')).initPki(context, flags),
  nodePki: async (node, flags) => (await import('../pki/node.ts')).nodePki(context, node, flags),
  storePki: async (member, flags) => (await import('../pki/store.ts')).storePki(context, member, flags),
  writeKubeconfig: async (...args) => (await import('../pki/kubeconfig.ts')).writeKubeconfig(context, ...args),
  showExpiration: async (flags) => (await renewal()).showExpiration(context, flags),
  renewCertificates: async (names, flags) => (await renewal()).renewCertificates(context, names, flags),
  rotateAuthorities: async (flags) => (await import('../pki/rotate.ts')).rotateAuthorities(context, flags),
  showEncryption: async () => (await encryption()).showEncryption(context, name),
  rotateEncryptionKeys: async () => (await encryption()).rotateEncryptionKeys(context, name),

  async restartExited(daemon, code) {
    const { restartExited } = await import('../lifecycle/restart-exited.ts');
    if (await restartExited(context, name, daemon, code)) await (await faults()).resume(context, name, daemon);
  },
  keepFaults: async (flags) => (await faults()).keep(context, flags),
  supervise: async () => (await import('../supervisor/supervise.ts')).supervise(context, name),
  upInside: async (flags) => (await import('../operations/up.ts')).runUpInside(context, name, flags),
  tunnel: () => Promise.reject(new Failure(`Cluster "${name}" does not run inside a container`)),
});
