// What the states of the daemons already tell, so that `doctor` does not wait for an answer that cannot come.
import { hasLostNode } from '../daemons/lost-node.ts';
import type { ObservedDaemon } from '../daemons/records.ts';
import type { DaemonKind } from '../state/daemon-spec.ts';

const isRunning = (daemon: ObservedDaemon): boolean => daemon.state === 'running' && !hasLostNode(daemon);

const ofKind = (daemons: readonly ObservedDaemon[], kind: DaemonKind): readonly ObservedDaemon[] =>
  daemons.filter(({ record }) => record.spec.kind === kind);

/** A cluster that has no daemon of a kind may have the user's own. */
function isOut(daemons: readonly ObservedDaemon[], kind: DaemonKind): boolean {
  const own = ofKind(daemons, kind);
  return own.length > 0 && !own.some(isRunning);
}

/** Why the API cannot answer; undefined if it may. */
export function apiOutage(daemons: readonly ObservedDaemon[]): string | undefined {
  if (isOut(daemons, 'store')) {
    return 'the store does not run';
  }
  const members = ofKind(daemons, 'store');
  // If the number of members is even, one of them may be a learner, which has no vote.
  if (2 * members.filter(isRunning).length < members.length) {
    return 'the store has no quorum';
  }
  return isOut(daemons, 'apiserver') ? 'no API server runs' : undefined;
}

/** Why no new pod can start; undefined if one may. */
export function podOutage(daemons: readonly ObservedDaemon[]): string | undefined {
  const kind = (['scheduler', 'kubelet'] as const).find((each) => isOut(daemons, each));
  return kind && `no ${kind} runs`;
}

/** The nodes that start no pod, although they may still be Ready. */
export function silentNodes(daemons: readonly ObservedDaemon[]): readonly string[] {
  return ofKind(daemons, 'kubelet').flatMap((kubelet) => (isRunning(kubelet) ? [] : (kubelet.record.spec.node ?? [])));
}
