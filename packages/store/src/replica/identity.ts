import { hostWithoutBrackets } from '@wherry/formats';
import type { NodeId } from '../raft/types.ts';
import { sha1, sha256 } from '../wal/checksums.ts';
import { ForeignData } from '../wal/recovery.ts';
import { ClusterState, type Member } from './cluster-state.ts';
import type { Bootstrap } from './recovery.ts';

export const INITIAL_CLUSTER_TOKEN = 'etcd-cluster';

/** A member as `--initial-cluster` names it. */
export interface InitialMember {
  readonly name: string;
  readonly peerUrl: string;
}

/** The flags that describe the cluster. */
export interface ClusterFlags {
  readonly name: string;
  readonly dataDir: string;
  readonly initialCluster: readonly InitialMember[];
  /** Undefined if not given; a member with data then accepts any token. */
  readonly initialClusterToken: string | undefined;
  /** --etcd-membership: a start checks the flags and the directory as etcd does, and has none of this store's own guards. */
  readonly startsAsEtcd?: boolean | undefined;
}

/**
 * Reads `name=https://host:port,…`.
 * @throws Error naming what is wrong
 */
export function parseInitialCluster(text: string): InitialMember[] {
  const members = text.split(',').map((part) => {
    const at = part.indexOf('=');
    const name = part.slice(0, Math.max(0, at)).trim();
    const peerUrl = part.slice(at + 1).trim();
    if (at < 1 || !URL.canParse(peerUrl)) {
      throw new Error(`Cannot read "${part}" in --initial-cluster: want name=url`);
    }
    return { name, peerUrl };
  });
  const names = new Set(members.map((member) => member.name));
  if (names.size !== members.length) {
    throw new Error(`--initial-cluster names a member twice: ${text}`);
  }
  return members;
}

/**
 * Derives the identity of a member of a new cluster. IDs are hashes of name and token, so all
 * members compute the same ones and addresses may change.
 * @throws Error
 */
export function bootstrapFromFlags(flags: ClusterFlags): Bootstrap {
  const token = flags.initialClusterToken ?? INITIAL_CLUSTER_TOKEN;
  if (flags.startsAsEtcd) {
    return withEtcdIds(flags.initialCluster, ownMember(flags), token);
  }
  return bootstrapWithIds(flags, (member) => `${member.name} ${token}`);
}

/**
 * @param textOf the text whose hash is a member's ID
 * @throws Error
 */
export function bootstrapWithIds(flags: ClusterFlags, textOf: (member: InitialMember) => string): Bootstrap {
  const { initialCluster, initialClusterToken: token = INITIAL_CLUSTER_TOKEN } = flags;
  const idOf = (member: InitialMember): NodeId => hash(textOf(member)) as NodeId;
  const initialMembers = initialCluster.map((member) => toMember(idOf(member), member));
  const identity = { memberId: idOf(ownMember(flags)), clusterId: deriveClusterId(initialMembers.map(({ id }) => id)) };
  return { identity, cluster: new ClusterState(token, initialMembers) };
}

function ownMember({ name, initialCluster }: ClusterFlags): InitialMember {
  const self = initialCluster.find((member) => member.name === name);
  if (self === undefined) {
    throw new Error(
      `couldn't find local name "${name}" in the initial cluster configuration: compare --name and --initial-cluster`,
    );
  }
  return self;
}

/**
 * etcd hashes the peer URLs and the token, as `etcdutl snapshot restore` does. So members whose lists have different
 * URLs are of different clusters. Upstream: etcd, server/etcdserver/api/membership, computeMemberId and genID.
 */
function withEtcdIds(members: readonly InitialMember[], self: InitialMember, token: string): Bootstrap {
  const fullId = ({ peerUrl }: InitialMember): Buffer => sha1(Buffer.from(peerUrl + token)).subarray(0, 8);
  const idOf = (member: InitialMember): NodeId => first52Bits(fullId(member)) as NodeId;
  const clusterId = first52Bits(sha1(Buffer.concat(members.map(fullId).sort(Buffer.compare))));
  const initialMembers = members.map((member) => toMember(idOf(member), member));
  return { identity: { memberId: idOf(self), clusterId }, cluster: new ClusterState(token, initialMembers) };
}

/** @throws ForeignData if the directory belongs to a member other than the one that the flags name */
export function checkDirectory(flags: ClusterFlags, { identity, cluster }: Bootstrap): void {
  const { name, dataDir, initialClusterToken: token } = flags;
  const own = cluster.member(identity.memberId as NodeId);
  const owner = `member "${own?.name ?? ''}" of cluster ${identity.clusterId.toString(16)}`;
  if (cluster.isRemoved(identity.memberId as NodeId)) {
    throw new ForeignData(removedText(identity.memberId as NodeId));
  }
  if (flags.startsAsEtcd) {
    return;
  }
  if (own !== undefined && own.name !== '' && own.name !== name) {
    throw new ForeignData(`Cannot use ${dataDir}: it belongs to ${owner}, but --name says "${name}"`);
  }
  if (token !== undefined && cluster.token !== token) {
    throw new ForeignData(
      `Cannot use ${dataDir}: it belongs to ${owner}, made with the token "${cluster.token}", ` +
        `but --initial-cluster-token says "${token}"`,
    );
  }
}

export function removedText(id: NodeId): string {
  return `Member ${id.toString(16)} has been permanently removed from the cluster: to take it back, add it as a new member with an empty data directory`;
}

/** A new cluster ID for a cluster recovered from one member. */
export function recoveredClusterId(former: number, revision: number): number {
  return hash(`${former} ${revision}`);
}

function toMember(id: NodeId, { name, peerUrl }: InitialMember): Member {
  return { id, name, peerUrls: [peerUrl], clientUrls: [] };
}

function deriveClusterId(ids: readonly NodeId[]): number {
  return hash([...ids].sort((a, b) => a - b).join(' '));
}

/** A non-zero 52-bit hash, which fits a JavaScript number. */
function hash(text: string): number {
  return first52Bits(sha256().update(Buffer.from(text)).digest()) + 1;
}

function first52Bits(digest: Buffer): number {
  return digest.readUIntBE(0, 6) * 16 + (digest.readUInt8(6) >> 4);
}

export interface Address {
  readonly host: string;
  readonly port: number;
  /** The URL was http://, so connections have no TLS. */
  readonly isPlain?: boolean;
}

/**
 * Host and port of a listen or peer URL. `checkTlsFlags` and the platform decide whether it may be http://.
 * @throws Error
 */
export function addressOf(url: string): Address {
  if (!URL.canParse(url)) {
    throw new Error(`Cannot use "${url}": it must look like https://host:port`);
  }
  const { protocol, hostname, port } = new URL(url);
  if (!/^https?:$/.test(protocol)) {
    throw new Error(`Cannot use ${url}: the store supports only https and http`);
  }
  if (port === '') {
    throw new Error(`Cannot use ${url}: it has no port`);
  }
  return { host: hostWithoutBrackets(hostname), port: Number(port), ...(protocol === 'http:' && { isPlain: true }) };
}

/** Whether `addressOf` accepts the URL, and it is https://. */
export const isValidUrl = (url: string): boolean => isAddress(url) && !addressOf(url).isPlain;

/** Whether `addressOf` accepts the URL. */
export function isAddress(url: string): boolean {
  try {
    addressOf(url);
    return true;
  } catch {
    return false;
  }
}
