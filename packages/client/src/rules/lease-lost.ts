// A daemon that has lost its Lease must stop its work at once, because another leader may already be running, and nothing
// that it has assumed as the leader may survive.
import type { Host } from '@wherry/daemon';

/** Exits, as upstream, and leaves the rest to the supervisor. */
export function exitProcess(host: Host, lastLine: string): (reason: string) => void {
  return (reason) => {
    host.logger.warn({ reason }, 'leaderelection lost');
    host.exit(1, lastLine);
  };
}

/** The mitigation `restart-in-place`: the process starts again by itself. */
export function restartInPlace(host: Host): (reason: string) => void {
  return (reason) => host.restart(`leader election lost: ${reason}`);
}
