// exec and attach through the runtime's streaming server, in SPDY with v4.channel.k8s.io. Its WebSocket protocol cannot
// close standard input before containerd 2.
import { request } from 'node:http';
import { type Duplex, PassThrough, Writable } from 'node:stream';
import type { Status } from '@wherry/api';
import { dataHead, FrameReader, HeaderWriter, ping, synStream } from '@wherry/daemon/spdy';
import { write } from '../docker/sessions.ts';
import { RuntimeError, type Session } from '../runtime.ts';

const STATUS_BYTES_MAX = 1 << 20;
const UPGRADE_MS_MAX = 30_000;

function upgrade(url: string): Promise<Duplex> {
  const headers = { connection: 'Upgrade', upgrade: 'SPDY/3.1', 'x-stream-protocol-version': 'v4.channel.k8s.io' };
  return new Promise((resolve, reject) => {
    const refuse = (why: string) => reject(new RuntimeError('refused', `the runtime's streaming server: ${why}`));
    const sent = request(url, { method: 'POST', headers, agent: false, timeout: UPGRADE_MS_MAX });
    sent.on('upgrade', (_, socket, first) => {
      socket.setTimeout(0).setNoDelay().unshift(first);
      resolve(socket);
    });
    sent.on('response', ({ statusCode }) => sent.destroy(new Error(`status ${statusCode}`)));
    sent.on('timeout', () => sent.destroy(new Error('no answer')));
    sent.on('error', ({ message }) => refuse(message)).end();
  });
}

/** @param url from the response to Exec or Attach */
export async function openSession(
  url: string,
  options: { readonly tty: boolean; readonly stdin: boolean },
): Promise<Session> {
  const socket = await upgrade(url);
  const names = ['error', ...(options.stdin ? ['stdin'] : []), 'stdout', options.tty ? 'resize' : 'stderr'];
  const outputs = { stdout: new PassThrough(), stderr: new PassThrough() };
  // The server drops data that arrives on a stream before its SYN_REPLY.
  const replied = Promise.withResolvers<void>();
  const send = async (name: string, payload: Buffer, fin = false): Promise<void> => {
    await replied.promise;
    if (!names.includes(name) || !socket.writable) {
      return;
    }
    await write(socket, Buffer.concat([dataHead(2 * names.indexOf(name) + 1, payload.length, fin), payload]));
  };
  const relay = async (): Promise<Status> => {
    const headers = new HeaderWriter();
    for (const [index, name] of names.entries()) {
      socket.write(synStream(2 * index + 1, await headers.write(new Map([['streamtype', name]]))));
    }
    headers.close();
    const reader = new FrameReader();
    let replies = 0;
    let status = '';
    const open = new Set<string | undefined>(names.filter((name) => name !== 'stdin' && name !== 'resize'));
    for await (const chunk of socket as AsyncIterable<Buffer>) {
      for (const frame of reader.push(chunk)) {
        if (frame.kind === 'ping') {
          socket.write(ping(frame.id));
        }
        if (frame.kind === 'headers' && ++replies === names.length) {
          replied.resolve();
        }
        if (frame.kind !== 'data' && frame.kind !== 'reset') {
          continue;
        }
        const name = names[(frame.streamId - 1) / 2];
        if (frame.kind === 'reset' || frame.fin) {
          open.delete(name);
        }
        if (frame.kind === 'reset') {
          continue;
        }
        if (name === 'stdout' || name === 'stderr') {
          await write(outputs[name], frame.payload);
        }
        if (name === 'error' && status.length < STATUS_BYTES_MAX) {
          status += frame.payload.toString();
        }
      }
      if (open.size === 0) {
        break;
      }
    }
    return status === '' ? { message: 'the runtime closed the connection' } : JSON.parse(status);
  };
  const ended = relay()
    .catch((error: Error): Status => ({ message: error.message }))
    .finally(() => {
      replied.resolve();
      for (const output of Object.values(outputs)) {
        output.end();
      }
    });
  // `relay` reads the error.
  socket.on('error', () => undefined);
  return {
    ...outputs,
    stdin: new Writable({
      write: (chunk: Buffer, _encoding, done) => {
        void send('stdin', chunk).then(() => done(), done);
      },
      final: (done) => {
        void send('stdin', Buffer.alloc(0), true).then(() => done(), done);
      },
    }),
    resize: (Width, Height) => send('resize', Buffer.from(`${JSON.stringify({ Width, Height })}\n`)),
    exitCode: async () => exitCodeOf(await ended),
    close: () => socket.destroy(),
  };
}

function exitCodeOf({ status, details, message = '' }: Status): number {
  if (status === 'Success') {
    return 0;
  }
  const code = details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message;
  if (code !== undefined) {
    return Number(code);
  }
  // The kubelet's server adds the same words again.
  throw new RuntimeError('refused', message.replace(/^.*?error executing command in container: /, ''));
}
