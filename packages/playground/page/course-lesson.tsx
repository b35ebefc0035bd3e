import { roughly } from '@wherry/formats/duration';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { afterAnswer, CHOICE_LETTERS, filesOf, type Lesson } from '../src/course/lesson.ts';
import type { ExperimentStatus } from '../src/protocol/status.ts';
import { useLayout, usePlayground } from './context.ts';
import { Text } from './course-prose.tsx';

const RUNNING = 'Watch the map.';

export function LessonPage(props: {
  lesson: Lesson;
  /** Whether the cluster is this lesson's. */
  isRunning: boolean;
  next: ComponentChildren;
}) {
  const { lesson } = props;
  const { status, act, play, openReport, showPane } = usePlayground();
  const { session } = useLayout();
  const choice = props.isRunning ? session.prediction : undefined;
  const run = props.isRunning && status.experiment?.name === lesson.experiment ? status.experiment : undefined;
  const outcome = run?.outcome;
  const hasPassed = outcome?.verdict === 'passed';
  const isAnswered = outcome === undefined ? run?.hasResult === true : hasPassed;
  const notice = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (run === undefined || choice === undefined) {
      return;
    }
    notice.current?.scrollIntoView({ block: 'start' });
    showPane(outcome === undefined && !isAnswered ? 'Map' : 'Panel');
  }, [run === undefined, isAnswered, outcome === undefined]);
  useEffect(() => {
    if (isAnswered) {
      session.files.reveal(filesOf(afterAnswer(lesson)));
    }
  }, [isAnswered]);

  const isReady = props.isRunning && status.phase === 'ready';
  const mayRun = isReady && choice !== undefined && run === undefined;
  // A link can open in the middle of the run, and one can still predict then.
  const isDecided = isAnswered || outcome !== undefined || (run !== undefined && choice !== undefined);
  const [tone, message] = noticeOf({ isReady, isPaused: status.speed === 0, run, choice, right: lesson.right });
  const playRest = () => {
    play();
    showPane('Map');
  };
  const toneOf = (index: number): string => {
    if (!isAnswered) {
      return '';
    }
    if (index === lesson.right) {
      return 'good';
    }
    return index === choice ? 'bad' : '';
  };
  return (
    <>
      <Text of={lesson.introduction} />
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (mayRun) {
            void act({ kind: 'experiment' });
          }
        }}
      >
        <h3>Predict</h3>
        <fieldset>
          <legend>
            <Text of={lesson.question} />
          </legend>
          {lesson.choices.map((text, index) => (
            <label key={index} class={`choice ${toneOf(index)}`}>
              <input
                type="radio"
                name="prediction"
                checked={choice === index}
                disabled={!props.isRunning || (isDecided && choice !== index)}
                onChange={() => {
                  session.predict(index);
                  notice.current?.scrollIntoView({ block: 'nearest' });
                }}
              />
              <span>
                <b>{CHOICE_LETTERS[index]}.</b> <Text of={text} />
              </span>
            </label>
          ))}
        </fieldset>
        <button type="submit" class="action primary" aria-disabled={!mayRun}>
          Run the experiment
        </button>
      </form>
      <p class={`notice ${tone}`} role="status" ref={notice}>
        {message}
      </p>
      {isAnswered && <Text of={lesson.explanation} />}
      {(isAnswered || outcome !== undefined) && <h3>What happened</h3>}
      {run !== undefined && <Narration {...run} />}
      {isAnswered && outcome === undefined && (
        <p class="play-rest">
          <button type="button" class="action" aria-disabled={status.speed > 0} onClick={playRest}>
            Play the rest
          </button>{' '}
          <span class="soft">
            {lesson.exercises.length === 0 ? 'The report follows' : 'The report and the exercises follow'} at its end.
          </span>
        </p>
      )}
      {outcome !== undefined && (
        <>
          <Story {...outcome} />
          <p>
            <button type="button" class="action" onClick={openReport}>
              Open the report
            </button>
          </p>
        </>
      )}
      {hasPassed && lesson.exercises.length > 0 && (
        <>
          <h3>Try it</h3>
          <Text of={lesson.exercises} />
        </>
      )}
      {isAnswered && (
        <>
          {lesson.questions.length > 0 && <h3>Questions</h3>}
          {lesson.questions.map(({ question, answer }, index) => (
            <details key={index}>
              <summary>
                <Text of={question} />
              </summary>
              <p>
                <Text of={answer} />
              </p>
            </details>
          ))}
          {lesson.source.length > 0 && <h3>The source that acted</h3>}
          <Text of={lesson.source} />
          {props.next}
        </>
      )}
    </>
  );
}

interface LessonState {
  readonly isReady: boolean;
  readonly isPaused: boolean;
  readonly run: ExperimentStatus | undefined;
  /** The student's answer and the right one, as indexes of the choices. */
  readonly choice: number | undefined;
  readonly right: number;
}

function noticeOf({ isReady, isPaused, run, choice, right }: LessonState): readonly [tone: string, message: string] {
  if (!isReady) {
    return ['quiet', 'The cluster is starting…'];
  }
  if (run === undefined) {
    return ['quiet', choice === undefined ? 'Choose an answer first.' : ''];
  }
  if (run.outcome === undefined && !run.hasResult) {
    return ['busy', isPaused ? 'The experiment is paused.' : RUNNING];
  }
  const verdict = run.outcome?.verdict ?? 'passed';
  if (verdict !== 'passed') {
    return ['bad', `This run did not go as the lesson expects (${verdict}). Start again.`];
  }
  const answer = `The answer is ${CHOICE_LETTERS[right]}.`;
  if (choice === undefined) {
    return ['idle', answer];
  }
  return choice === right ? ['good', 'You predicted right.'] : ['bad', `Not this time. ${answer}`];
}

/** The sentences that were above the map, each with its time. */
function Narration({ told, problem, hasResult, outcome }: ExperimentStatus) {
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    list.current?.scrollTo({ top: list.current.scrollHeight });
  }, [told.length]);
  return (
    <ol
      class={outcome === undefined && !hasResult ? 'narration live' : 'narration'}
      aria-label="What happened"
      ref={list}
    >
      {told.map(({ afterMs, text }, index) => (
        <li key={index}>
          <span class="soft figures">{roughly(afterMs)}</span> <span>{text}</span>
        </li>
      ))}
      {problem !== undefined && <li class="notice bad">{problem}</li>}
    </ol>
  );
}

const phaseTones = { fault: 'bad', detection: 'busy', reaction: 'term-1', impact: 'term-2', recovery: 'good' };

const Story = ({ answer = [], episodes, violations }: NonNullable<ExperimentStatus['outcome']>) => (
  <>
    {answer.map((line) => (
      <p key={line}>{line}</p>
    ))}
    <details>
      <summary>In detail, from the daemons’ logs</summary>
      {episodes.map((lines, episode) => (
        <ol key={episode} class="activity">
          {lines.map(({ phase, afterMs, text }, index) => (
            <li key={index} class={phaseTones[phase]}>
              <span class="soft figures">
                {phase} · {afterMs === undefined ? 'overall' : roughly(afterMs)}
              </span>
              {text}
            </li>
          ))}
        </ol>
      ))}
    </details>
    {violations.map((violation) => (
      <p key={violation} class="notice bad">
        Violated: {violation}
      </p>
    ))}
  </>
);
