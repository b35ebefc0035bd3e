import type { ComponentChildren } from 'preact';
import { isNamed, type Subject } from '../src/view/subject.ts';
import type { DaemonView } from '../src/view/view.ts';
import { isForwarder } from '../src/view/wiring.ts';
import { usePage } from './api.ts';
import { Countdowns } from './countdown.tsx';
import { daemonStatus, FaultTags, holdsElections } from './daemon-status.tsx';
import { count, counted, Pick } from './parts.tsx';
import { StoreMember } from './store-member.tsx';

/** The daemons that are not on a node, by their part of the map. */
export function controlPlaneOf(daemons: readonly DaemonView[]) {
  const store = daemons.filter(({ kind }) => kind === 'store');
  const api = daemons.filter((each) => ['apiserver', 'balancer'].includes(each.kind) && !isForwarder(each));
  const controllers = daemons.filter((each) => each.node === undefined && ![...store, ...api].includes(each));
  return { store, api, controllers };
}

/** @param parts those of the map that are shown */
export function ControlPlane({ parts }: { parts: Subject }) {
  const { store, api, controllers } = controlPlaneOf(usePage().view.daemons);
  const commits = store.flatMap(({ raft, rate }) => (raft?.role === 'leader' ? (rate ?? []) : []));
  const shown = (name: string) => parts.find(({ part }) => part === name);
  const only = shown('controllers')?.only;
  const cards = (daemons: readonly DaemonView[]) => daemons.map((each) => <Daemon key={each.name} daemon={each} />);
  return (
    <div class="control-plane">
      {shown('store') && (
        <Column
          title="Store (Raft)"
          class={`stores ${store.length > 1 ? 'several' : ''}`}
          note={commits.length === 0 ? '' : `${counted(Math.max(...commits), 'commit')}/s`}
        >
          {store.map((member) => (
            <StoreMember key={member.name} daemon={member} />
          ))}
        </Column>
      )}
      {shown('api') && (
        <Column title="API" class="servers">
          {cards(api)}
        </Column>
      )}
      {shown('controllers') && (
        <Column title={only === undefined ? 'Controllers and add-ons' : 'Controllers'} class="clients">
          {cards(controllers.filter(({ name }) => isNamed(name, only)))}
        </Column>
      )}
    </div>
  );
}

function Column(props: { title: string; class: string; note?: string; children: readonly ComponentChildren[] }) {
  const isSampled = usePage().view.daemons.length > 0;
  return (
    <section class={props.class}>
      <h2>
        {props.title} <small>{props.note}</small>
      </h2>
      <div class="members">
        {props.children}
        {props.children.length === 0 && <p class="soft">{isSampled ? 'None on this machine.' : 'Not known.'}</p>}
      </div>
    </section>
  );
}

/** The card of an API server, or of a daemon with a Lease, has a second line from the start, so that it never grows. */
export function Daemon({ daemon }: { daemon: DaemonView }) {
  const { name, kind, state, rate, leader, load } = daemon;
  const { status, tone } = daemonStatus(daemon);
  const isMajor = kind === 'apiserver' || holdsElections(daemon);
  // Without a fault, the requests that are pending are mostly the console's own.
  const queue = usePage().view.faults.length === 0 ? 0 : (load?.queue ?? 0);
  const requests = rate === undefined ? '' : `${counted(rate, 'request')}/s`;
  const leads = leader && state === 'running';
  const text = <span class={leads ? 'leader' : 'status name'}>{status || requests}</span>;
  return (
    <Pick id={name} class={`card daemon ${isMajor ? 'major' : ''} ${leads ? 'leads' : ''} ${tone} ${state}`}>
      <span class="line">
        <b class="name dot">{name}</b>
        {daemon.official && <span class="chip">official</span>}
        <FaultTags target={name} />
        {!isMajor && text}
        {!isMajor && <Countdowns targets={[name]} />}
      </span>
      {isMajor && (
        <span class="line">
          {text}
          {queue > 1 && <b class="queue">{count(queue)} pending</b>}
          <Countdowns targets={[name]} />
        </span>
      )}
    </Pick>
  );
}
