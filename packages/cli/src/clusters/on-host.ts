import { existsSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { hasAnyRecord, namesIn } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { Provider, Target } from './provider.ts';

const images = () => import('../operations/image.ts');

/** A cluster whose daemons are processes of this host. It also stands for a joined node, and for no cluster at all. */
export const onHost = ({ context, name, layout }: Target): Provider => ({
  kind: 'processes',
  async up(flags) {
    if ([flags.controlPlanes, flags.bare, flags.addons, flags.upgradable].some((flag) => flag !== undefined)) {
      throw new Failure('--control-planes, --bare, --addons and --upgradable need --kubeadm');
    }
    await (await import('./up.ts')).runUp(context, name, flags);
  },
  async down(remove) {
    if (remove && !hasAnyRecord(layout)) {
      await (await import('../machines/down.ts')).removeLostMachines(context, layout);
    }
    await (await import('./down.ts')).runDown(context, name, remove);
  },
  doctor: async (output) => (await import('../operations/doctor.ts')).doctor(context, layout, output),
  shell() {
    throw new Failure(
      `There is no cluster "${layout.name}" whose nodes are machines: "wherry up --kubeadm" starts one, under a --name that is not in use`,
    );
  },
  loadImage: async (source) => (await images()).loadImage(context, name, source),
  importFolder: async (...args) => (await images()).importFolder(context, name, ...args),
  async copyLogs(folder) {
    if (existsSync(layout.logs)) {
      await cp(layout.logs, folder, { recursive: true });
    }
  },
  requireOwnDaemons: async () => undefined,
  makeSamples: async () => (await images()).makeSamples(context, name),
  enter: async () => undefined,
  async cluster() {
    // A cluster's daemons can be stopped, and its faults ended, even if its configuration is damaged.
    if (namesIn(layout.run).length === 0) {
      (await import('../specs/joined-node.ts')).requireKnown(layout);
    }
    return (await import('../processes/process-cluster.ts')).processCluster(context, layout);
  },
});
