/**
 * What a step may need of a cluster, beyond the Kubernetes API.
 * - `daemons`: the cluster tells its members and leaders.
 * - `logs`: the daemons' logs are recorded.
 * - `metrics`: the daemons' metrics can be read.
 * - `own-commands`: it takes the commands `store`, `daemon`, `node`, `pki`, `up` and `down`.
 * - `simulation`: it is simulated, so the models see each write and each process.
 */
export type Capability = 'daemons' | 'logs' | 'metrics' | 'own-commands' | 'simulation';
