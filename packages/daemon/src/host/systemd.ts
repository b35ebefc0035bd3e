// Tells systemd about this process, as sd_notify(3) does.
import { commandRunner, type RunCommand } from '../netfilter/run-command.ts';

/**
 * Sends a state such as `READY=1` to `NOTIFY_SOCKET`. Node.js has no Unix datagram sockets, so systemd's own program
 * sends it. As root that program speaks for its parent; a unit of another user needs `NotifyAccess=all`.
 * @throws Error with the program's message
 */
export async function notifySystemd(state: string, run: RunCommand = commandRunner()): Promise<void> {
  const { code, stderr } = await run(['systemd-notify', state]);
  if (code !== 0) {
    throw new Error(`Cannot send ${state} to systemd: ${stderr.trim() || `systemd-notify exited with ${code}`}`);
  }
}
