import type { Health, Metrics } from '@wherry/daemon';
import { NO_MEMBER } from '../raft/types.ts';
import type { Replica } from '../replica/replica.ts';
import { ETCD_VERSION } from '../schema/limits.ts';

export interface Page {
  readonly status: number;
  readonly type: string;
  readonly body: string;
}

/** Handles a GET request. */
export type Pages = (path: string) => Promise<Page>;

/** etcd's /health response, which probes and load balancers expect. */
export function healthPage({ raft, hasSpace }: Replica): Page {
  const reason = raft.leader === NO_MEMBER ? 'RAFT NO LEADER' : hasSpace ? '' : 'ALARM NOSPACE';
  return json(reason === '' ? 200 : 503, { health: String(reason === ''), reason });
}

/** The plain HTTP endpoints of etcd's client port, used by curl, probes and `etcdctl check datascale`. */
export function clientPages(replica: Replica, health: Health, metrics: Metrics): Pages {
  return async (path) => {
    if (path === '/health') return healthPage(replica);
    if (path === '/version') {
      const [major, minor] = ETCD_VERSION.split('.');
      return json(200, { etcdserver: ETCD_VERSION, etcdcluster: `${major}.${minor}.0` });
    }
    if (path === '/metrics') {
      return { status: 200, type: metrics.registry.contentType, body: await metrics.registry.metrics() };
    }
    const answer = await health.answer(path, false);
    const text = 'text/plain; charset=utf-8';
    return answer === undefined ? { status: 404, type: text, body: '404 page not found\n' } : { ...answer, type: text };
  };
}

function json(status: number, body: object): Page {
  return { status, type: 'application/json', body: JSON.stringify(body) };
}
