// Decides which daemons of a cluster to start, replace or stop.
//
// The problem. After a reboot, a crash or a change of flags, any of the daemons may be missing or outdated. Restarting
// all of them would be an outage.
//
// The idea. Each desired daemon is compared with the record of the running one, by a digest of its command line and the
// files that it reads.
//
// The invariant. A running daemon that is up to date is left alone, unless the caller gives a reason. The plan is a
// value, and changes nothing.

import type { DaemonKind, DaemonSpec } from '../state/daemon-spec.ts';
import type { ObservedDaemon } from './records.ts';

/** The desired state of a daemon. */
export interface DesiredDaemon {
  readonly spec: DaemonSpec;
  readonly command: readonly string[];
  readonly digest: string;
}

export type DaemonAction =
  | { readonly kind: 'start'; readonly daemon: DesiredDaemon; readonly why: string }
  /** Stops the running process, then starts the desired one. */
  | { readonly kind: 'replace'; readonly daemon: DesiredDaemon; readonly running: ObservedDaemon; readonly why: string }
  | { readonly kind: 'resume'; readonly running: ObservedDaemon; readonly why: string }
  | { readonly kind: 'stop'; readonly running: ObservedDaemon; readonly why: string };

export const CHANGED = 'program, flags or certificates changed';

/**
 * The actions that turn the observed daemons into the desired ones. An up-to-date running daemon needs none.
 * @param stranded those of the observed that have lost their node
 * @param whyRestart a reason to restart also those that are up to date
 */
export function planDaemons(
  desired: readonly DesiredDaemon[],
  observed: readonly ObservedDaemon[],
  stranded: readonly ObservedDaemon[] = [],
  whyRestart?: string,
): readonly DaemonAction[] {
  const byName = new Map(observed.map((daemon) => [daemon.record.spec.name, daemon]));
  const actions: DaemonAction[] = [];
  for (const daemon of desired) {
    const found = byName.get(daemon.spec.name);
    byName.delete(daemon.spec.name);
    if (found === undefined) {
      actions.push({ kind: 'start', daemon, why: 'it was never started' });
    } else if (found.state === 'gone') {
      actions.push({ kind: 'start', daemon, why: 'its process is gone' });
    } else if (stranded.includes(found)) {
      actions.push({ kind: 'replace', daemon, running: found, why: "the node's container was stopped or restarted" });
    } else if (found.record.digest !== daemon.digest) {
      actions.push({ kind: 'replace', daemon, running: found, why: CHANGED });
    } else if (whyRestart !== undefined) {
      actions.push({ kind: 'replace', daemon, running: found, why: whyRestart });
    } else if (found.state === 'paused') {
      actions.push({ kind: 'resume', running: found, why: 'found paused' });
    }
  }
  for (const found of byName.values()) {
    if (found.state !== 'gone') {
      actions.push({ kind: 'stop', running: found, why: 'no longer part of the cluster' });
    }
  }
  return actions;
}

/** Whether the API was away before these actions on its servers, or is during them. */
export function meansOutage(servers: readonly DaemonSpec[], actions: readonly DaemonAction[]): boolean {
  const absent = actions.map((action) => (action.kind === 'start' ? action.daemon.spec : action.running.record.spec));
  const share = (kind: DaemonKind): number =>
    absent.filter((spec) => spec.kind === kind).length /
    Math.max(1, servers.filter((spec) => spec.kind === kind).length);
  return share('store') >= 0.5 || share('apiserver') === 1 || share('balancer') === 1;
}
