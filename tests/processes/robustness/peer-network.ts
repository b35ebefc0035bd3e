import { once } from 'node:events';
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { setPriority } from 'node:os';
import { hasCode } from '../../harness/error-code.ts';

interface Parcel {
  /** undefined: the connection was closed. */
  readonly bytes: Buffer | undefined;
  readonly dueMs: number;
}

/**
 * A TCP proxy in front of each member's peer port, which delays or blocks traffic in one or both directions. As on a
 * real network, a connection loses no bytes, and a partition is not signalled to either side.
 */
export class PeerNetwork {
  readonly #servers: Server[] = [];
  readonly #lanes = new Set<Lane>();
  readonly #cut = new Set<string>();
  readonly #pidOf: (member: number) => number;
  #delayMs = 0;

  /** @param pidOf identifies the connecting member, since all have the same address */
  constructor(pidOf: (member: number) => number) {
    this.#pidOf = pidOf;
    try {
      // Members raise their priority, and the proxy must keep up with them.
      setPriority(-10);
    } catch (error) {
      if (!hasCode(error, 'EACCES') && !hasCode(error, 'ERR_SYSTEM_ERROR')) {
        throw error;
      }
    }
  }

  /** Forwards port `outer` to member `to`, which listens on `inner`. */
  async serve(to: number, outer: number, inner: number, members: number): Promise<void> {
    const server = createServer((near) => {
      const from = this.#whoHas(near.remotePort ?? 0, members);
      const far = connect(inner, '127.0.0.1');
      this.#carry(near, far, `${from}>${to}`);
      this.#carry(far, near, `${to}>${from}`);
    });
    this.#servers.push(server);
    server.listen(outer, '127.0.0.1');
    await once(server, 'listening');
  }

  /** Blocks traffic from `from` to `to`, in that direction only. */
  cut(from: number, to: number): void {
    this.#cut.add(`${from}>${to}`);
  }

  /** Separates a member from all others. */
  isolate(member: number, members: number): void {
    for (let other = 0; other < members; other++) {
      this.cut(member, other);
      this.cut(other, member);
    }
  }

  delay(delayMs: number): void {
    this.#delayMs = delayMs;
  }

  heal(): void {
    this.#cut.clear();
    this.#delayMs = 0;
    for (const lane of this.#lanes) {
      lane.deliver();
    }
  }

  /** Breaks all connections and drops the data in flight. */
  breakConnections(): void {
    for (const lane of this.#lanes) {
      lane.close();
    }
  }

  async close(): Promise<void> {
    this.breakConnections();
    await Promise.all(this.#servers.map((server) => new Promise((resolve) => server.close(resolve))));
  }

  #carry(from: Socket, to: Socket, direction: string): void {
    const lane = new Lane(from, to, {
      isOpen: () => !this.#cut.has(direction),
      delayMs: () => this.#delayMs,
      onClose: () => this.#lanes.delete(lane),
    });
    this.#lanes.add(lane);
  }

  /** The member whose process holds the socket of that port, or -1 if it has closed it already. */
  #whoHas(port: number, members: number): number {
    const local = `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`;
    const row = readFileSync('/proc/net/tcp', 'utf8')
      .split('\n')
      .map((line) => line.trim().split(/\s+/))
      .find((columns) => columns[1] === local);
    const socket = `socket:[${row?.[9]}]`;
    return Array.from({ length: members }, (_, member) => member).findIndex((member) => {
      const folder = `/proc/${this.#pidOf(member)}/fd`;
      try {
        return readdirSync(folder).some((name) => linkOf(`${folder}/${name}`) === socket);
      } catch (error) {
        // It ended meanwhile.
        if (hasCode(error, 'ENOENT') || hasCode(error, 'ESRCH')) {
          return false;
        }
        throw error;
      }
    });
  }
}

function linkOf(path: string): string {
  try {
    return readlinkSync(path);
  } catch (error) {
    // Closed since the folder was read.
    if (hasCode(error, 'ENOENT')) {
      return '';
    }
    throw error;
  }
}

interface Rules {
  readonly isOpen: () => boolean;
  readonly delayMs: () => number;
  readonly onClose: () => void;
}

/** One direction of a connection. Buffers data until it is due. */
class Lane {
  readonly #from: Socket;
  readonly #to: Socket;
  readonly #rules: Rules;
  readonly #parcels: Parcel[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(from: Socket, to: Socket, rules: Rules) {
    this.#from = from;
    this.#to = to;
    this.#rules = rules;
    from.on('data', (bytes: Buffer) => this.#take(bytes));
    // The other side sees the connection close, whatever the error.
    from.on('error', () => undefined);
    from.on('close', () => this.#take(undefined));
  }

  deliver(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    while (this.#rules.isOpen()) {
      const [parcel] = this.#parcels;
      if (parcel === undefined) {
        this.#from.resume();
        return;
      }
      const leftMs = parcel.dueMs - performance.now();
      if (leftMs > 0) {
        this.#timer = setTimeout(() => this.deliver(), leftMs);
        return;
      }
      this.#parcels.shift();
      if (parcel.bytes === undefined) {
        this.close();
      } else {
        this.#to.write(parcel.bytes);
      }
    }
    // Backpressure: the sender's buffers fill, as in a real partition.
    this.#from.pause();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#from.destroy();
    this.#to.destroy();
    this.#rules.onClose();
  }

  #take(bytes: Buffer | undefined): void {
    this.#parcels.push({ bytes, dueMs: performance.now() + this.#rules.delayMs() });
    if (this.#timer === undefined) {
      this.deliver();
    }
  }
}
