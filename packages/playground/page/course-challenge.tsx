import type { ComponentChildren } from 'preact';
import type { ChallengeEntry } from '../src/course/course.ts';
import { filesOf, type Prose } from '../src/course/lesson.ts';
import { useLayout, usePlayground } from './context.ts';
import { Command, Text } from './course-prose.tsx';

export function ChallengePage(props: {
  challenge: ChallengeEntry;
  /** Whether the cluster is this challenge's. */
  isRunning: boolean;
  next: ComponentChildren;
}) {
  const { status, act } = usePlayground();
  const { complaint, difficulty, hints, cause, solutionFiles } = props.challenge;
  const { check = 'none', symptom, solution = [] } = (props.isRunning && status.challenge) || {};
  const isReady = props.isRunning && status.phase === 'ready';

  const mayCheck = isReady && check !== 'running';
  const onCheck = () => {
    if (mayCheck) {
      void act({ kind: 'check' });
    }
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
        <Text of={complaint} />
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
      <Folded summary="Solution" files={solutionFiles} isOpen={check === 'solved'}>
        <Text of={cause} />
        {solution.map((line) => (
          <Command key={line} line={line} isBlock />
        ))}
      </Folded>
      {check === 'solved' && props.next}
    </>
  );
}

/** Each hint holds the next, so they open one at a time. */
const Hints = ({ hints, index }: { hints: readonly Prose[]; index: number }): ComponentChildren =>
  index < hints.length && (
    <Folded summary={`Hint ${index + 1} of ${hints.length}`} files={filesOf(hints[index] ?? [])}>
      <Text of={hints[index] ?? []} />
      <Hints hints={hints} index={index + 1} />
    </Folded>
  );

/** The files of this section come into the editor when the section is opened. */
function Folded(props: { summary: string; files: readonly string[]; isOpen?: boolean; children: ComponentChildren }) {
  const { session } = useLayout();
  return (
    <details open={props.isOpen ?? false} onToggle={() => session.files.reveal(props.files)}>
      <summary>{props.summary}</summary>
      {props.children}
    </details>
  );
}
