// What the page shows by itself: the state of time, toasts, and the splash screen.
import type { ComponentChildren } from 'preact';
import { useEffect } from 'preact/hooks';
import type { KeptRun } from '../src/link/kept-runs.ts';
import type { RunStatus } from '../src/protocol/status.ts';
import { useLayout, usePlayground } from './context.ts';
import type { Session } from './session.ts';

const TOAST_MS = 10_000;

/** Says why the cluster does not move as usual. */
export function TimeNotice() {
  const text = timeText(usePlayground().status, useLayout().session.replayUntilUs);
  return (
    <div class="time-notice" role="status">
      {text !== '' && <span class="chip dot busy">{text}</span>}
    </div>
  );
}

function timeText({ phase, speed, nowUs, isCommandRunning, isSkipping }: RunStatus, replayUntilUs: number): string {
  if (phase === 'starting') {
    return '';
  }
  if (phase === 'replaying') {
    return `Replaying the run: ${Math.floor((100 * nowUs) / replayUntilUs)} %`;
  }
  if (isSkipping) {
    return 'Running ahead…';
  }
  if (speed !== 0) {
    return '';
  }
  return isCommandRunning ? 'Time is paused, so the command waits. Step, or play.' : 'Time is paused.';
}

/** A toast that only informs goes away by itself. The others stay until they are dismissed. */
export function ToastNotice() {
  const { session } = useLayout();
  const { toast } = usePlayground();
  const dismiss = () => session.say(undefined);
  useEffect(() => {
    if (toast?.tone !== 'idle') {
      return undefined;
    }
    const timer = setTimeout(dismiss, TOAST_MS);
    return () => clearTimeout(timer);
  }, [toast]);
  const returnTo = (run: KeptRun) => {
    dismiss();
    session.returnTo(run);
  };
  const earlierRun = toast?.earlierRun;
  return (
    <div role={toast?.tone === 'bad' ? 'alert' : 'status'}>
      {toast !== undefined && (
        <div class={`toast notice ${toast.tone}`}>
          <span>{toast.text}</span>
          {earlierRun !== undefined && (
            <button type="button" class="action" onClick={() => returnTo(earlierRun)}>
              Return to it
            </button>
          )}
          <button type="button" class="action" onClick={dismiss}>
            Dismiss
          </button>
        </div>
      )}
    </div>
  );
}

/** How far the start of a cluster has come. */
export function StartProgress() {
  const { text = '', share = 0 } = usePlayground().start?.progress ?? {};
  return (
    <div class="starting">
      <progress aria-label="Start of the cluster" value={share} />
      <p class="soft figures">{text}</p>
    </div>
  );
}

export const Splash = ({ session }: { session: Session }): ComponentChildren => (
  <main class="splash">
    <h1>
      Wherry <span class="soft">playground</span>
    </h1>
    <p role="status">A Kubernetes cluster is starting in this tab. Nothing is installed, and nothing leaves it.</p>
    <StartProgress />
    {location.hash !== '' && (
      <button type="button" class="link" onClick={() => session.open({ kind: 'application' })}>
        Start a new cluster in place of this link’s
      </button>
    )}
    <ToastNotice />
  </main>
);
