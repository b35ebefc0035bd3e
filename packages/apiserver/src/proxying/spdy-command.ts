// Translates exec and attach between a client's v5.channel.k8s.io, where each message starts with its channel number,
// and a kubelet's v4.channel.k8s.io over SPDY, which has one stream per channel.
import type { Duplex } from 'node:stream';
import { internalError } from '@wherry/api';
import { dataHead, FrameReader, HeaderWriter, ping, synStream } from '@wherry/daemon/spdy';

const channels = { stdin: 0, stdout: 1, stderr: 2, error: 3, resize: 4 } as const;
/** A message on this channel names a channel that the client has closed. */
const CLOSE_CHANNEL = 255;
const STATUS_BYTES_MAX = 1 << 20;

type StreamName = keyof typeof channels;

/** Client-initiated SPDY streams have the ids 1, 3, 5 and so on. */
const idOf = (index: number): number => 2 * index + 1;

/**
 * Relays a command's streams, with backpressure, until it exits or either side disconnects.
 * @param query of the request to the kubelet
 */
export async function translateCommand(messages: Duplex, kubelet: Duplex, query: URLSearchParams): Promise<void> {
  // An error on the client's side means that it has disconnected.
  messages.on('error', () => kubelet.destroy());
  const names = streamsOf(query);
  let status: Uint8Array;
  try {
    await openStreams(kubelet, names);
    status = await forwardOutput(messages, kubelet, names);
  } catch (error) {
    const { status: failure } = internalError(`error reading from the kubelet: ${(error as Error).message}`);
    status = Buffer.from(JSON.stringify(failure));
  }
  kubelet.destroy();
  if (messages.writable) {
    messages.end(Buffer.concat([Buffer.of(channels.error), status]));
  }
}

function streamsOf(query: URLSearchParams): readonly StreamName[] {
  const names: StreamName[] = ['error'];
  if (query.has('input')) {
    names.push('stdin');
  }
  if (query.has('output')) {
    names.push('stdout');
  }
  if (query.has('tty')) {
    names.push('resize');
  }
  // A terminal merges stderr into stdout.
  else if (query.has('error')) {
    names.push('stderr');
  }
  return names;
}

async function openStreams(kubelet: Duplex, names: readonly StreamName[]): Promise<void> {
  const headers = new HeaderWriter();
  try {
    for (const [index, name] of names.entries()) {
      kubelet.write(synStream(idOf(index), await headers.write(new Map([['streamtype', name]]))));
    }
  } finally {
    headers.close();
  }
}

/**
 * @returns the Status of the command
 * @throws when the connection ends without one
 */
async function forwardOutput(messages: Duplex, kubelet: Duplex, names: readonly StreamName[]): Promise<Buffer> {
  const reader = new FrameReader();
  const openOutputs = new Set<StreamName | undefined>(names.filter((name) => name !== 'stdin' && name !== 'resize'));
  let pendingReplies = names.length;
  let status = Buffer.alloc(0);
  for await (const chunk of kubelet.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    for (const frame of reader.push(chunk)) {
      if (frame.kind === 'ping') {
        kubelet.write(ping(frame.id));
      }
      // A kubelet drops data that arrives on a stream before its SYN_REPLY.
      if (frame.kind === 'headers' && --pendingReplies === 0) {
        void forwardInput(messages, kubelet, names);
      }
      if (frame.kind !== 'data' && frame.kind !== 'reset') {
        continue;
      }
      const name = names[(frame.streamId - 1) / 2];
      if (frame.kind === 'reset' || frame.fin) {
        openOutputs.delete(name);
      }
      if (frame.kind === 'reset' || frame.payload.length === 0) {
        continue;
      }
      if (name === 'error') {
        status = Buffer.concat([status, frame.payload]);
      } else if (name !== undefined) {
        await write(messages, Buffer.of(channels[name]), frame.payload);
      }
      if (status.length > STATUS_BYTES_MAX) {
        throw new Error(`a status of more than ${STATUS_BYTES_MAX} bytes`);
      }
    }
    if (openOutputs.size === 0) {
      break;
    }
  }
  if (status.length === 0) {
    throw new Error('the connection ended without a status');
  }
  return status;
}

async function forwardInput(messages: Duplex, kubelet: Duplex, names: readonly StreamName[]): Promise<void> {
  const send = async (name: StreamName, payload: Uint8Array, fin = false): Promise<void> => {
    if (names.includes(name)) {
      await write(kubelet, dataHead(idOf(names.indexOf(name)), payload.length, fin), payload);
    }
  };
  try {
    // An empty message tells the client that the connection is established.
    await write(messages, Buffer.of(channels[names.includes('stdout') ? 'stdout' : 'error']));
    for await (const data of messages as AsyncIterable<Buffer | string>) {
      const message = typeof data === 'string' ? Buffer.from(data) : data;
      const channel = message[0];
      const payload = message.subarray(1);
      if (channel === channels.stdin) {
        await send('stdin', payload);
      } else if (channel === channels.resize) {
        await send('resize', Buffer.concat([payload, Buffer.from('\n')]));
      } else if (channel === CLOSE_CHANNEL && payload[0] === channels.stdin) {
        await send('stdin', Buffer.alloc(0), true);
      }
    }
    kubelet.destroy();
  } catch (error) {
    kubelet.destroy(error as Error);
  }
}

/** Resolves also on failure; the reader of that side reports the error. */
function write(stream: Duplex, ...parts: readonly Uint8Array[]): Promise<void> {
  return new Promise((resolve) => {
    if (stream.writable) {
      stream.write(Buffer.concat(parts), () => resolve());
    } else {
      resolve();
    }
  });
}
