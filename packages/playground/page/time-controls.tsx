import { usePage } from '@wherry/console/page';
import { useLayout, usePlayground } from './context.ts';
import { useKey } from './effects.ts';

const speeds: readonly (readonly [number, string])[] = [
  [0.001, '1/1000'],
  [0.002, '1/500'],
  [0.01, '1/100'],
  [0.1, '1/10'],
  [1, 'Real time'],
  [10, '10 ×'],
  [60, '60 ×'],
  [Infinity, 'Fastest'],
];

/** If the speed that is reached is below this share of the chosen speed, the page shows it. */
const BEHIND_SHARE = 0.8;

/** `1:02:03`, and in slow motion with milliseconds. */
function elapsed(us: number, isSlow: boolean): string {
  const time = new Date(us / 1000).toISOString().slice(14, isSlow ? 23 : 19);
  return `${Math.floor(us / 3_600e6)}:${time}`;
}

export function TimeControls() {
  const { status, pause, play } = usePlayground();
  const { session, showTab } = useLayout();
  const { view } = usePage();
  const { phase, speed, playSpeed, reached, nowUs, epochMs, isSkipping } = status;
  const isPaused = speed === 0 && !isSkipping;
  const choose = (chosen: number) => session.call('setSpeed', chosen).catch(session.complain);
  const disabled = phase !== 'ready';
  const step = () => {
    // The text of a lesson, a challenge or a chapter stays in view. The map shows the messages too.
    if (status.scene.kind === 'application' && session.chapter === undefined) {
      showTab('Messages');
    }
    session.call('step', session.skipsRoutine).catch(session.complain);
  };
  const playOrPause = isPaused ? play : pause;
  useKey('p', () => disabled || playOrPause());
  useKey('s', () => disabled || step());
  const skip = () => session.call('skip').then((text) => session.say(text), session.complain);
  const pastMs = view.past?.atMs;
  const rewind = (atMs: number) => session.rewind(atMs).catch(session.complain);
  const shownUs = pastMs === undefined ? nowUs : Math.max(0, pastMs - epochMs) * 1000;
  const isBehind = speed > 1 && reached > 0 && reached < speed * BEHIND_SHARE;
  const choices = [...speeds];
  const isListed = speeds.some(([each]) => each === playSpeed);
  if (!isListed) {
    choices.push([playSpeed, `${playSpeed} ×`]);
  }
  return (
    <fieldset class="time" aria-label="Virtual time">
      <button
        type="button"
        class="action play"
        disabled={disabled}
        title="Key: P"
        aria-keyshortcuts="P"
        onClick={playOrPause}
      >
        {isPaused ? 'Play' : 'Pause'}
      </button>
      <button
        type="button"
        class="action"
        disabled={disabled}
        title="Until the next message is sent. Key: S"
        aria-keyshortcuts="S"
        onClick={step}
      >
        Step
      </button>
      <button
        type="button"
        class="action"
        disabled={disabled}
        aria-busy={isSkipping}
        title="Skip to the next thing that happens"
        onClick={skip}
      >
        Skip
      </button>
      <select
        aria-label="Speed"
        disabled={disabled}
        value={playSpeed}
        onChange={({ currentTarget }) => choose(Number(currentTarget.value))}
      >
        {choices.map(([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
      <span class="figures elapsed" title="Virtual time since the cluster was made">
        {elapsed(shownUs, speed < 1)}
        {isBehind && <span class="soft"> at {Math.round(reached)} ×</span>}
      </span>
      {pastMs !== undefined && (
        <button type="button" class="action primary" disabled={disabled} onClick={() => rewind(pastMs)}>
          Go back to here
        </button>
      )}
    </fieldset>
  );
}
