// The sentences above the map that tell a visitor what to do next.
import { usePage } from '@wherry/console/page';
import { namedScene } from '../src/link/link.ts';
import { useLayout, usePlayground } from './context.ts';

export function Hint() {
  const { status, open } = usePlayground();
  const { session, showTab } = useLayout();
  if (status.experiment !== undefined && status.experiment.outcome === undefined) return 'The experiment is running.';
  if (session.chapter !== undefined)
    return 'The chapter’s commands are in the terminal, and the tab Course explains them.';
  if (status.scene.kind !== 'application') return 'Select anything to look into it, or to break it.';

  const begin = () => {
    showTab('Course');
    void open(namedScene('experiment', 'pod-deleted'));
  };
  return (
    <span class="invitation">
      <b>A Kubernetes cluster, simulated in this tab.</b>{' '}
      <button type="button" class="link" onClick={begin}>
        Begin the course
      </button>
      , or select the store’s leader and kill it.
    </span>
  );
}

/** Says what the running experiment has just done or seen. */
export function Caption() {
  const { experiment, speed, election } = usePlayground().status;
  if (experiment?.caption === undefined || experiment.outcome !== undefined || election === 'slow') return null;
  return (
    <p class={`notice caption ${experiment.isCleaningUp ? 'idle' : 'busy'}`} role="status">
      {experiment.caption} {speed > 0 && speed < 1 && <b>In slow motion.</b>}
    </p>
  );
}

/** Follows the first election after the visitor has killed the store's leader, or that of a lesson. */
export function ElectionGuide() {
  const { status, showPane } = usePlayground();
  const { showTab } = useLayout();
  const { view, select } = usePage();
  const stores = view.daemons.filter(({ kind }) => kind === 'store');
  const [dead, ...alsoDead] = stores.filter(({ state }) => state === 'gone');
  const leader = stores.find(({ state, raft }) => state === 'running' && raft?.role === 'leader');
  if (status.election === undefined || view.past !== undefined || alsoDead.length > 0) return null;
  if (status.election === 'slow') {
    return (
      <p class="notice busy guide" role="status">
        <b>The election, 500 times slower.</b> A member has heard no heartbeat for a second or two, and asks for votes.
        Each arrow is a message.
      </p>
    );
  }
  if (leader === undefined || dead === undefined || status.scene.kind !== 'application') return null;
  const openCourse = () => {
    showTab('Course');
    showPane('Panel');
  };
  return (
    <p class="notice good guide" role="status">
      <b>{leader.name} leads now</b>: two of three members are a quorum. Next,{' '}
      <button type="button" class="link" onClick={() => select(dead.name)}>
        bring {dead.name} back
      </button>{' '}
      with Undo, kill a second member to lose the quorum, or{' '}
      <button type="button" class="link" onClick={openCourse}>
        begin the course
      </button>
      .
    </p>
  );
}
