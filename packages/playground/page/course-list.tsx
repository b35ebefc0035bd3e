import type { ChallengeEntry, ForeignCourse } from '../src/course/course.ts';
import { builtInCourse } from '../src/course/lessons.ts';
import type { Progress } from '../src/course/progress.ts';
import type { Part } from './course-parts.ts';
import { Text } from './course-prose.tsx';

const predictions = { right: 'predicted right', wrong: 'done, try again' };

export function CourseList(props: {
  /** Undefined for the built-in course. */
  foreign: ForeignCourse | undefined;
  parts: readonly Part[];
  progress: Progress;
  /** Whether the browser stores the progress. */
  isKept: boolean;
  current: Part | undefined;
  choose: (part: Part) => void;
  reset: () => void;
}) {
  const { foreign, parts, progress, current } = props;
  const { title, introduction, challenges: entries } = foreign ?? builtInCourse;
  const doneOf = ({ key, lesson }: Part): string | undefined => {
    if (lesson === undefined) {
      return progress.challenges[key];
    }
    const prediction = progress.lessons[key];
    return prediction && predictions[prediction];
  };
  const list = (some: readonly Part[]) => (
    <ul class="list">
      {some.map((part) => (
        <li key={part.file}>
          <button type="button" class="entry" aria-current={part === current} onClick={() => props.choose(part)}>
            <span>{part.title}</span>{' '}
            <span class={doneOf(part) ? 'status good' : 'status'}>
              {doneOf(part) ? `✓ ${doneOf(part)}` : part.challenge?.difficulty}
            </span>
          </button>
        </li>
      ))}
    </ul>
  );
  const heading = (text: string, some: readonly Part[]) => (
    <h2 tabIndex={-1}>
      {text}{' '}
      <small class="soft">
        {some.filter(doneOf).length} of {some.length} done
      </small>
    </h2>
  );
  const confirmReset = () => {
    if (confirm('Forget your progress?')) {
      props.reset();
    }
  };
  const lessons = parts.filter(({ lesson }) => lesson !== undefined);
  const challenges = parts.filter(({ challenge }) => challenge !== undefined);
  return (
    <section>
      {title !== undefined && <h2 tabIndex={-1}>{title}</h2>}
      <Text of={introduction} />
      {lessons.length > 0 && (
        <>
          {heading('Lessons', lessons)}
          <p class="soft">Each starts a new cluster. Predict what a failure does, then watch.</p>
          {foreign === undefined ? (
            <>
              <h3>Warm-up: pods and Deployments</h3>
              {list(lessons.filter(({ lesson }) => lesson?.isWarmUp))}
              <h3>When the cluster itself fails</h3>
              {list(lessons.filter(({ lesson }) => !lesson?.isWarmUp))}
            </>
          ) : (
            list(lessons)
          )}
        </>
      )}
      {challenges.length > 0 && (
        <>
          {heading('Challenges', challenges)}
          <p class="soft">A cluster with a hidden fault, and a user's complaint. Repair it in the terminal.</p>
          {list(challenges)}
        </>
      )}
      {entries.map(
        (each) => each.whyNot !== undefined && <RealOnly key={each.file} {...each} isBuiltIn={foreign === undefined} />,
      )}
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

const RealOnly = ({ name, title, whyNot, isBuiltIn }: ChallengeEntry & { isBuiltIn: boolean }) => (
  <p class="notice">
    “{title}” needs real processes: {whyNot}.{' '}
    {isBuiltIn && (
      <>
        With{' '}
        <a href="docs/learn/lab/challenges.html" target="_blank" rel="noopener">
          Wherry on your machine
        </a>
        , run <code>wherry lab challenge start {name}</code>.
      </>
    )}
  </p>
);
