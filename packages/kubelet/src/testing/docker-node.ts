// Kubelets on a real engine or containerd, for tests. This machine's own network namespace is the node.
import { dirname, join } from 'node:path';
import { type Logger, silentLogger, systemClock, systemRandom } from '@wherry/daemon';
import { NODE_TABLE, ROUTE_PROTOCOL } from '@wherry/formats';
import Docker from 'dockerode';
import { expect } from 'vitest';
import { runCommand } from '../host/commands.ts';
import { KernelNetworkPlugin } from '../network/kernel-plugin.ts';
import { ipv4, ipv6 } from '../network/plan/ip-family.ts';
import { connectCri } from '../runtime/cri/connect.ts';
import { connectDocker } from '../runtime/docker/connect.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { unmountBelow } from '../volumes/mount/mounts.ts';
import { podOf, startTestKubelet, type TestKubelet, type TestKubeletOptions, until } from './test-kubelet.ts';

export const busybox = 'wherry-test/busybox:1';

/** Set by the suite's setup under `WHERRY_TEST_RUNTIME=containerd`. */
const suiteSocket = process.env['WHERRY_TEST_CRI_SOCKET'];
export const onDocker = suiteSocket === undefined;

/** Gives containerd an image that a test has made in Docker. */
export async function shareImage(image: string, socket = suiteSocket): Promise<void> {
  if (socket === undefined) {
    return;
  }
  const script = 'ctr="ctr -a $1 -n k8s.io images"; $ctr list -q | grep -qF "$0" || docker save "$0" | $ctr import -';
  await runCommand('sh', ['-c', script, image, socket], { timeoutMs: 120_000 });
}

async function makeBusybox(): Promise<void> {
  const docker = new Docker();
  if ((await docker.listImages({ filters: { reference: [busybox] } })).length > 0) {
    return;
  }
  // Checked before the pipe, which would hide a missing file by producing an empty image.
  const archive = 'set -e; path=$(command -v busybox); tar -C "$(dirname "$path")" -ch busybox';
  const change = '--change \'ENTRYPOINT ["/busybox"]\'';
  await runCommand('sh', ['-c', `${archive} | docker import ${change} - ${busybox}`]);
}

/** dockerode's view of the engine's address: $DOCKER_HOST or the default socket. Its types lack these members. */
interface Modem {
  readonly host?: string;
  readonly port?: string;
  getSocketPath(): Promise<string> | undefined;
}

async function engineEndpoint(): Promise<string> {
  const place = new Docker().modem as unknown as Modem;
  const socket = await place.getSocketPath();
  return socket === undefined ? `tcp://${place.host}:${place.port}` : `unix://${socket}`;
}

export interface DockerNodeOptions {
  readonly podPidsMax?: number;
  /**
   * The memory of all pods together.
   * @default 4 GiB
   */
  readonly memoryBytes?: number;
  readonly logger?: Logger;
  /** A containerd to use in place of the suite's runtime. */
  readonly criSocket?: string;
  readonly logBytesMax?: number;
}

export class DockerNode {
  readonly runtime: Runtime;
  readonly #started: TestKubelet[] = [];

  private constructor(runtime: Runtime) {
    this.runtime = runtime;
  }

  static async start(options: DockerNodeOptions = {}): Promise<DockerNode> {
    await makeBusybox();
    const socket = options.criSocket ?? suiteSocket;
    await shareImage(busybox, socket);
    const common = {
      owner: { cluster: 'kubelet-test', node: `n-${systemRandom.integer(1_000_000)}` },
      nodeContainer: undefined,
      podPidsMax: options.podPidsMax ?? -1,
      podLimits: { cpuShares: 2048, cpuQuotaMicros: 0, memoryBytes: options.memoryBytes ?? 4 * 1024 ** 3 },
      logLimits: { bytesMax: options.logBytesMax ?? 10 << 20, filesMax: 5 },
      clock: systemClock,
      logger: options.logger ?? silentLogger,
    };
    if (socket === undefined) {
      return new DockerNode(await connectDocker({ ...common, endpoint: await engineEndpoint() }));
    }
    const ofCri = {
      endpoint: `unix://${socket}`,
      requestMs: 120_000,
      cgroupDriver: 'cgroupfs',
      podLogsDirectory: join(dirname(socket), 'pod-logs'),
      logCheckMs: 500,
    };
    return new DockerNode(await connectCri({ ...common, ...ofCri }));
  }

  async kubelet(options: Partial<TestKubeletOptions> = {}): Promise<TestKubelet> {
    const test = await startTestKubelet({
      runtime: this.runtime,
      ...options,
      config: { drainMs: 300, ...options.config },
      adapters: {
        networkPlugin: new KernelNetworkPlugin(runCommand),
        ...options.adapters,
      },
    });
    this.#started.push(test);
    return test;
  }

  /** Removes whatever a test left behind. */
  async cleanUp(): Promise<void> {
    for (const test of this.#started) {
      await test.stop();
    }
    for (const pod of await this.runtime.list()) {
      for (const { id } of [...pod.containers, ...pod.sandboxes]) {
        await this.runtime.remove(id);
      }
    }
    for (const { api } of this.#started) {
      for (const { metadata } of api.list('pods')) {
        await this.runtime.releaseImages(metadata.uid ?? '');
      }
    }
    for (const test of this.#started.splice(0)) {
      await unmountBelow(runCommand, test.rootDirectory);
      await test[Symbol.asyncDispose]();
    }
  }

  async log({ api }: Pick<TestKubelet, 'api'>, name: string, last: string, tries = 50): Promise<string> {
    const uid = podOf(api, name)?.metadata?.uid ?? '';
    const container = (await this.runtime.pod({ uid, name, namespace: 'default' })).containers[0];
    const options = { follow: false, timestamps: false, tailLines: undefined, sinceMs: undefined };
    const chunks: string[] = [];
    if (container !== undefined) {
      for await (const chunk of await this.runtime.logs(container.id, options, new AbortController().signal)) {
        chunks.push(String(chunk));
      }
    }
    if (chunks.join('').includes(last) || tries === 0) {
      return chunks.join('');
    }
    await systemClock.sleep(50);
    return this.log({ api }, name, last, tries - 1);
  }

  /** Deletes all pods and checks that nothing of them is left on this machine. */
  async end({ api }: Pick<TestKubelet, 'api'>): Promise<void> {
    for (const pod of api.list('pods')) {
      api.delete('pods', 'default', pod.metadata.name, 1);
    }
    await until('all pods are gone', () => api.list('pods').length === 0, 15_000);
    // A pod's object is deleted as soon as it cannot run any more; its containers follow.
    const left = async () => [
      ...(await this.runtime.list()),
      ...((await runCommand('ip', ['-o', 'link'])).match(/\bwh[0-9a-f]{11}/g) ?? []),
    ];
    for (let tries = 0; tries < 100 && (await left()).length > 0; tries++) {
      await systemClock.sleep(50);
    }
    expect(await left()).toEqual([]);
  }
}

export async function removeNodeRules(): Promise<void> {
  for (const { nft, flag } of [ipv4, ipv6]) {
    await runCommand('nft', ['delete', 'table', nft, NODE_TABLE]).catch(() => undefined);
    await runCommand('ip', [flag, 'route', 'flush', 'proto', String(ROUTE_PROTOCOL)]);
  }
}
