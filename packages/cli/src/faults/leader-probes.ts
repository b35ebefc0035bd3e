import type { Probe } from '../state/daemon-spec.ts';

const localProbe = (port: number, leaderMetric: string): Probe => ({
  scheme: 'http',
  host: '127.0.0.1',
  port,
  leaderMetric,
});

/**
 * Maps each kind of daemon to where it serves the metric that marks the leader, if started from the files in deploy/.
 */
export const leaderProbes: Readonly<Record<string, Probe>> = {
  store: localProbe(2381, 'etcd_server_is_leader'),
  scheduler: localProbe(10259, 'leader_election_master_status'),
  'controller-manager': localProbe(10257, 'leader_election_master_status'),
};
