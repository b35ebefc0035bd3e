import { type Host, isMitigated } from '@wherry/daemon';

/**
 * What a daemon does when it has lost its Lease. Its work must stop at once, because another leader may already be
 * running, and nothing that it has assumed as the leader may survive. So it exits, as upstream, and leaves the rest to
 * its supervisor. With the mitigation `restart-in-place` it starts again by itself.
 * @param lastLine of its log
 */
export function onLeaseLost(host: Host, lastLine = 'leaderelection lost'): (reason: string) => void {
  if (isMitigated(host, 'restart-in-place')) return (reason) => host.restart(`leader election lost: ${reason}`);
  return (reason) => {
    host.logger.warn({ reason }, 'leaderelection lost');
    host.exit(1, lastLine);
  };
}
