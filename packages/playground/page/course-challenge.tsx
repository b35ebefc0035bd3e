import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { ChallengeEntry } from '../src/course/course.ts';
import { usePlayground } from './context.ts';
import { Command, PlainText } from './course-prose.tsx';

export function ChallengePage(props: {
  challenge: ChallengeEntry;
  /** Whether the cluster is this challenge's. */
  isRunning: boolean;
  onSolved: () => void;
  next: ComponentChildren;
}) {
  const { status, act } = usePlayground();
  const { complaint, difficulty, hints, cause } = props.challenge;
  const { check = 'none', symptom, solution = [] } = (props.isRunning && status.challenge) || {};
  const isReady = props.isRunning && status.phase === 'ready';
  useEffect(() => {
    if (check === 'solved') props.onSolved();
  }, [check]);

  const mayCheck = isReady && check !== 'running';
  const onCheck = () => {
    if (mayCheck) void act({ kind: 'check' });
  };
  const [tone, verdict] = {
    none: ['quiet', 'Any repair counts, if it keeps what the complaint says must stay.'],
    running: ['busy', 'Checking…'],
    solved: ['good', 'Repaired.'],
    unsolved: ['bad', `Not repaired. ${symptom}`],
  }[check];
  return (
    <>
      <p class="soft">Challenge, {difficulty}. A user writes:</p>
      <blockquote>
        <PlainText of={complaint} />
      </blockquote>
      <p>
        Find the cause and repair it in the terminal. Good first commands are <Command line="kubectl get pods -A" />,{' '}
        <Command line="kubectl events -A" /> and <Command line="wherry status" />. The nodes here are hollow, as their
        names say: they report on their pods, and run no program.
      </p>
      <button type="button" class="action primary" aria-disabled={!mayCheck} onClick={onCheck}>
        Check
      </button>
      <p class={`notice ${isReady ? tone : 'quiet'}`} role="status">
        {isReady ? verdict : 'The cluster is starting…'}
      </p>
      <Hints hints={hints} index={0} />
      <details open={check === 'solved'}>
        <summary>Solution</summary>
        <PlainText of={cause} />
        {solution.map((line) => (
          <Command key={line} line={line} isBlock />
        ))}
      </details>
      {check === 'solved' && props.next}
    </>
  );
}

/** Each hint holds the next, so they open one at a time. */
const Hints = ({ hints, index }: { hints: readonly string[]; index: number }): ComponentChildren =>
  index < hints.length && (
    <details>
      <summary>
        Hint {index + 1} of {hints.length}
      </summary>
      <PlainText of={hints[index] ?? ''} />
      <Hints hints={hints} index={index + 1} />
    </details>
  );
