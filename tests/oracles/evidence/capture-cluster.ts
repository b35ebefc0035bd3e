// node capture-cluster.ts <cluster> <file>: writes the capture of a cluster of `wherry up` in $WHERRY_HOME.
// It is a program, because an experiment's cluster can be reached only from inside its network namespace.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { requestProbe } from '../../../packages/cli/src/daemons/health.ts';
import { observeDaemons } from '../../../packages/cli/src/daemons/records.ts';
import { clusterLayout } from '../../../packages/clusters/src/state/layout.ts';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import { credentialsIn } from '../../harness/kubeconfig-credentials.ts';
import { ApiClient } from '../apiserver/api-client.ts';
import type { DaemonCapture } from './capture.ts';

const comparedKinds = ['store', 'apiserver', 'scheduler', 'controller-manager', 'kubelet'];

const [cluster, file] = process.argv.slice(2);
const layout = clusterLayout(process.env['WHERRY_HOME'], cluster);
const { server, ...credentials } = credentialsIn(layout.kubeconfig);
const api = new ApiClient(server, credentials);
const get = async (path: string) => String((await api.send({ method: 'GET', path })).body);

async function metricsOf({ name, kind, probe }): Promise<string> {
  if (kind !== 'kubelet') {
    return (await requestProbe(probe, '/metrics', DEADLINE_MS, credentials))?.body ?? '';
  }
  const path = `/api/v1/nodes/${name.replace('kubelet-', '')}/proxy/metrics`;
  return (await Promise.all(['', '/probes', '/resource'].map((ending) => get(path + ending)))).join('\n');
}

const daemons: DaemonCapture[] = [];
for (const { record, state } of observeDaemons(layout)) {
  const { name, kind } = record.spec;
  if (!comparedKinds.includes(kind)) {
    continue;
  }
  const files = readdirSync(layout.logs).filter((each) => each.startsWith(`${name}.`) && !each.includes('.audit'));
  const log = files.map((each) => readFileSync(join(layout.logs, each), 'utf8')).join('');
  daemons.push({ daemon: kind, log, metrics: state === 'running' ? await metricsOf(record.spec) : '' });
}
writeFileSync(file, JSON.stringify({ daemons, events: JSON.parse(await get('/api/v1/events')).items }));
api.close();
