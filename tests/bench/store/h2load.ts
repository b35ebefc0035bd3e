import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ensureProgram } from '../../harness/debian.ts';
import { succeed } from '../../harness/run.ts';
import type { Members } from './members.ts';

export const VALUE = Buffer.alloc(256, 0x61);
const KEY = Buffer.from('/bench/1');

/** Connections, and how many requests each has in flight. */
export interface Shape {
  readonly clients: number;
  readonly streams: number;
}

/**
 * Loads the leader over gRPC.
 * @returns requests per second
 * @throws unless every request succeeded and every put created a revision
 */
export async function h2load(
  members: Members,
  method: 'Put' | 'Range',
  shape: Shape,
  seconds: number,
): Promise<number> {
  await ensureProgram('h2load', 'nghttp2-client');
  const { open } = await members.leader();
  const body = join(members.folder, `${method}.bin`);
  await writeFile(body, framed(method === 'Put' ? Buffer.concat([field(1, KEY), field(2, VALUE)]) : field(1, KEY)));
  const before = await members.revision();
  const output = await succeed('h2load', [
    `--duration=${seconds}`,
    `--clients=${shape.clients}`,
    `--max-concurrent-streams=${shape.streams}`,
    `--data=${body}`,
    '--header=content-type: application/grpc',
    '--header=te: trailers',
    `https://127.0.0.1:${open}/etcdserverpb.KV/${method}`,
  ]);
  const done = /requests: \d+ total, \d+ started, \d+ done, (\d+) succeeded, (\d+) failed, (\d+) errored/.exec(output);
  const [succeeded = 0, failed = 0, errored = 0] = (done ?? []).slice(1).map(Number);
  if (succeeded === 0 || failed + errored > 0) {
    throw new Error(`h2load did not load ${members.kind}:\n${output}`);
  }
  const gained = (await members.revision()) - before;
  // Requests in flight at the end may have been applied, but are not counted.
  const expected = method === 'Put' ? succeeded : 0;
  if (gained < expected || gained > expected + shape.clients * shape.streams) {
    throw new Error(`${members.kind} answered ${succeeded} times to ${method}, and gained ${gained} revisions`);
  }
  return succeeded / seconds;
}

/** One gRPC message: flag, length, protobuf. */
function framed(message: Buffer): Buffer {
  const head = Buffer.alloc(5);
  head.writeUInt32BE(message.length, 1);
  return Buffer.concat([head, message]);
}

function field(number: number, bytes: Buffer): Buffer {
  const length = bytes.length < 128 ? [bytes.length] : [(bytes.length & 127) | 128, bytes.length >> 7];
  return Buffer.concat([Buffer.from([(number << 3) | 2, ...length]), bytes]);
}
