// Upstream: etcd, server/etcdserver/api/etcdhttp/health.go.
import type { HealthReports } from '../diagnostics/health-reports.ts';
import { NO_MEMBER } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';
import { storeErrors } from '../schema/errors.ts';
import { jsonPage, NOT_FOUND, type Page, textPage } from './page.ts';

/** Resolves to the problem, if there is one. */
type Check = (replica: Replica) => Promise<string | undefined>;

/** A serializable read would run on this thread, so a member that answers at all can serve it. */
const serializableRead: Check = async () => undefined;

const linearizableRead: Check = (replica) =>
  new Promise((resolve) => replica.read((refusal) => resolve(refusal && storeErrors[refusal.refused].message)));

/** A member is live without a quorum, and ready with a full database: a restart would cure neither. */
const probes = new Map<string, Readonly<Record<string, Check>>>([
  ['livez', { serializable_read: serializableRead }],
  [
    'readyz',
    {
      data_corruption: async ({ cluster }) => (cluster.hasAlarm('CORRUPT') ? 'alarm activated: CORRUPT' : undefined),
      serializable_read: serializableRead,
      linearizable_read: linearizableRead,
      non_learner: async ({ isLearner }) => (isLearner ? 'not supported for learner' : undefined),
    },
  ],
]);

/** etcd's /livez and /readyz, each also with `/<check>`, `?verbose` and `?exclude=<check>`. */
export async function probePage(
  replica: Replica,
  path: string,
  query: URLSearchParams,
  reports?: HealthReports,
): Promise<Page> {
  const [, probe = '', ...only] = path.split('/');
  const all = Object.entries(probes.get(probe) ?? {});
  const named = all.filter(([name]) => only.length === 0 || name === only.join('/'));
  if (named.length === 0) {
    return NOT_FOUND;
  }
  let report = '';
  let hasFailed = false;
  for (const [name, check] of named) {
    if (only.length === 0 && query.has('exclude', name)) {
      continue;
    }
    const problem = await check(replica);
    reports?.check(probe, name, problem === undefined);
    hasFailed ||= problem !== undefined;
    report += problem === undefined ? `[+]${name} ok\n` : `[-]${name} failed: ${problem}\n`;
  }
  if (hasFailed) {
    reports?.probeFailed(path, report);
    return textPage(503, `${report}\n`);
  }
  return textPage(200, `${query.has('verbose') ? report : ''}ok\n`);
}

/** etcd's /health, with `?exclude=<alarm>` and `?serializable=true`. */
export async function healthPage(replica: Replica, query: URLSearchParams, reports?: HealthReports): Promise<Page> {
  const reason = await reasonOf(replica, query);
  reports?.health(reason);
  return jsonPage(reason === '' ? 200 : 503, { health: String(reason === ''), reason });
}

async function reasonOf(replica: Replica, query: URLSearchParams): Promise<string> {
  const raised = [...replica.cluster.alarms.map(({ alarm }) => alarm), ...(replica.hasSpace ? [] : ['NOSPACE'])];
  const alarm = raised.find((name) => !query.has('exclude', name));
  if (alarm !== undefined) {
    return `ALARM ${alarm}`;
  }
  if (query.get('serializable') === 'true') {
    return '';
  }
  if (replica.raft.leader === NO_MEMBER) {
    return 'RAFT NO LEADER';
  }
  const problem = await linearizableRead(replica);
  return problem === undefined ? '' : `RANGE ERROR:${problem}`;
}
