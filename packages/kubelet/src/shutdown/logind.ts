// Takes an inhibitor lock from systemd-logind and listens for PrepareForShutdown on the system bus. A lock is a file
// descriptor, which Node.js cannot receive, so systemd's own programs hold it and listen.
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import { makeFolders, startProgram, writeAtomically } from '@wherry/daemon';
import type { RunCommand } from '../host/commands.ts';
import type { ShutdownInhibitor } from './graceful-shutdown.ts';

const BUS = 'org.freedesktop.login1';
const manager = [BUS, '/org/freedesktop/login1', `${BUS}.Manager`] as const;
const systemd = ['org.freedesktop.systemd1', '/org/freedesktop/systemd1', 'org.freedesktop.systemd1.Manager'] as const;
const SETTINGS_FILE = '/etc/systemd/logind.conf.d/99-kubelet.conf';

export class Logind implements ShutdownInhibitor {
  readonly #run: RunCommand;
  readonly #settingsFile: string;

  constructor(run: RunCommand, settings = SETTINGS_FILE) {
    this.#run = run;
    this.#settingsFile = settings;
  }

  async hold(graceMs: number): Promise<() => void> {
    await this.#raiseDelayLimit(graceMs);
    const why = 'Kubernetes kubelet needs time to handle node shutdown';
    const lock = ['--what=shutdown', '--who=kubelet', `--why=${why}`, '--mode=delay'];
    // systemd-inhibit runs the command only once it has the lock. `cat` exits when its input closes, so the lock is
    // released however this process exits.
    const held = ['sh', '-c', 'echo held; exec cat'];
    const child = startProgram('systemd-inhibit', [...lock, ...held]);
    await waitForLock(child);
    return () => child.stdin.end();
  }

  async follow(onChange: (isShuttingDown: boolean) => void, signal: AbortSignal): Promise<void> {
    const match = `type='signal',interface='${manager[2]}',member='PrepareForShutdown'`;
    const args = ['monitor', '--system', '--json=short', `--match=${match}`];
    const child = startProgram('busctl', args, { signal, killSignal: 'SIGKILL' });
    child.on('error', () => undefined);
    for await (const line of createInterface({ input: child.stdout })) {
      const isShuttingDown = parseShutdownSignal(line);
      if (isShuttingDown !== undefined) {
        onChange(isShuttingDown);
      }
    }
    if (!signal.aborted) {
      throw new Error('busctl stopped monitoring for a node shutdown');
    }
  }

  /** Raises logind's maximum delay, which is five seconds by default. */
  async #raiseDelayLimit(graceMs: number): Promise<void> {
    const allowed = await this.#run('busctl', ['--system', 'get-property', ...manager, 'InhibitDelayMaxUSec']);
    if (Number(allowed.split(' ')[1]) >= graceMs * 1000) {
      return;
    }
    await makeFolders(dirname(this.#settingsFile));
    const seconds = Math.ceil(graceMs / 1000);
    await writeAtomically(
      this.#settingsFile,
      `# Written by the kubelet\n[Login]\nInhibitDelayMaxSec=${seconds}\n`,
      0o644,
    );
    const reload = ['KillUnit', 'ssi', 'systemd-logind.service', 'all', '1'];
    await this.#run('busctl', ['--system', 'call', ...systemd, ...reload]);
  }
}

/** The argument of a PrepareForShutdown signal; undefined for any other message. */
export function parseShutdownSignal(line: string): boolean | undefined {
  const message = JSON.parse(line) as { member?: string; payload?: { data?: readonly unknown[] } };
  const [value] = message.payload?.data ?? [];
  return message.member === 'PrepareForShutdown' && typeof value === 'boolean' ? value : undefined;
}

/**
 * Waits until systemd-inhibit has the lock.
 * @throws Error with its standard error if it exits instead
 */
async function waitForLock(child: ChildProcessWithoutNullStreams): Promise<void> {
  let stderr = '';
  child.stderr.on('data', (chunk: Buffer) => {
    stderr = (stderr + chunk.toString()).slice(-1000);
  });
  child.stdin.on('error', () => undefined);
  const ended = once(child, 'close').then(() => {
    throw new Error(`systemd-inhibit has no lock: ${stderr.trim()}`);
  });
  await Promise.race([once(child.stdout, 'data'), ended]);
  // From here on its exit is expected.
  ended.catch(() => undefined);
}
