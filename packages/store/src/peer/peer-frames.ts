import { ByteReader, ByteWriter } from '@wherry/formats';
import type { NodeId } from '../raft/types.ts';
import { readMany, readText, writeMany, writeText } from '../replica/cluster-state.ts';
import { beginFrame, endFrame } from '../schema/frames.ts';

/** Frame kinds of the peer protocol, in the framing of `schema/frames.ts`. Only `request` and `response` use the id. */
export const peerFrames = {
  /** First frame of a connection. */
  hello: 1,
  message: 2,
  /** A snapshot transfer: the InstallSnapshot message, chunks, then the end. Acknowledged by `snapshotDone`. */
  snapshotBegin: 3,
  snapshotChunk: 4,
  snapshotEnd: 5,
  /** Replies from the accepting side. */
  welcome: 6,
  snapshotDone: 7,
  refused: 8,
  /** Liveness check of the connecting process, answered by `pong`. */
  ping: 9,
  pong: 10,
  /** A forwarded request and its response, matched by the frame's id. */
  request: 11,
  response: 12,
  /** The `response` to a probe has the peer's time. */
  probe: 13,
  /** Sent by a joining member instead of `hello`, and answered by `cluster`. */
  describeCluster: 20,
  cluster: 21,
} as const;

/** Raft messages and snapshot chunks are about 1 MiB at most, unless a single entry or value is larger. */
export const PEER_FRAME_BYTES_MAX = 64 << 20;

export interface Hello {
  readonly clusterId: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** Random per process start. It distinguishes two processes that claim the same member ID. */
  readonly incarnation: number;
  /** The sender's log is empty, so it is new or has lost its data. */
  readonly isEmpty: boolean;
  /** The sender's current peer URLs. */
  readonly peerUrls: readonly string[];
}

export function writeHello(writer: ByteWriter, hello: Hello): void {
  writer.varint(hello.clusterId);
  writer.varint(hello.from);
  writer.varint(hello.to);
  writer.varint(hello.incarnation);
  writer.u8(Number(hello.isEmpty));
  writeMany(writer, hello.peerUrls, writeText);
}

/** @throws MalformedBytes */
export function readHello(reader: ByteReader): Hello {
  const head = { clusterId: reader.varint(), from: reader.varint() as NodeId, to: reader.varint() as NodeId };
  const sender = { incarnation: reader.varint(), isEmpty: reader.u8() === 1 };
  return { ...head, ...sender, peerUrls: readMany(reader, readText) };
}

/**
 * Why a connection is rejected. `wrongPeer` (wrong address or cluster) may succeed on a retry; the others are fatal for
 * the rejected process.
 */
export interface Rejection {
  readonly kind: 'wrongPeer' | 'removed' | 'duplicate' | 'lostData';
  readonly reason: string;
}

/** How the reason of a `wrongPeer` from another cluster begins. */
export const CLUSTER_MISMATCH = 'cluster ID mismatch';

const rejectionKinds: readonly Rejection['kind'][] = ['wrongPeer', 'removed', 'duplicate', 'lostData'];

export function writeRejection(writer: ByteWriter, { kind, reason }: Rejection): void {
  writer.u8(rejectionKinds.indexOf(kind));
  writeText(writer, reason);
}

/** @throws MalformedBytes */
export function readRejection(payload: Buffer): Rejection {
  const reader = new ByteReader(payload);
  return { kind: rejectionKinds[reader.u8()] ?? 'wrongPeer', reason: readText(reader) };
}

export function peerFrame(kind: number, write?: (writer: ByteWriter) => void, id = 0): Buffer {
  const writer = new ByteWriter(512);
  const start = beginFrame(writer, kind, id);
  write?.(writer);
  endFrame(writer, start);
  return writer.finish();
}
