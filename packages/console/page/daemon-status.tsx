import type { DaemonView, Tone } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { counted } from './parts.tsx';

export function daemonStatus(daemon: DaemonView): { status: string; tone: Tone } {
  const { status, tone } = presentStatus(daemon);
  const restarts = daemon.restarts ? counted(daemon.restarts, 'restart') : '';
  return { status: [status, restarts].filter(Boolean).join(', '), tone };
}

function presentStatus(daemon: DaemonView): { status: string; tone: Tone } {
  const { state, backingOff, healthy, isUnanswered, leader, kind, raft } = daemon;
  if (backingOff) {
    return { status: 'in back-off', tone: 'bad' };
  }
  if (state === 'gone') {
    return { status: 'not running', tone: 'bad' };
  }
  if (state === 'paused') {
    return { status: 'paused', tone: 'busy' };
  }
  if (state === 'unknown') {
    return { status: 'not recorded', tone: 'idle' };
  }
  const role = raft && `${raft.role}${raft.term === undefined ? '' : `, term ${raft.term}`}`;
  if (isUnanswered) {
    return { status: role ?? 'no answer within 1 s', tone: 'busy' };
  }
  if (!healthy) {
    return { status: role ?? 'unhealthy', tone: 'busy' };
  }
  const leaseRole = leader ? 'leader' : 'standby';
  return { status: role ?? (holdsElections({ kind }) ? leaseRole : ''), tone: 'good' };
}

/** The names of the faults that are aimed at a daemon or a node. */
export function FaultTags({ target }: { target: string }) {
  const faults = usePage().view.faults.filter(({ targets }) => targets.includes(target));
  if (faults.length === 0) {
    return null;
  }
  return (
    <span class="tags">
      {faults.map(({ id, kind }) => (
        <span key={id} class="tag">
          {kind}
        </span>
      ))}
    </span>
  );
}

export const holdsElections = ({ kind }: Pick<DaemonView, 'kind'>): boolean =>
  kind === 'scheduler' || kind === 'controller-manager';
