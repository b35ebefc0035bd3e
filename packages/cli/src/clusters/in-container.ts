import { Exit, Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type { Forwarded } from '../container/forward.ts';
import { type ContainerRecord, hostPorts } from '../container/record.ts';
import { rejectCopy } from '../daemons/origin.ts';
import { keysFileOf } from '../state/layout.ts';
import type { Cluster, Target } from './cluster.ts';
import { onHost } from './on-host.ts';

/** A cluster inside a container. Most operations type the user's command line again in there. */
export function inContainer(target: Target, record: ContainerRecord): Cluster {
  const { context, layout } = target;
  // These operations need only the API, or handle the container themselves.
  const host = onHost(target);
  async function inside(command: Partial<Forwarded> = {}): Promise<void> {
    rejectCopy(layout);
    const { forward } = await import('../container/forward.ts');
    const code = await forward(context, layout, record, { words: context.words, ...command });
    if (code !== 0) throw new Exit(code);
  }
  return {
    up: host.up,
    down: host.down,
    status: host.status,
    doctor: host.doctor,
    async console({ name, port = 0, open }) {
      // The link is all that the command prints to stdout.
      const onOutput = async (bytes: Buffer) => {
        await context.terminal.write(bytes);
        const [link] = /^http:\/\/127\.0\.0\.1:\d+\/\w+\/$/m.exec(String(bytes)) ?? [];
        if (link !== undefined && open) await (await import('../console/run-console.ts')).showLink(context, link);
      };
      await inside({ words: ['console', '--name', name], pagePort: port, changes: 'runs', onOutput });
    },
    why: () => inside(),
    applyAddons: host.applyAddons,
    join: host.join,
    reset: host.reset,
    store: () => ({
      request: () => inside(),
      printEnvironment() {
        throw new Failure(
          `The store of a cluster inside a container is not published: use ${hintFor(layout, 'store')}, not etcdctl`,
        );
      },
      save(file, given) {
        // The keys must leave the container too: its volume goes with `down --delete`.
        const keysFile = given ?? keysFileOf(file);
        const words = given ? context.words : [...context.words, `--keys-file=${keysFile}`];
        return inside({ words, writes: file, keysFile });
      },
      restore: (file, { keysFile = keysFileOf(file) }) => inside({ reads: file, keysFile, worksWhenDown: true }),
      recover: () => inside({ worksWhenDown: true }),
    }),

    listDaemons: () => inside(),
    showLog: () => inside({ worksWhenDown: true }),
    killDaemon: () => inside(),
    pauseDaemon: () => inside(),
    resumeDaemon: () => inside(),
    startDaemon: () => inside(),

    killNode: () => inside(),
    startNode: () => inside(),
    shell: host.shell,

    makeSamples: () => inside(),
    loadImage: host.loadImage,
    importFolder: host.importFolder,

    addFault: () => inside(),
    listFaults: () => inside(),
    clearFaults: () => inside(),
    runLab: host.runLab,
    watchLab: ({ browser, port = 0 }) => inside(browser ? { pagePort: port } : {}),

    initPki: () => inside(),
    nodePki: () => inside(),
    storePki: () => inside(),
    writeKubeconfig: (_, { file }) => inside({ writes: file, worksWhenDown: true }),
    showExpiration: () => inside({ worksWhenDown: true }),
    renewCertificates: () => inside({ changes: 'kubeconfig', worksWhenDown: true }),
    rotateAuthorities: () => inside({ changes: 'kubeconfig' }),
    showEncryption: () => inside(),
    rotateEncryptionKeys: () => inside(),

    restartExited: () => inside(),
    keepFaults: () => inside(),
    supervise: host.supervise,
    upInside: host.upInside,
    async tunnel() {
      const { ClusterContainer } = await import('../container/cluster-container.ts');
      const { runTunnel } = await import('../container/forward.ts');
      await runTunnel(context, new ClusterContainer(context, layout, record), hostPorts(record));
    },
  };
}
