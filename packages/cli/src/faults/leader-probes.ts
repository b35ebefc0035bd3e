import type { Probe } from '../state/daemon-spec.ts';

const localProbe = (port: number, leaderMetric: string): Probe => ({
  scheme: 'http',
  host: '127.0.0.1',
  port,
  leaderMetric,
});

/** By kind: where daemons started from the files in deploy/ serve the metric that marks the leader. */
export const leaderProbes: Readonly<Record<string, Probe>> = {
  store: localProbe(2381, 'etcd_server_is_leader'),
  scheduler: localProbe(10259, 'leader_election_master_status'),
  'controller-manager': localProbe(10257, 'leader_election_master_status'),
};
