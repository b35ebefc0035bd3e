import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import type { Context } from '@wherry/clusters/home';
import { requireProgram } from '@wherry/daemon';
import type { Shell } from '../container/shell-pool.ts';

const ERROR_CHARACTERS_MAX = 1000;

/** Nobody could answer a question, since faults are also ended by a process without a terminal. */
const OPTIONS = ['BatchMode=yes', 'ConnectTimeout=10', 'ServerAliveInterval=5', 'RequestTTY=no', 'RemoteCommand=none'];

/** This command has a form that every login shell takes. sudo would drop the variable that tells the port of sshd. */
const ROOT_SHELL = `sh -c '[ "$(id -u)" != 0 ] || exec sh; exec sudo -n env SSH_CONNECTION="$SSH_CONNECTION" sh'`;

/** @param config a file in the place of the user's ssh configuration */
export function openSsh({ environment }: Context, destination: string, config?: string): Shell {
  const options = [...OPTIONS.flatMap((option) => ['-o', option]), ...(config === undefined ? [] : ['-F', config])];
  // In a process group of its own, Ctrl-C does not take away the connection that ends the faults.
  const child = spawn(requireProgram('ssh', environment), [...options, '--', destination, ROOT_SHELL], {
    env: { ...environment },
    detached: true,
  });
  child.unref();
  for (const stream of [child.stdin, child.stdout, child.stderr]) {
    (stream as Socket).unref();
  }
  let errors = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    errors = (errors + text).slice(-ERROR_CHARACTERS_MAX);
  });
  const closed = once(child, 'close').catch((error: unknown) => {
    errors = String(error);
  });
  // If ssh has ended, its messages say why.
  child.stdin.on('error', () => undefined);
  async function* output(): AsyncGenerator<Buffer> {
    yield* child.stdout;
    await closed;
    throw new Error(errors.trim() || 'ssh has ended');
  }
  return { write: (text) => child.stdin.write(text), output: output(), close: () => child.kill() };
}
