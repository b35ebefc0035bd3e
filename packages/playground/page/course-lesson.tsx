import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { CHOICE_LETTERS, type Lesson } from '../src/course/lesson.ts';
import type { ExperimentStatus } from '../src/protocol/status.ts';
import { useLayout, usePlayground } from './context.ts';
import { Text } from './course-prose.tsx';

const RUNNING = 'Watch the map, and the steps below.';

export function LessonPage(props: {
  lesson: Lesson;
  /** Whether the cluster is this lesson's. */
  isRunning: boolean;
  onDone: (prediction: 'right' | 'wrong') => void;
  next: ComponentChildren;
}) {
  const { lesson } = props;
  const { status, act, openReport, showPane } = usePlayground();
  const [choice, setChoice] = useState<number>();
  const run = props.isRunning && status.experiment?.name === lesson.experiment ? status.experiment : undefined;
  const outcome = run?.outcome;
  const hasPassed = outcome?.verdict === 'passed';
  const { session } = useLayout();
  const notice = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (run === undefined || choice === undefined) return;
    notice.current?.scrollIntoView({ block: 'start' });
    showPane(outcome === undefined ? 'Map' : 'Panel');
    if (hasPassed) props.onDone(choice === lesson.right ? 'right' : 'wrong');
  }, [run === undefined, outcome === undefined]);

  const isReady = props.isRunning && status.phase === 'ready';
  const mayRun = isReady && choice !== undefined && run === undefined;
  // A link can open in the middle of the run, and one can still predict then.
  const isDecided = outcome !== undefined || (run !== undefined && choice !== undefined);
  const [tone, message] = noticeOf({ isReady, isPaused: status.speed === 0, run, choice, right: lesson.right });
  const toneOf = (index: number): string => {
    if (!hasPassed) return '';
    if (index === lesson.right) return 'good';
    return index === choice ? 'bad' : '';
  };
  return (
    <>
      <Text of={lesson.introduction} />
      <form
        onSubmit={(event) => {
          event.preventDefault();
          if (!mayRun) return;
          session.call('followExperiment').catch(session.complain);
          void act({ kind: 'experiment' });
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
                disabled={isDecided && choice !== index}
                onChange={() => {
                  setChoice(index);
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
        {hasPassed && <Text of={lesson.choices[lesson.right] ?? []} />}
      </p>
      {outcome?.point && <p class="point">{outcome.point}</p>}
      {run !== undefined && !hasPassed && <Steps steps={run.steps} isLive />}
      {hasPassed && <Text of={lesson.explanation} />}
      {outcome !== undefined && (
        <>
          <button type="button" class="action" onClick={openReport}>
            Open the report
          </button>
          <Story {...outcome} />
        </>
      )}
      {hasPassed && (
        <>
          <details>
            <summary>The experiment's steps</summary>
            <Steps steps={run?.steps ?? []} />
          </details>
          <h3>Try it</h3>
          <Text of={lesson.exercises} />
          <h3>Questions</h3>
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
          <h3>The source that acted</h3>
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
  if (!isReady) return ['quiet', 'The cluster is starting…'];
  if (run === undefined) return ['quiet', choice === undefined ? 'Choose an answer first.' : ''];
  if (run.outcome === undefined) return ['busy', isPaused ? 'The experiment is paused.' : RUNNING];
  const { verdict } = run.outcome;
  if (verdict !== 'passed') return ['bad', `This run did not go as the lesson expects (${verdict}). Start again.`];
  const answer = `The answer is ${CHOICE_LETTERS[right]}: `;
  if (choice === undefined) return ['idle', answer];
  return choice === right ? ['good', `You predicted right. ${answer}`] : ['bad', `Not this time. ${answer}`];
}

const isWorthShowing = ({ what, note, problem }: ExperimentStatus['steps'][number]): boolean =>
  !what.startsWith('wait ') || (note ?? problem) !== undefined;

/** The report has the regular expressions and the fields that a step waits for. */
const withoutPatterns = (what: string): string =>
  what
    .replace(/ logged "\^.*/, ' logged it')
    .replace(/ (prints|contains) (\{|.*[\\^[(]).*/, ' is as expected')
    .replace(/\{\{(\w+)\}\}/g, '<$1>');

function Steps({ steps, isLive = false }: { steps: ExperimentStatus['steps']; isLive?: boolean }) {
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    list.current?.scrollTo({ top: list.current.scrollHeight });
  }, [steps.length]);
  return (
    <ol class={isLive ? 'activity live' : 'activity'} aria-label="Steps" ref={list}>
      {steps.filter(isWorthShowing).map(({ what, note, problem }, index) => (
        <li key={index} class={problem === undefined ? 'good' : 'bad'}>
          {withoutPatterns(what)}
          <span class="soft">{problem ?? note}</span>
        </li>
      ))}
    </ol>
  );
}

const phaseTones = { fault: 'bad', detection: 'busy', reaction: 'term-1', impact: 'term-2', recovery: 'good' };

const Story = ({ episodes, violations }: NonNullable<ExperimentStatus['outcome']>) => (
  <>
    <h3>What happened</h3>
    {episodes.map((lines, episode) => (
      <details key={episode} open>
        <summary>{lines[0]?.text}</summary>
        <ol class="activity">
          {lines.slice(1).map(({ phase, afterMs, text }, index) => (
            <li key={index} class={phaseTones[phase]}>
              <span class="soft figures">
                {phase} · {afterMs === undefined ? 'overall' : `${(afterMs / 1000).toFixed(1)} s`}
              </span>
              {text}
            </li>
          ))}
        </ol>
      </details>
    ))}
    {violations.map((violation) => (
      <p key={violation} class="notice bad">
        Violated: {violation}
      </p>
    ))}
  </>
);
