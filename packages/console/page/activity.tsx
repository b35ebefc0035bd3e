import type { ComponentChildren } from 'preact';
import type { Activity, ActivityRow, StoryView } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { clockTime, counted, duration, More } from './parts.tsx';

/** The stories of the last faults, then what people changed and daemons did. */
export function ActivityList({ children }: { children: ComponentChildren }) {
  const { stories, activity, past } = usePage().view;
  return (
    <>
      {stories.map((story, index) => (
        <Story key={story.fromMs} story={story} isNewest={index === 0} />
      ))}
      {children}
      {past ? <h3>Logged up to then</h3> : stories.length > 0 && <h3>Changes and decisions</h3>}
      <ol class="activity">
        {activity.map((row) => (
          <li key={`${row.atMs} ${row.lane} ${row.text}`} class={`logged-${row.kind}`}>
            <Logged {...row} />
            <Repeats {...row} />
          </li>
        ))}
        {activity.length === 0 && <li class="soft">The daemons’ logs have nothing up to this time.</li>}
      </ol>
    </>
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

const Repeats = ({ repeats }: ActivityRow) =>
  repeats && (
    <details class="repeats">
      <summary class="soft figures">
        {counted(repeats.total, 'more time')}, until {clockTime(repeats.lastMs)}
      </summary>
      {repeats.items.map((repeat, index) => (
        <p key={index}>
          <Logged {...repeat} />
        </p>
      ))}
      <More of={repeats} />
    </details>
  );

function Story({ story: { title, fromMs, lines }, isNewest }: { story: StoryView; isNewest: boolean }) {
  return (
    <details class="fault-story" open={isNewest}>
      <summary>
        <b>{title}</b> <span class="soft figures">{clockTime(fromMs)}</span>
      </summary>
      {[...Map.groupBy(lines, ({ phase }) => phase)].map(([phase, own]) => (
        <section key={phase} class={`told-${phase}`}>
          <h4>{phase}</h4>
          {own.map(({ atMs, lane, text }) => (
            <p key={`${atMs} ${text}`}>
              <span class="soft figures">
                +{duration(Math.max(0, atMs - fromMs))} <b>{lane}</b>
              </span>{' '}
              {text}
            </p>
          ))}
        </section>
      ))}
    </details>
  );
}
