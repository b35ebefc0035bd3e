// The sentences above the map that tell a visitor what to do next.
import { usePage } from '@wherry/console/page';
import { useLayout, usePlayground } from './context.ts';

export function Hint() {
  const { scene } = usePlayground().status;
  if (scene.kind !== 'application') return 'Select anything to look into it, or to break it.';
  return (
    <b class="invitation">
      Begin with the first lesson. Or select the store’s leader, kill it, and watch the election.
    </b>
  );
}

/** Follows the first election after the visitor has killed the store's leader. */
export function ElectionGuide() {
  const { status, showPane } = usePlayground();
  const { showTab } = useLayout();
  const { view, select } = usePage();
  const stores = view.daemons.filter(({ kind }) => kind === 'store');
  const [dead, ...alsoDead] = stores.filter(({ state }) => state === 'gone');
  const leader = stores.find(({ state, raft }) => state === 'running' && raft?.role === 'leader');
  if (status.election === undefined || view.past !== undefined || dead === undefined || alsoDead.length > 0)
    return null;
  if (status.election === 'slow') {
    return (
      <p class="notice busy guide" role="status">
        <b>The election, 500 times slower.</b> A member has heard no heartbeat for a second or two, and asks for votes.
        Each arrow is a message.
      </p>
    );
  }
  if (leader === undefined) return null;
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
