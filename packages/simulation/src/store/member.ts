import { parseFlags } from '@wherry/daemon';
import {
  type Address,
  flags,
  type RunningMember,
  runMember,
  SimulatedDisk,
  type StorePlatform,
} from '@wherry/store/member';
import type { SimulatedHost } from '../process/process.ts';
import type { World } from '../process/world.ts';
import type { ClientPort } from './channel.ts';
import { openStream, type StreamServer } from './stream.ts';

/** The machine of a store member: its disk, which outlasts the processes, and the process that runs there. */
export class SimulatedMember {
  disk: SimulatedDisk;
  /** Draws the duration of a durable write. */
  diskMs: () => number;
  /** Called when a process has recovered and serves. */
  onStart: (running: RunningMember) => void = () => undefined;
  readonly #world: World;
  #host: SimulatedHost | undefined;
  #running: RunningMember | undefined;

  constructor(world: World) {
    this.#world = world;
    this.diskMs = () => 0.5 + world.random.next();
    this.disk = this.#newDisk();
  }

  /** Undefined while the process is gone or starting. A paused one counts. */
  get running(): RunningMember | undefined {
    return this.#host?.life.isDead === false ? this.#running : undefined;
  }

  /** The counterpart of the store's `main.ts`. */
  async run(args: readonly string[], host: SimulatedHost): Promise<void> {
    this.#host = host;
    this.#running = undefined;
    this.disk.kill();
    const running = await runMember(parseFlags(flags, args), host, this.#platform(host));
    host.health = running.health;
    if (host.life.isDead) return;
    this.#running = running;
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
      return { ...address, close: async () => stop() };
    };
    const delay = () => new Promise<void>((resolve) => timeline.after(this.diskMs(), () => host.life.happen(resolve)));
    return {
      onFatal: (error) => host.crash(error, 'cannot go on'),
      openData: async () => ({ disk: this.disk.mount({ delay }), mayBlock: false, close: async () => undefined }),
      peers: {
        connect: (address) => openStream(network, host, `${address.host}:${address.port}`),
        listen: (address, accept) => listen(address, { accept }),
      },
      listenForClients: (address, { serveFrames, grpc }) =>
        listen(address, { accept: serveFrames, methods: grpc.methods }),
    };
  }

  #newDisk(): SimulatedDisk {
    return new SimulatedDisk({ random: () => this.#world.random.next() });
  }
}
