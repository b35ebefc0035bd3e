import { goSockets, Health, parseFlags } from '@wherry/daemon';
import {
  type Address,
  flags,
  type RunningMember,
  runMember,
  SimulatedDisk,
  type StorePlatform,
} from '@wherry/store/member';
import type { DaemonSpec, SimulatedHost } from '../process/process.ts';
import type { World } from '../process/world.ts';
import type { ClientPort } from './channel.ts';
import type { RaftMessages } from './messages.ts';
import { openStream, type StreamServer } from './stream.ts';

/** The store requires them. Simulated connections have no TLS, so they are not read. */
const TLS_FLAGS = ['', 'peer-'].flatMap((port) => [
  `--${port}cert-file=etcd/server.crt`,
  `--${port}key-file=etcd/server.key`,
  `--${port}trusted-ca-file=etcd/ca.crt`,
]);

/** A member's name is also that of its daemon, and the path of its data directory. */
export interface MemberPlace {
  readonly name: string;
  readonly clientUrl: string;
  readonly peerUrl: string;
}

/** The machine of a store member: its disk, which outlasts the processes, and the process that runs there. */
export class SimulatedMember {
  disk: SimulatedDisk;
  /** The Raft ID that the member had when it last started. */
  id: number | undefined;
  /** Draws the duration of a durable write. */
  diskMs: () => number;
  /** Called when a process has recovered and serves. */
  onStart: (running: RunningMember) => void = () => undefined;
  /** Lets a test replace parts of each process's platform. */
  adjust: (platform: StorePlatform) => StorePlatform = (platform) => platform;
  readonly #world: World;
  readonly #messages: RaftMessages;
  #host: SimulatedHost | undefined;
  #running: RunningMember | undefined;

  constructor(world: World, messages: RaftMessages) {
    this.#messages = messages;
    this.#world = world;
    this.diskMs = () => 0.5 + world.random.next();
    this.disk = this.#newDisk();
  }

  /** Undefined while the process is gone or starting. A paused one counts. */
  get running(): RunningMember | undefined {
    return this.#host?.life.isDead === false ? this.#running : undefined;
  }

  /** @param more the flags that describe the cluster */
  spec({ name, clientUrl, peerUrl }: MemberPlace, more: readonly string[]): DaemonSpec {
    return {
      name,
      kind: 'store',
      addresses: [clientUrl, peerUrl].map((url) => new URL(url).host),
      args: [
        `--name=${name}`,
        `--data-dir=${name}`,
        `--listen-client-urls=${clientUrl}`,
        `--advertise-client-urls=${clientUrl}`,
        `--listen-peer-urls=${peerUrl}`,
        `--initial-advertise-peer-urls=${peerUrl}`,
        ...TLS_FLAGS,
        ...more,
      ],
      run: (args, host) => this.#run(args, host),
    };
  }

  /** The counterpart of the store's `main.ts`. */
  async #run(args: readonly string[], host: SimulatedHost): Promise<void> {
    this.#host = host;
    this.#running = undefined;
    this.disk.kill();
    host.health = new Health();
    host.health.addReady('recovery', () => 'the member does not serve yet');
    const running = await runMember(parseFlags(flags, args), host, this.adjust(this.#platform(host)));
    host.health = running.health;
    if (host.life.isDead) {
      return;
    }
    this.#running = running;
    this.id = running.replica.options.memberId;
    this.onStart(running);
  }

  /** Gives a stopped member an empty disk. */
  loseData(): void {
    this.disk = this.#newDisk();
  }

  #platform(host: SimulatedHost): StorePlatform {
    const { network, timeline } = this.#world;
    const listen = async (address: Address, server: StreamServer | ClientPort) => {
      const stop = network.listen(host, `${address.host}:${address.port}`, server);
      return { ...address, stopAccepting: stop, close: async () => stop() };
    };
    const delay = () => new Promise<void>((resolve) => timeline.after(this.diskMs(), () => host.life.happen(resolve)));
    return {
      onFatal: (error) => host.crash(error, 'cannot go on'),
      openData: async () => ({ disk: this.disk.mount({ delay }), mayBlock: false, close: async () => undefined }),
      peers: {
        connect: (address) => openStream(network, host, `${address.host}:${address.port}`, goSockets.storePeer),
        listen: (address, accept) => listen(address, { accept }),
      },
      wrapPeers: (peers) => this.#messages.wrap(peers, this, host.life),
      listenForClients: (address, { serveFrames, grpc }) =>
        listen(address, { accept: serveFrames, methods: grpc.methods, budget: host.budget }),
    };
  }

  #newDisk(): SimulatedDisk {
    return new SimulatedDisk({ random: () => this.#world.random.next() });
  }
}
