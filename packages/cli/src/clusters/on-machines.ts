import { Exit, Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type { Command } from 'commander';
import type { Cluster, Target } from './cluster.ts';
import { onHost } from './on-host.ts';

const ETCDCTL =
  'etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key';
const MANIFESTS = '/etc/kubernetes/manifests';

const nodes = () => import('../machines/nodes.ts');
const images = () => import('../machines/images.ts');

const commandPath = (command: Command): string =>
  command.parent?.parent ? `${commandPath(command.parent)} ${command.name()}` : command.name();

/** A cluster of kubeadm's machines. The command is only named in the advice. */
export function onMachines(target: Target, command: Command): Cluster {
  const { context, name, layout } = target;
  const host = onHost(target);
  const machines = async () => new (await import('../machines/machine-cluster.ts')).MachineCluster(context, layout);
  async function withEngine() {
    const cluster = await machines();
    await (await import('../machines/engine.ts')).requireEngine(context, cluster.record.engine);
    return cluster;
  }
  const faultSite = async (open = machines) => (await import('../machines/faults.ts')).machineSite(await open());
  const instead = (advice: string) => async (): Promise<never> => {
    const shell = (await machines()).quote('node shell control-plane-1');
    throw new Failure(`"${commandPath(command)}" is not for a cluster of kubeadm. In ${shell}, ${advice}`);
  };
  const useCertsPhase = instead('use "kubeadm init phase certs" and the files in /etc/kubernetes/pki');
  const useEncryptionConfig = instead(`give --encryption-provider-config to ${MANIFESTS}/kube-apiserver.yaml`);
  const useUsualTools = instead('use kubectl, kubeadm and systemctl');
  return {
    up: async (flags) => (await import('../machines/up.ts')).runMachinesUp(context, layout, flags),
    down: async (remove) => (await import('../machines/down.ts')).runMachinesDown(context, layout, name, remove),
    status: async ({ output }) => (await import('../machines/status.ts')).showMachineStatus(await withEngine(), output),
    async doctor({ output }) {
      const checks = await (await import('../machines/doctor.ts')).checkMachines(await machines());
      (await import('../operations/doctor.ts')).showChecks(context, checks, output);
    },
    console: async (flags) => (await import('../machines/console.ts')).runMachineConsole(await withEngine(), flags),
    why: host.why,
    applyAddons: instead(
      'run "kubeadm init phase addon all --config /etc/kubernetes/kubeadm.yaml", and "kubectl apply -f /etc/kubernetes/addons"',
    ),
    join: instead('run "kubeadm token create --print-join-command"'),
    reset: instead('run "kubeadm reset"'),
    store: () => ({
      request: (etcdctl) => instead(`run "${ETCDCTL} ${etcdctl}"`)(),
      printEnvironment: instead(`run "${ETCDCTL} COMMAND"`),
      save: instead(`run "${ETCDCTL} snapshot save"`),
      restore: instead(
        `run "etcdutl snapshot restore FILE --data-dir FOLDER", and name that folder in ${MANIFESTS}/etcd.yaml`,
      ),
      recover: instead(`start the remaining member once with --force-new-cluster in ${MANIFESTS}/etcd.yaml`),
    }),

    listDaemons: instead('run "ps ax" or "kubectl get pods -n kube-system"'),
    showLog: instead('read "journalctl -u kubelet", "kubectl logs -n kube-system POD" or the files in /var/log/pods'),
    killDaemon: instead(`run "systemctl stop kubelet", or move a manifest out of ${MANIFESTS}`),
    pauseDaemon: instead('run "pkill -STOP" with the name of the program, such as kube-scheduler'),
    resumeDaemon: instead('run "pkill -CONT" with the name of the program, such as kube-scheduler'),
    startDaemon: instead(`run "systemctl start kubelet", or put the manifest back into ${MANIFESTS}`),

    killNode: async (node) => (await nodes()).killMachine(await withEngine(), node),
    startNode: async (node) => (await nodes()).startMachine(await withEngine(), node),
    async shell(node, words) {
      throw new Exit(await (await import('../machines/shell.ts')).runShell(context, layout, node, words));
    },

    makeSamples: async () => (await images()).makeSamples(await machines()),
    loadImage: async (source) => (await images()).loadImage(await machines(), source),
    importFolder: async (...args) => (await images()).importFolder(await machines(), ...args),

    addFault: async (kind, targets, flags) =>
      host.addFault(kind, targets, { ...flags, site: await faultSite(withEngine) }),
    listFaults: async (flags) => host.listFaults({ ...flags, site: await faultSite() }),
    clearFaults: async (id, all, flags) => host.clearFaults(id, all, { ...flags, site: await faultSite() }),
    runLab: instead(`break it by hand, or use ${hintFor(layout, 'fault add')} from outside`),
    watchLab: instead('run "kubectl get events -A --watch" or "journalctl -f"'),

    initPki: useCertsPhase,
    nodePki: useCertsPhase,
    storePki: useCertsPhase,
    writeKubeconfig: instead('run "kubeadm kubeconfig user --client-name NAME"'),
    showExpiration: instead('run "kubeadm certs check-expiration"'),
    renewCertificates: instead('run "kubeadm certs renew all"'),
    rotateAuthorities: useCertsPhase,
    showEncryption: useEncryptionConfig,
    rotateEncryptionKeys: useEncryptionConfig,

    restartExited: useUsualTools,
    keepFaults: async (flags) => host.keepFaults({ ...flags, site: await faultSite() }),
    supervise: useUsualTools,
    upInside: useUsualTools,
    tunnel: useUsualTools,
  };
}
