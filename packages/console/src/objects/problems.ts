import { counted } from '@wherry/formats';
import type { DaemonView, View } from '../view/view.ts';

const names = (daemons: readonly DaemonView[]): string => daemons.map(({ name }) => name).join(', ');

/** Says what is down, the most fundamental first. */
export function daemonProblems(daemons: readonly DaemonView[], upCommand = 'wherry up'): readonly string[] {
  const backingOff = daemons.filter((daemon) => daemon.backingOff);
  if (backingOff.length === 0 && daemons.every(({ state }) => state === 'gone')) {
    return [`No daemon of this cluster runs. “${upCommand}” starts it.`];
  }
  const inState = (state: DaemonView['state'], words: string) => {
    const found = daemons.filter((daemon) => daemon.state === state && !daemon.backingOff);
    return found.length === 0 ? [] : [`${words}: ${names(found)}.`];
  };
  const inFailure = (isUnanswered: true | undefined, words: string) => {
    const found = failingServers(daemons).filter((server) => server.isUnanswered === isUnanswered);
    return found.length === 0 ? [] : [`${words}: ${names(found)}. Another API server is healthy.`];
  };
  return [
    ...storeProblems(daemons.filter(({ kind }) => kind === 'store')),
    ...['scheduler', 'controller-manager'].flatMap((kind) => twoLeaders(daemons, kind)),
    ...inFailure(undefined, 'Unhealthy'),
    ...inFailure(true, 'No answer within 1 s'),
    ...inState('gone', 'Not running'),
    ...backingOff.map(
      ({ name, lastExit }) => `${name} has exited (${lastExit?.reason}), and restarts after a back-off.`,
    ),
    ...inState('paused', 'Paused'),
  ];
}

function twoLeaders(daemons: readonly DaemonView[], kind: string): readonly string[] {
  const leaders = daemons.filter((daemon) => daemon.kind === kind && daemon.state === 'running' && daemon.leader);
  return leaders.length > 1 ? [`${names(leaders)} each believe that they lead.`] : [];
}

/** The API servers that run and fail or miss their health check, while another passes it. */
export function failingServers(daemons: readonly DaemonView[]): readonly DaemonView[] {
  const servers = daemons.filter(({ kind, state }) => kind === 'apiserver' && state === 'running');
  return servers.some(({ healthy }) => healthy) ? servers.filter(({ healthy }) => !healthy) : [];
}

function storeProblems(members: readonly DaemonView[]): readonly string[] {
  if (members.length === 0 || members.some(({ state }) => state === 'unknown')) {
    return [];
  }
  const running = members.filter(({ state }) => state === 'running');
  const voters = members.filter(({ raft }) => raft?.role !== 'learner');
  const quorum = Math.floor(voters.length / 2) + 1;
  const alive = running.filter((member) => voters.includes(member)).length;
  if (alive < quorum) {
    return [
      `The store has no quorum: it needs ${quorum} of ${counted(voters.length, 'member')} and has ${alive}. No write succeeds.`,
    ];
  }
  const leaders = running.filter(({ raft }) => raft?.role === 'leader');
  if (leaders.length > 1) {
    return [`${names(leaders)} each believe that they lead. Only the newest term can commit.`];
  }
  // A member that did not answer may be the leader.
  const isLeaderless = leaders.length === 0 && running.every(({ raft }) => raft !== undefined);
  return isLeaderless ? ['The store has no leader. No write succeeds until a quorum elects one.'] : [];
}

/**
 * Whether a daemon's requests to the API are served, as far as the console can tell.
 * @param hasOutage whether the console's own reads fail
 */
export function reachesApi(
  daemon: string,
  { daemons, faults }: Pick<View, 'daemons' | 'faults'>,
  hasOutage: boolean,
): boolean {
  const cutLinks = faults.flatMap(({ kind, links }) => (kind === 'partition' ? links : []));
  const isCutFrom = ({ name }: DaemonView) => cutLinks.some((link) => link.includes(daemon) && link.includes(name));
  const servers = daemons.filter(({ kind, state }) => kind === 'apiserver' && state === 'running');
  if (hasOutage && !servers.some(({ healthy }) => healthy)) {
    return false;
  }
  return !servers.every(isCutFrom) && !daemons.some((each) => each.kind === 'balancer' && isCutFrom(each));
}
