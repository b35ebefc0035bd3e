import type { Socket } from 'node:net';
import type Docker from 'dockerode';
import { demultiplex } from './exec.ts';
import type { Shell } from './shell-pool.ts';

export async function openShell(container: Docker.Container): Promise<Shell> {
  const exec = await container.exec({ Cmd: ['sh'], AttachStdin: true, AttachStdout: true });
  const socket = (await exec.start({ hijack: true, stdin: true })) as Socket;
  socket.unref();
  // The next script finds the output at its end.
  socket.on('error', () => undefined);
  async function* output(): AsyncGenerator<Buffer> {
    for await (const { bytes } of demultiplex(socket)) {
      yield bytes;
    }
  }
  return { write: (text) => socket.write(text), output: output(), close: () => socket.destroy() };
}
