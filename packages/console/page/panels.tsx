import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { ExperimentView, PastView, RunView, Some } from '../src/view/view.ts';
import { ActivityList } from './activity.tsx';
import { query, useAnswer, usePage } from './api.ts';
import { Act, Diff, ItemList, ItemRow, Log, More, Pending, Tabs } from './parts.tsx';

const SEARCH_EVERY_MS = 3_000;
const EXPERIMENTS_EVERY_MS = 10_000;
const RUN_HERE =
  'An experiment changes this cluster, and some discard its data, for example by restoring a backup. Run it?';

export interface PanelProps {
  /** More tabs, before the console's own. They stay mounted. */
  readonly tabs?: Readonly<Record<string, ComponentChildren>>;
  /** The tab to show. Without it, the panel keeps the choice itself. */
  readonly tab?: string;
  readonly onTab?: (tab: string) => void;
}

/** The side panel. It stays mounted below the inspector, so that a search is still there afterwards. */
export function Panels({ tabs = {}, tab: given, onTab }: PanelProps) {
  const { view, selected } = usePage();
  const { past } = view;
  const names = [...Object.keys(tabs), 'Activity', 'Objects', 'Experiments'];
  const [chosen, choose] = useState(names[0] ?? '');
  const tab = given ?? chosen;
  const show = (name: string) => {
    choose(name);
    onTab?.(name);
  };
  return (
    <section hidden={selected !== ''}>
      <Tabs names={names} shown={tab} show={show} />
      {Object.entries(tabs).map(([name, children]) => (
        <div key={name} hidden={name !== tab}>
          {children}
        </div>
      ))}
      {tab === 'Activity' && <ActivityList>{past && <Differences past={past} />}</ActivityList>}
      {tab === 'Objects' && <Search />}
      {tab === 'Experiments' && <Experiments />}
    </section>
  );
}

function Differences({ past: { revision, last, since } }: { past: PastView }) {
  return (
    <>
      {last !== undefined && (
        <>
          <h3>
            {last.revision === revision ? 'This revision' : `The last change before, at revision ${last.revision}`}
          </h3>
          <ItemRow item={last.item} note={last.verb} />
          <Diff text={last.diff} />
        </>
      )}
      <h3>{since.total === 0 ? 'Nothing has changed since' : 'Different now'}</h3>
      <div class="scrolls">
        {since.items.map(({ item, verb }) => (
          <ItemRow key={item.key} item={item} note={verb} />
        ))}
        <More of={since} />
      </div>
    </>
  );
}

function Search() {
  const [key, setKey] = useState('');
  const { past, stale } = usePage().view;
  const revision = past?.revision;
  const { data, error } = useAnswer<Some>(query('search', { key, revision }), SEARCH_EVERY_MS);
  return (
    <>
      <input
        type="search"
        aria-label="Find objects"
        placeholder="Kind, namespace, name or status"
        maxLength={200}
        value={key}
        onInput={(event) => setKey(event.currentTarget.value)}
      />
      {stale && <p class="notice busy">As last seen. Objects may have changed since.</p>}
      {data === undefined || error ? (
        <Pending error={error} />
      ) : (
        <ItemList list={data} empty="No object matches." isKnown={!stale} />
      )}
    </>
  );
}

function Experiments() {
  const { run, simulation } = usePage().view;
  const { data, error } = useAnswer<readonly ExperimentView[]>('experiments', EXPERIMENTS_EVERY_MS);
  if (data === undefined) {
    return <Pending error={error} />;
  }
  const isRunning = run !== undefined && run.verdict === undefined;
  const fits = ({ lacks, needsOwnCluster }: ExperimentView) => lacks.length === 0 && needsOwnCluster !== true;
  const entry = (experiment: ExperimentView) => {
    const { name, title, description, lacks, needsOwnCluster } = experiment;
    const here = fits(experiment);
    return (
      <details key={name} name="experiment">
        <summary>
          {title} <span class="soft">{name}</span>
        </summary>
        <p>{description}</p>
        {needsOwnCluster && <p class="soft">It reaches beyond objects of its own, so it leaves this cluster alone.</p>}
        {lacks.length > 0 && (
          <p class="soft">
            To watch it on the map, this cluster needs <code>{lacks.join(' ')}</code>.
          </p>
        )}
        <Act path="run" body={{ name, here }} {...(here && simulation !== undefined && { ask: RUN_HERE })}>
          {here ? 'Run on this cluster' : 'Run on a cluster of its own'}
        </Act>
      </details>
    );
  };
  const fitting = data.filter(fits);
  const others = data.filter((experiment) => !fits(experiment));
  return (
    <>
      {run !== undefined && <Run run={run} />}
      {!isRunning && (
        <>
          <h3>For this cluster</h3>
          {fitting.map(entry)}
          {others.length > 0 && <h3>For another cluster</h3>}
          {others.map(entry)}
        </>
      )}
    </>
  );
}

function Run({ run: { experiment, lines, verdict, hasReport } }: { run: RunView }) {
  const { backend } = usePage();
  return (
    <div class="run">
      <h3 aria-live="polite">
        {experiment}: {verdict ?? 'running'}
      </h3>
      <Log text={lines.join('\n')} />
      {verdict === undefined && <Act path="stop">Stop</Act>}
      {hasReport && backend.openReport !== undefined && (
        <button type="button" class="action" onClick={() => backend.openReport?.()}>
          Open the report
        </button>
      )}
      {hasReport && backend.openReport === undefined && (
        <a class="action" href="report" target="_blank" rel="noreferrer">
          Open the report
        </a>
      )}
    </div>
  );
}
