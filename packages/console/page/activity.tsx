import { roughly } from '@wherry/formats/duration';
import type { ComponentChildren } from 'preact';
import type { Activity, ActivityRow, StoryView } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { clockTime, counted, More } from './parts.tsx';

/** The stories of the last faults, then what people changed and daemons did. */
export function ActivityList({ children }: { children: ComponentChildren }) {
  const { stories, activity, past } = usePage().view;
  const isTimeKnown = past === undefined || past.atMs !== undefined;
  const nothing = isTimeKnown
    ? 'The console has read nothing from the daemons’ logs up to this time.'
    : 'Not known, since the time of this revision is not.';
  return (
    <>
      {stories.map((story, index) => (
        <Story key={story.fromMs} story={story} isNewest={index === 0} />
      ))}
      {children}
      {past !== undefined && <h3>Logged up to then</h3>}
      {past === undefined && stories.length > 0 && <h3>Changes and decisions</h3>}
      <ol class="activity">
        {withWarningsJoined(activity).map((rows) => (
          <Rows key={keyOf(rows.at(-1) as Activity)} rows={rows} />
        ))}
        {activity.length === 0 && <li class="soft">{nothing}</li>}
      </ol>
    </>
  );
}

const keyOf = ({ atMs, lane, text }: Activity): string => `${atMs} ${lane} ${text}`;

function withWarningsJoined(rows: readonly ActivityRow[]): readonly (readonly ActivityRow[])[] {
  const groups: ActivityRow[][] = [];
  for (const row of rows) {
    const last = groups.at(-1);
    if (row.kind === 'problem' && last?.[0]?.kind === 'problem') {
      last.push(row);
    } else {
      groups.push([row]);
    }
  }
  return groups;
}

/** Shows one row, or a group of consecutive warnings. */
function Rows({ rows }: { rows: readonly ActivityRow[] }) {
  const oldest = rows.at(-1) as ActivityRow;
  const total = rows.reduce((sum, { repeats }) => sum + 1 + (repeats?.total ?? 0), 0);
  const all = rows.map((row) => (
    <div key={keyOf(row)}>
      <Logged {...row} />
      <Repeats {...row} />
    </div>
  ));
  return (
    <li class={`logged-${oldest.kind}`}>
      {rows.length === 1 ? (
        all
      ) : (
        <details class="repeats">
          <summary>
            {counted(total, 'warning')} since {clockTime(oldest.atMs)}
          </summary>
          {all}
        </details>
      )}
    </li>
  );
}

const Logged = ({ atMs, lane, text }: Activity) => (
  <>
    <span class="soft figures">
      {clockTime(atMs)} <b>{lane}</b>
    </span>
    {text}
  </>
);

function Repeats({ repeats }: ActivityRow) {
  if (repeats === undefined) {
    return null;
  }
  const summary = `${counted(repeats.total, 'more time')}, until ${clockTime(repeats.lastMs)}`;
  if (repeats.items.length === 0) {
    return <span class="soft figures">{summary}</span>;
  }
  return (
    <details class="repeats">
      <summary class="soft figures">{summary}</summary>
      {repeats.items.map((repeat) => (
        <div key={keyOf(repeat)}>
          <Logged {...repeat} />
        </div>
      ))}
      <More of={repeats} />
    </details>
  );
}

/** A sentence about a fault or its impact has its own subject. */
const hasSubject = (phase: string, text: string): boolean =>
  ['fault', 'outage', 'impact'].includes(phase) ||
  /^(The (fault|API|application)|Ready again|\S+ runs again)/.test(text);

function Story({ story, isNewest }: { story: StoryView; isNewest: boolean }) {
  const { title, fromMs, lines, notKnown } = story;
  return (
    <details class="fault-story" open={isNewest}>
      <summary>
        <b>{title}</b> <span class="soft figures">{clockTime(fromMs)}</span>
      </summary>
      {lines.map(({ phase, atMs, lane, text }, index) => (
        <section key={`${atMs} ${text}`} class={`told-${phase}`}>
          {phase !== lines[index - 1]?.phase && <h4>{phase}</h4>}
          <p>
            <span class="soft figures">
              +{roughly(Math.max(0, atMs - fromMs))} {!hasSubject(phase, text) && <b>{lane}</b>}
            </span>{' '}
            {text}
          </p>
        </section>
      ))}
      {notKnown.map((text) => (
        <p key={text} class="soft">
          {text}
        </p>
      ))}
    </details>
  );
}
