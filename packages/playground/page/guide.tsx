// The sentences above the map that tell a visitor what to do next.
import { usePage } from '@wherry/console/page';
import { useLayout, usePlayground } from './context.ts';
import { firstScene } from './site-course.ts';

export function Hint() {
  const { status, start, open } = usePlayground();
  const { session, showTab } = useLayout();
  const { view, select } = usePage();
  if (start !== undefined) {
    return 'A new cluster is starting.';
  }
  if (status.experiment !== undefined && status.experiment.outcome === undefined) {
    return status.experiment.caption === undefined ? 'The experiment is running.' : null;
  }
  if (status.subject !== undefined && status.experiment === undefined) {
    const about = status.subject.length === 0 ? '' : 'The map shows what this lesson is about. ';
    return `${about}Predict what happens, and then watch it here.`;
  }
  if (session.chapter !== undefined) {
    return 'The chapter’s commands are in the terminal, and the tab Course explains them.';
  }
  if (status.scene.kind !== 'application') {
    return 'Select anything to look into it, or to break it.';
  }

  const leader = view.daemons.find(({ raft }) => raft?.role === 'leader');
  const begin = () => {
    showTab('Course');
    void open(firstScene);
  };
  return (
    <span class="invitation">
      <b>A Kubernetes cluster, simulated in this tab.</b>{' '}
      <button type="button" class="link" onClick={begin}>
        Begin the course
      </button>
      , or{' '}
      <button type="button" class="link" onClick={() => select(leader?.name ?? '')}>
        select the store’s leader
      </button>{' '}
      and kill it.
    </span>
  );
}

/** Says what the running experiment has just done or seen. */
export function Caption() {
  const { experiment, speed, election, phase } = usePlayground().status;
  const { past } = usePage().view;
  if (phase === 'starting' || past !== undefined) {
    return null;
  }
  if (experiment?.caption === undefined || experiment.outcome !== undefined || election === 'slow') {
    return null;
  }
  return (
    <p class={`caption ${experiment.isCleaningUp ? 'soft' : ''}`} role="status">
      {experiment.caption} {speed > 0 && speed < 1 && <span class="chip soft">slow motion</span>}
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
  if (status.phase === 'starting') {
    return null;
  }
  if (status.election === undefined || view.past !== undefined || alsoDead.length > 0) {
    return null;
  }
  if (status.election === 'slow') {
    return (
      <p class="guide" role="status">
        <b>The election, 500 times slower.</b> A member’s timeout has run out, and it asks the others for their votes.
      </p>
    );
  }
  if (leader === undefined || dead === undefined || status.scene.kind !== 'application') {
    return null;
  }
  const openCourse = () => {
    showTab('Course');
    showPane('Panel');
  };
  return (
    <p class="guide" role="status">
      <b>{leader.name} leads now</b>: two of three are a quorum. Next,{' '}
      <button type="button" class="link" onClick={() => select(dead.name)}>
        bring {dead.name} back
      </button>{' '}
      with Undo, kill a second member, or{' '}
      <button type="button" class="link" onClick={openCourse}>
        begin the course
      </button>
      .
    </p>
  );
}
