import type { Probe } from '../../daemons/spec.ts';

const at = (port: number, leaderMetric: string): Probe => ({ scheme: 'http', host: '127.0.0.1', port, leaderMetric });

/** Where daemons that were started by the files of deploy/ tell their own machine whether they lead, by kind. */
export const leaderProbes: Readonly<Record<string, Probe>> = {
  store: at(2381, 'etcd_server_is_leader'),
  scheduler: at(10259, 'leader_election_master_status'),
  'controller-manager': at(10257, 'leader_election_master_status'),
};
