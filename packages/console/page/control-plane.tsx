import type { DaemonView, RaftView, Tone } from '../src/view/view.ts';
import { isForwarder } from '../src/view/wiring.ts';
import { usePage } from './api.ts';
import { Countdowns } from './countdown.tsx';
import { counted, Pick } from './parts.tsx';

const TERM_COLOURS = 4;

export function daemonStatus(daemon: DaemonView): { status: string; tone: Tone } {
  const { status, tone } = presentStatus(daemon);
  const restarts = daemon.restarts ? counted(daemon.restarts, 'restart') : '';
  return { status: [status, restarts].filter(Boolean).join(', '), tone };
}

function presentStatus({ state, backingOff, healthy, leader, kind, raft }: DaemonView): { status: string; tone: Tone } {
  if (backingOff) return { status: 'in back-off', tone: 'bad' };
  if (state === 'gone') return { status: 'not running', tone: 'bad' };
  if (state === 'paused') return { status: 'paused', tone: 'busy' };
  const role = raft && `${raft.role}${raft.term === undefined ? '' : `, term ${raft.term}`}`;
  if (state === 'unknown') return { status: role ?? 'not recorded', tone: 'idle' };
  if (!healthy) return { status: role ?? 'unhealthy', tone: 'busy' };
  const elects = kind === 'scheduler' || kind === 'controller-manager';
  const leaseRole = leader ? 'leader' : 'standby';
  return { status: role ?? (elects ? leaseRole : ''), tone: 'good' };
}

/** The names of the faults that are aimed at a daemon or a node. */
export function FaultTags({ target }: { target: string }) {
  const faults = usePage().view.faults.filter(({ targets }) => targets.includes(target));
  return faults.map(({ id, kind, name = kind }) => (
    <span key={id} class="tag">
      {name}
    </span>
  ));
}

export function ControlPlane() {
  const { daemons } = usePage().view;
  const ofKinds = (...kinds: readonly string[]) => daemons.filter(({ kind }) => kinds.includes(kind));
  const stores = ofKinds('store');
  const servers = ofKinds('apiserver', 'balancer').filter((daemon) => !isForwarder(daemon));
  const clients = daemons.filter((each) => each.node === undefined && ![...stores, ...servers].includes(each));
  const commits = stores.flatMap(({ raft, rate }) => (raft?.role === 'leader' ? (rate ?? []) : []));
  const column = (title: string, members: readonly DaemonView[], name: string, note = '') => (
    <section class={name}>
      <h2>
        {title} <small>{note}</small>
      </h2>
      <div class="members">
        {members.map((daemon) => (
          <Daemon key={daemon.name} daemon={daemon} />
        ))}
        {members.length === 0 && <p class="soft">None on this machine.</p>}
      </div>
    </section>
  );
  return (
    <div class="control-plane">
      {column(
        'Store (Raft)',
        stores,
        'stores',
        commits.length === 0 ? '' : `${counted(Math.max(...commits), 'commit')}/s`,
      )}
      {column('API', servers, 'servers')}
      {column('Controllers and add-ons', clients, 'clients')}
    </div>
  );
}

function Daemon({ daemon }: { daemon: DaemonView }) {
  const { name, kind, state, raft, rate } = daemon;
  const { status, tone } = daemonStatus(daemon);
  const leads = raft === undefined ? daemon.leader : raft.role === 'leader';
  const load = rate === undefined ? '' : `${counted(rate, 'request')}/s`;
  return (
    <Pick id={name} class={`card daemon ${tone} ${state}`}>
      <span class="line">
        <b class="name dot">{name}</b>
        {daemon.official && <span class="chip">official</span>}
        <FaultTags target={name} />
        <span class={leads ? 'leader' : 'status'}>{status || (kind === 'apiserver' ? '' : load)}</span>
      </span>
      <Countdowns targets={[name]} />
      {raft?.committed !== undefined && <RaftLog raft={raft} />}
      {kind === 'apiserver' && <span class="soft figures">{load}</span>}
    </Pick>
  );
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
      <span class="soft figures">
        {lastIndex !== undefined && `last ${lastIndex} · `}commit {committed} · applied {applied}
      </span>
    </>
  );
}
