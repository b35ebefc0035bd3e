import type { Clock, Logger } from '@wherry/daemon';
import type { Message, MessageOf, NodeId } from '../raft/types.ts';
import type { ClusterState } from '../replica/cluster-state.ts';
import { type Address, addressOf, isValidUrl, removedText } from '../replica/identity.ts';
import type { PeerEvents, Peers } from '../replica/peers.ts';
import type { ByteStream } from '../transport/byte-stream.ts';
import type { Listener } from '../transport/listen.ts';
import { writeClusterDescription } from './joining.ts';
import { CLUSTER_MISMATCH, type Hello, type Rejection } from './peer-frames.ts';
import { PeerInbox } from './peer-inbox.ts';
import { PeerLink, type PeerLinkParts } from './peer-link.ts';

/** Time that a member's existing connection has to answer a ping before another process may claim its ID. */
const DUPLICATE_CHECK_MS = 500;
/**
 * Connections to a removed member stay open this long, because it may be waiting for the response to its own removal.
 */
const REMOVED_MS = 500;

/** Opens and accepts the connections between members. It authenticates both ends. */
export interface PeerNetwork {
  connect(address: Address): ByteStream;
  /** @param accept gets each connection, and its remote address for messages */
  listen(address: Address, accept: (stream: ByteStream, remote: string) => void): Promise<Listener>;
}

export interface PeerHubOptions extends Pick<PeerLinkParts, 'dialTimeoutMs'> {
  readonly clusterId: number;
  readonly self: NodeId;
  /** Random per process start. */
  readonly incarnation: number;
  /** The peer URLs that this member advertises. */
  readonly ownPeerUrls: readonly string[];
  /** Peer URLs from --initial-cluster, by member name. They may be newer or older than the replicated ones. */
  readonly flagUrls: ReadonlyMap<string, string>;
  /** As in etcd, peers do not learn that this member's log is empty, so only a leader's heartbeat can show the loss. */
  readonly hidesEmptyLog?: boolean | undefined;
  /** As in etcd, a peer that has moved works, but fails its probes until `member update`. */
  readonly probesListedUrls?: boolean | undefined;
  readonly listen: Address;
  readonly network: PeerNetwork;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * The peer transport: one outgoing link per member for sending, plus the connections that peers open. A peer's URLs are
 * tried in this order: those it advertised when it connected, those in the flags, the replicated ones. The handshake
 * verifies the member ID. Upstream's counterpart: etcd, server/etcdserver/api/rafthttp/transport.go.
 */
export class PeerHub implements Peers {
  readonly #options: PeerHubOptions;
  readonly #links = new Map<NodeId, PeerLink>();
  readonly #inboxes = new Set<PeerInbox>();
  /** URLs that peers have advertised since this process started. */
  readonly #advertised = new Map<NodeId, readonly string[]>();
  #cluster: ClusterState | undefined;
  #listener: Listener | undefined;
  #events: PeerEvents | undefined;
  #handler: ((payload: Buffer) => Promise<Buffer>) | undefined;

  /** Starts listening. No message is delivered or sent before `start`. */
  static async open(options: PeerHubOptions): Promise<PeerHub> {
    const hub = new PeerHub(options);
    hub.#listener = await options.network.listen(options.listen, (stream, remote) => hub.#accept(stream, remote));
    return hub;
  }

  private constructor(options: PeerHubOptions) {
    this.#options = options;
  }

  get links(): ReadonlyMap<NodeId, PeerLink> {
    return this.#links;
  }

  start(events: PeerEvents): void {
    this.#events = events;
    this.#relink();
  }

  setMembers(cluster: ClusterState): void {
    this.#cluster = cluster;
    this.#relink();
  }

  send(message: Message): boolean {
    return this.#links.get(message.to)?.send(message) === true;
  }

  async sendSnapshot(message: MessageOf<'installSnapshot'>, chunks: AsyncIterable<Buffer>): Promise<boolean> {
    return (await this.#links.get(message.to)?.sendSnapshot(message, chunks)) ?? false;
  }

  /** Sends a request to a member. Resolves to undefined if it is unreachable or does not respond. */
  request(member: NodeId, payload: Buffer): Promise<Buffer | undefined> {
    return this.#links.get(member)?.request(payload) ?? Promise.resolve(undefined);
  }

  /** Sets the handler of peers' requests. Requests that arrive earlier get no response. */
  onRequest(handler: (payload: Buffer) => Promise<Buffer>): void {
    this.#handler = handler;
  }

  async close(): Promise<void> {
    for (const link of this.#links.values()) {
      link.close();
    }
    await this.#listener?.close();
  }

  /** Opens a link to each member, and to each connected peer whose addition may not be applied here yet. */
  #relink(): void {
    const cluster = this.#cluster;
    if (cluster === undefined || this.#events === undefined) {
      return;
    }
    const wanted = new Set([...cluster.members.map(({ id }) => id), ...this.#advertised.keys()]);
    wanted.delete(this.#options.self);
    for (const id of wanted) {
      if (!cluster.isRemoved(id) && !this.#links.has(id)) {
        this.#link(id, this.#events);
      }
    }
    if ([...this.#links.keys()].some((id) => cluster.isRemoved(id))) {
      this.#options.clock.setTimer(REMOVED_MS, () => this.#disconnectRemoved());
    }
  }

  /** Closes connections to removed members. When they reconnect, the handshake tells them of their removal. */
  #disconnectRemoved(): void {
    const isRemoved = (id: NodeId | undefined) => id !== undefined && this.#cluster?.isRemoved(id) === true;
    for (const [id, link] of this.#links) {
      if (!isRemoved(id)) {
        continue;
      }
      this.#links.delete(id);
      this.#advertised.delete(id);
      link.close();
    }
    for (const inbox of this.#inboxes) {
      if (isRemoved(inbox.hello?.from)) {
        inbox.close();
      }
    }
  }

  #link(id: NodeId, events: PeerEvents): void {
    const { clock, logger, dialTimeoutMs } = this.#options;
    const link = new PeerLink({
      dialTimeoutMs,
      hello: () => this.#hello(id),
      addresses: () => this.#addressesOf(id),
      listed: () => {
        const urls = this.#options.probesListedUrls ? this.#cluster?.member(id)?.peerUrls : undefined;
        return (urls ?? []).map((url) => addressOf(url));
      },
      open: (address) => this.#options.network.connect(address),
      refuse: (isEmpty) => (isEmpty ? this.#lostData(id) : undefined),
      clock,
      logger: logger.child({ peer: id.toString(16), 'remote-peer-id': id.toString(16) }),
      onChange: (up) => events.connection(id, up),
      onRejected: ({ kind, reason }) => {
        if (kind !== 'wrongPeer') {
          events.rejected(reason);
        }
      },
    });
    this.#links.set(id, link);
    link.start();
  }

  get #showsEmptyLog(): boolean {
    return !this.#options.hidesEmptyLog && this.#events?.isEmpty() === true;
  }

  #hello(to: NodeId): Hello {
    const { clusterId, self, incarnation, ownPeerUrls } = this.#options;
    return { clusterId, from: self, to, incarnation, isEmpty: this.#showsEmptyLog, peerUrls: ownPeerUrls };
  }

  #addressesOf(id: NodeId): readonly Address[] {
    const member = this.#cluster?.member(id);
    const flag = this.#options.flagUrls.get(member?.name ?? '');
    const flags = flag === undefined ? [] : [flag];
    const urls = [...(this.#advertised.get(id) ?? []), ...flags, ...(member?.peerUrls ?? [])];
    return [...new Set(urls)].map((url) => addressOf(url));
  }

  /**
   * A member that has run before and returns with an empty log has forgotten its votes, so it must not rejoin under its
   * ID.
   */
  #lostData(id: NodeId): Rejection | undefined {
    const member = this.#cluster?.member(id);
    if (member === undefined || member.clientUrls.length === 0) {
      return undefined;
    }
    const subject = `Member ${id.toString(16)} ("${member.name}")`;
    const reason = `${subject} has already been bootstrapped, but its data directory is empty: give it its data back, or remove it from the cluster and add it again`;
    return { kind: 'lostData', reason };
  }

  #accept(socket: ByteStream, remote: string): void {
    const inbox: PeerInbox = new PeerInbox(socket, {
      check: (hello) => this.#check(hello, inbox),
      isEmpty: () => this.#showsEmptyLog,
      describe: (writer) => {
        if (this.#cluster !== undefined) {
          writeClusterDescription(writer, this.#options.clusterId, this.#cluster);
        }
      },
      events: () => this.#events,
      handleRequest: (payload) => this.#handler?.(payload) ?? new Promise(() => undefined),
      remote,
      clock: this.#options.clock,
      logger: this.#options.logger,
    });
    this.#inboxes.add(inbox);
    socket.on('close', () => {
      this.#inboxes.delete(inbox);
    });
    inbox.start();
  }

  /** Why the connection is rejected; undefined if it is accepted. */
  async #check(hello: Hello, inbox: PeerInbox): Promise<Rejection | undefined> {
    const { clusterId, self } = this.#options;
    const wrongPeer = (reason: string): Rejection => ({ kind: 'wrongPeer', reason });
    const hex = (id: number) => id.toString(16);
    if (hello.clusterId !== clusterId) {
      return wrongPeer(`${CLUSTER_MISMATCH}: ${hex(hello.clusterId)} is not ${hex(clusterId)}`);
    }
    if (hello.to !== self) {
      return wrongPeer(`member ${hex(hello.to)} was looked for, this is ${hex(self)}`);
    }
    if (this.#cluster?.isRemoved(hello.from) === true) {
      return { kind: 'removed', reason: removedText(hello.from) };
    }
    if (hello.from === self && hello.incarnation !== this.#options.incarnation) {
      return duplicateMember(hello.from, 'this process');
    }
    const lost = hello.isEmpty ? this.#lostData(hello.from) : undefined;
    if (lost !== undefined) {
      return lost;
    }
    for (const other of this.#inboxes) {
      if (other === inbox || other.hello?.from !== hello.from || other.hello.incarnation === hello.incarnation) {
        continue;
      }
      if (await other.isAlive(DUPLICATE_CHECK_MS)) {
        return duplicateMember(hello.from, `the process connected from ${other.remote}`);
      }
      other.close();
    }
    this.#recordUrls(hello.from, hello.peerUrls);
    return undefined;
  }

  #recordUrls(id: NodeId, urls: readonly string[]): void {
    const usable = urls.filter(isValidUrl);
    if (usable.length === 0 || this.#advertised.get(id)?.join() === usable.join()) {
      return;
    }
    this.#advertised.set(id, usable);
    this.#relink();
    this.#links.get(id)?.addressesChanged();
  }
}

function duplicateMember(id: NodeId, subject: string): Rejection {
  const reason = `Member ${id.toString(16)} is ${subject} already: two processes cannot be one member, and a copied data directory makes no second one`;
  return { kind: 'duplicate', reason };
}
