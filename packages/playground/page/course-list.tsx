import { type ChallengeEntry, challengeCatalog } from '../src/course/catalog.ts';
import { lessons } from '../src/course/lessons.ts';
import type { Progress } from '../src/course/progress.ts';
import { namedScene } from '../src/link/link.ts';
import type { Scene } from '../src/protocol/recording.ts';

export function CourseList(props: {
  progress: Progress;
  /** Whether the browser stores the progress. */
  isKept: boolean;
  current: Extract<Scene, { name: string }> | undefined;
  choose: (scene: Scene) => void;
  reset: () => void;
}) {
  const { progress, current } = props;
  const row = (kind: 'experiment' | 'challenge', name: string, title: string, done: string | undefined, note = '') => {
    const isCurrent = current?.kind === kind && current.name === name;
    return (
      <li key={name}>
        <button
          type="button"
          class="entry"
          aria-current={isCurrent}
          onClick={() => props.choose(namedScene(kind, name))}
        >
          <span>{title}</span> <span class={done ? 'status good' : 'status'}>{done ? `✓ ${done}` : note}</span>
        </button>
      </li>
    );
  };
  const playable = challengeCatalog.filter(({ whyNot }) => whyNot === undefined);
  const lessonsDone = lessons.filter(({ experiment }) => experiment in progress.lessons).length;
  const lessonRows = (areWarmUps: boolean) =>
    lessons
      .filter(({ isWarmUp }) => isWarmUp === areWarmUps)
      .map(({ experiment, title }) => {
        const result = progress.lessons[experiment];
        const done = result && { right: 'predicted right', wrong: 'done, try again' }[result];
        return row('experiment', experiment, title, done);
      });
  const confirmReset = () => {
    if (confirm('Forget your progress?')) props.reset();
  };
  const solved = playable.filter(({ name }) => name in progress.challenges).length;
  return (
    <section>
      <h2 tabIndex={-1}>
        Lessons <Count done={lessonsDone} of={lessons.length} />
      </h2>
      <p class="soft">Each starts a new cluster. Predict what a failure does, then watch.</p>
      <h3>Warm-up: pods and Deployments</h3>
      <ul class="list">{lessonRows(true)}</ul>
      <h3>When the cluster itself fails</h3>
      <ul class="list">{lessonRows(false)}</ul>
      <h2>
        Challenges <Count done={solved} of={playable.length} />
      </h2>
      <p class="soft">A cluster with a hidden fault, and a user's complaint. Repair it in the terminal.</p>
      <ul class="list">
        {playable.map(({ name, title, difficulty }) =>
          row('challenge', name, title, progress.challenges[name], difficulty),
        )}
      </ul>
      {challengeCatalog.map((each) => each.whyNot !== undefined && <RealOnly key={each.name} {...each} />)}
      <div class="buttons">
        <p class="soft">
          {props.isKept ? 'Your progress stays in this browser.' : 'This browser does not store your progress.'}
        </p>
        <button type="button" class="action" onClick={confirmReset}>
          Reset progress
        </button>
      </div>
    </section>
  );
}

const Count = ({ done, of }: { done: number; of: number }) => (
  <small class="soft">
    {done} of {of} done
  </small>
);

const RealOnly = ({ name, title, whyNot }: ChallengeEntry) => (
  <p class="notice">
    “{title}” needs real processes: {whyNot}. With{' '}
    <a href="docs/learn/lab/challenges.html" target="_blank" rel="noopener">
      Wherry on your machine
    </a>
    , run <code>wherry lab challenge start {name}</code>.
  </p>
);
