import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { DaemonView, ObjectView, Section, Tone } from '../src/view/view.ts';
import { DaemonActions, ObjectActions } from './actions.tsx';
import { query, useAnswer, usePage } from './api.ts';
import { daemonStatus } from './daemon-status.tsx';
import { LoadCharts } from './load.tsx';
import { clockTime, Diff, ItemList, More, Nothing, Pending, Sections, Tabs } from './parts.tsx';

const OBJECT_EVERY_MS = 1_500;
const LOG_EVERY_MS = 3_000;
const tabs = ['YAML', 'Changes', 'Events', 'Logs', 'Why', 'Related'] as const;

/** The selected object or daemon. It takes the focus when it opens, and gives it back when it closes. */
export function Inspector() {
  const { view, selected, select } = usePage();
  const close = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const opener = document.activeElement as HTMLElement | null;
    close.current?.focus({ preventScroll: true });
    return () => opener?.focus({ preventScroll: true });
  }, []);
  const daemon = view.daemons.find(({ name }) => name === selected);
  return (
    <section class="inspector" aria-label="Details">
      <button ref={close} type="button" class="action close" onClick={() => select('')}>
        Close
      </button>
      {daemon === undefined ? <ObjectDetails /> : <DaemonDetails daemon={daemon} />}
    </section>
  );
}

function Title(props: { kind: string; name: string; status: string; tone: Tone; children: ComponentChildren }) {
  const isPast = usePage().view.past !== undefined;
  return (
    <>
      <p class="soft">{props.kind}</p>
      <h2>{props.name}</h2>
      {props.status !== '' && <p class={`dot ${props.tone}`}>{props.status}</p>}
      {!isPast && props.children}
    </>
  );
}

function DaemonDetails({ daemon }: { daemon: DaemonView }) {
  const { name, kind, raft } = daemon;
  const { view } = usePage();
  const load = view.load?.find((history) => history.daemon === name);
  const atMs = view.past?.atMs === undefined ? undefined : Math.floor(view.past.atMs);
  const stateOf = (index: number): string => {
    if (index > (raft?.committed ?? 0)) {
      return 'not committed';
    }
    return index > (raft?.applied ?? 0) ? 'committed' : 'applied';
  };
  return (
    <>
      <Title kind={kind} name={name} {...daemonStatus(daemon)}>
        <DaemonActions daemon={daemon} />
      </Title>
      {load !== undefined && <LoadCharts history={load} />}
      {raft?.entries !== undefined && (
        <table>
          <caption>The end of its Raft log</caption>
          <tr>
            {['Index', 'Term', 'Entry', 'State'].map((heading) => (
              <th key={heading}>{heading}</th>
            ))}
          </tr>
          {raft.entries.toReversed().map(({ index, term, what }) => (
            <tr key={index}>
              <td>{index}</td>
              <td>{term}</td>
              <td>{what}</td>
              <td>{stateOf(index)}</td>
            </tr>
          ))}
        </table>
      )}
      {view.past !== undefined && atMs === undefined && <p class="soft">As of now: this revision has no time.</p>}
      <Sections path={query('daemon-log', { key: name, atMs })} everyMs={LOG_EVERY_MS} />
    </>
  );
}

function ObjectDetails() {
  const { view, selected: key, travel } = usePage();
  const revision = view.past?.revision;
  const [tab, setTab] = useState<(typeof tabs)[number]>(revision === undefined ? 'YAML' : 'Changes');
  const { data, error } = useAnswer<ObjectView>(query('object', { key, revision }), OBJECT_EVERY_MS);
  if (data === undefined) {
    return <Pending error={error} />;
  }
  const { item, note, stale, yaml, changes, diffToNow, events, related } = data;
  return (
    <>
      <Title {...item} kind={item.namespace === '' ? item.kind : `${item.kind} in ${item.namespace}`}>
        {note === undefined && <ObjectActions item={item} related={related.items} />}
      </Title>
      {(error ?? note) !== undefined && <p class="notice busy">{error ?? note}</p>}
      {view.notSimulated?.[key] !== undefined && <p class="notice busy">{view.notSimulated[key]}</p>}
      {stale && <p class="notice busy">As last seen. It may have changed since.</p>}
      <Tabs names={tabs} shown={tab} show={setTab} />
      {revision !== undefined && ['Events', 'Logs', 'Why'].includes(tab) && <p class="soft">As of now.</p>}
      {tab === 'YAML' && (key.startsWith('secrets/') ? <SecretYaml hidden={yaml} /> : <pre>{yaml}</pre>)}
      {tab === 'Changes' && (
        <>
          {diffToNow !== undefined && <h3>From revision {revision} to now</h3>}
          {diffToNow !== undefined && <Diff text={diffToNow || 'No difference.'} />}
          {changes.items.map(({ revision: at, verb, atMs, diff }) => (
            <div key={at}>
              <h3>
                <button type="button" class="link" onClick={() => travel(at)}>
                  Revision {at}
                </button>{' '}
                {verb} {atMs !== undefined && <span class="soft">{clockTime(atMs)}</span>}
              </h3>
              <Diff text={diff} />
            </div>
          ))}
          {changes.total === 0 && <p class="soft">No change to it is recorded up to here.</p>}
          <More of={changes} />
        </>
      )}
      {tab === 'Events' &&
        events.map((event) => (
          <p key={event.key} class={`event dot ${event.tone}`}>
            {event.status}
          </p>
        ))}
      {tab === 'Events' && events.length === 0 && <Nothing text="No events." isKnown={!view.stale} />}
      {tab === 'Logs' && <Sections path={query('logs', { key })} everyMs={LOG_EVERY_MS} />}
      {tab === 'Why' && <Sections path={query('why', { key })} />}
      {tab === 'Related' && (
        <ItemList list={related} empty="It has no owner, and owns nothing." isKnown={!view.stale} />
      )}
    </>
  );
}

/** A console is often on a shared screen, so values are fetched only on request. */
function SecretYaml({ hidden }: { hidden: string }) {
  const { backend, selected: key } = usePage();
  const [shown, setShown] = useState<Section>();
  const reveal = () =>
    backend
      .request<Section>('reveal', { key })
      .then(setShown, ({ message }: Error) => setShown({ title: message, text: hidden }));
  return (
    <>
      <button type="button" class="action" onClick={() => (shown === undefined ? reveal() : setShown(undefined))}>
        {shown === undefined ? 'Show values' : 'Hide values'}
      </button>
      {shown !== undefined && <h3>{shown.title}</h3>}
      <pre>{shown?.text ?? hidden}</pre>
    </>
  );
}
