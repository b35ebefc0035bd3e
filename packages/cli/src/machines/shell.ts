import { once } from 'node:events';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { Failure, hasCode } from '@wherry/kubectl/failure';
import { demultiplex, exitCodeOf } from '../container/exec.ts';
import { requireEngine } from './engine.ts';
import { MachineCluster } from './machine-cluster.ts';

/**
 * `wherry node shell`: runs a command or a login shell as root, on this process's standard streams.
 * @returns its exit code
 */
export async function runShell(
  context: Context,
  layout: ClusterLayout,
  node: string,
  words: readonly string[],
): Promise<number> {
  const cluster = new MachineCluster(context, layout);
  const machine = cluster.machine(node);
  await requireEngine(context, cluster.record.engine);
  const state = await machine.state();
  if (state !== 'running') {
    throw new Failure(`${node} is ${state}: ${cluster.quote(`node start ${node}`)} starts it`);
  }

  const { stdin, stdout, stderr } = process;
  const isTerminal = stdin.isTTY === true && stdout.isTTY === true;
  // Through env, so that a missing program is reported as by a shell, and NAME=value may come first.
  const command = words.length === 0 ? ['bash', '--login'] : ['env', '--', ...words];
  const exec = await machine.container.exec({
    Cmd: command,
    // The machine has no description of the rarer terminals, which all understand this one.
    Env: ['LANG=C.UTF-8', ...(isTerminal ? ['TERM=xterm-256color'] : [])],
    Tty: isTerminal,
    AttachStdin: true,
    AttachStdout: true,
    AttachStderr: true,
  });
  const socket = await exec.start({ hijack: true, stdin: true, Tty: isTerminal });
  const resize = (): void => {
    // This fails only if the command has ended, and its exit code tells that.
    exec.resize({ h: stdout.rows, w: stdout.columns }).catch(() => undefined);
  };
  context.signal.addEventListener('abort', () => socket.destroy(context.signal.reason), { once: true });
  try {
    stdin.pipe(socket);
    if (isTerminal) {
      stdin.setRawMode(true);
      stdout.on('resize', resize);
      resize();
      for await (const bytes of socket) {
        await context.terminal.write(bytes);
      }
    } else {
      for await (const { isError, bytes } of demultiplex(socket)) {
        if (!isError) {
          await context.terminal.write(bytes);
        } else if (!stderr.write(bytes)) {
          await once(stderr, 'drain');
        }
      }
    }
  } catch (error) {
    // The command has ended without reading all of its input.
    if (!hasCode(error, 'EPIPE', 'ECONNRESET')) {
      throw error;
    }
  } finally {
    if (isTerminal) {
      stdin.setRawMode(false);
    }
    stdout.off('resize', resize);
    stdin.destroy();
    socket.destroy();
  }
  return exitCodeOf(context, exec, command);
}
