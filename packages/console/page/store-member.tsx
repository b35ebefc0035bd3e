import type { DaemonView, RaftView } from '../src/view/view.ts';
import { daemonStatus, FaultTags } from './daemon-status.tsx';
import { Pick } from './parts.tsx';

const TERM_COLOURS = 4;
/** Each heartbeat resets a follower's timer. When this share of it has run out, several are missing. */
const LATE_SHARE = 0.2;

/** A member of the store. Its ring is its election timeout, around its term. */
export function StoreMember({ daemon }: { daemon: DaemonView }) {
  const { name, state, raft } = daemon;
  const { status, tone } = daemonStatus(daemon);
  const [role, term, restarts] = status.split(/(, term \d+)/);
  const leads = raft?.role === 'leader' && state !== 'gone';
  const timer = raft?.electionTimer;
  const isLate = timer !== undefined && timer.elapsedMs > timer.timeoutMs * LATE_SHARE;
  const isElecting = isLate || raft?.votes !== undefined;
  const left = timer === undefined ? 1 : Math.max(0, 1 - timer.elapsedMs / timer.timeoutMs);
  const look = `${leads ? 'leads' : ''} ${isElecting ? 'electing' : ''}`;
  return (
    <Pick id={name} class={`card daemon member ${isElecting ? 'busy' : tone} ${state} ${look}`}>
      <span class="ring" style={{ '--left': `${100 * left}%` }} aria-hidden="true">
        <b>{{ gone: '✕', paused: '‖', running: raft?.term, unknown: raft?.term }[state]}</b>
      </span>
      <span class="line">
        <b class="name">{name}</b>
        {daemon.official && <span class="chip">official</span>}
        <FaultTags target={name} />
      </span>
      <span class={leads ? 'leader' : 'status name'}>
        {role}
        <span class="term">{term}</span>
        {restarts}
      </span>
      <span class="election name">{raft !== undefined && electionText(raft, name, isLate)}</span>
      {raft?.committed !== undefined && <RaftLog raft={raft} />}
    </Pick>
  );
}

function electionText({ role, electionTimer, votes, votedFor }: RaftView, name: string, isLate: boolean): string {
  if (votes !== undefined) {
    return `has ${votes.granted} of ${votes.voters} ${role === 'candidate' ? 'votes' : 'pre-votes'}`;
  }
  if (isLate && electionTimer !== undefined) {
    const leftMs = Math.max(0, electionTimer.timeoutMs - electionTimer.elapsedMs);
    return `times out in ${(leftMs / 1000).toFixed(1)} s`;
  }
  return votedFor === undefined || votedFor === name ? '' : `voted for ${votedFor}`;
}

/** One cell for each of the last entries, with its term. A hollow cell is not committed. */
function RaftLog({ raft: { entries = [], committed = 0, applied, lastIndex } }: { raft: RaftView }) {
  return (
    <>
      <span class="entries" aria-hidden="true">
        {entries.map(({ index, term, what }) => (
          <i
            key={index}
            class={`term-${term % TERM_COLOURS} ${index > committed ? 'uncommitted' : ''}`}
            title={`${index}: ${what}`}
          >
            {term % 100}
          </i>
        ))}
      </span>
      <span class="indexes soft name">
        {lastIndex !== undefined && `last ${lastIndex} · `}commit {committed} · applied {applied}
      </span>
    </>
  );
}
