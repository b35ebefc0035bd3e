import type { Health, Metrics, Profiles } from '@wherry/daemon';
import type { HealthReports } from '../diagnostics/health-reports.ts';
import type { Replica } from '../replica/replica.ts';
import { ETCD_VERSION } from '../schema/limits.ts';
import { healthPage, probePage } from './health-pages.ts';
import { jsonPage, type Pages, textPage } from './page.ts';
import { raftPage } from './raft-page.ts';

/**
 * The HTTP endpoints of the client port and of --listen-metrics-urls: etcd's, /raft and /healthz.
 * @param health the checks of /healthz, which `wherry status` shows. They include NOSPACE, whereas a full store stays
 * ready, so that clients can still repair it
 */
export function clientPages(replica: Replica, health: Health, metrics: Metrics, reports?: HealthReports): Pages {
  return async (target) => {
    const [path = '', search] = target.split('?');
    const query = new URLSearchParams(search);
    if (path === '/health') {
      return healthPage(replica, query, reports);
    }
    if (path === '/raft') {
      return jsonPage(200, raftPage(replica));
    }
    if (path === '/version') {
      const [major, minor] = ETCD_VERSION.split('.');
      return jsonPage(200, { etcdserver: ETCD_VERSION, etcdcluster: `${major}.${minor}.0` });
    }
    if (path === '/metrics') {
      return { status: 200, type: metrics.registry.contentType, body: await metrics.registry.metrics() };
    }
    if (path === '/metrics/slis') {
      return textPage(200, health.slis());
    }
    const answer = path.startsWith('/healthz') ? await health.answer(path, query.has('verbose')) : undefined;
    return answer === undefined ? probePage(replica, path, query, reports) : textPage(answer.status, answer.body);
  };
}

/** As in etcd, only the client port has profiles. Upstream: server/embed/etcd.go, configureClientListeners. */
export function withProfiles(pages: Pages, profiles: Profiles | undefined): Pages {
  if (profiles === undefined) {
    return pages;
  }
  return async (target) => {
    const [path = '', search] = target.split('?');
    const answer = await profiles(path, new URLSearchParams(search));
    if (answer === undefined) {
      return pages(target);
    }
    const { 'content-type': type = 'text/html; charset=utf-8', ...headers } = answer.headers;
    return { status: answer.status, type, headers, body: answer.body };
  };
}
