import { keyOf, type ProbeView } from '@wherry/console';
import type { SimulatedCluster } from '@wherry/simulation';

/** Two seconds of an experiment's requests. */
const RECENT = 40;
/** A Service that has got no request for this long loses its figures. */
const QUIET_MS = 5_000;

interface Requests {
  readonly total: { answered: number; failed: number };
  /** Tells for each recent request whether it was answered. */
  readonly recent: boolean[];
  lastMs: number;
}

/**
 * Counts the requests that anyone sends to Services from outside, such as an experiment's step `traffic`.
 * @returns a function that gives the figures
 */
export function countServiceRequests({ nodes, world }: SimulatedCluster): () => readonly ProbeView[] {
  const services = new Map<string, Requests>();
  const isCurrent = ({ lastMs }: Requests): boolean => world.clock.now() - lastMs < QUIET_MS;
  nodes.onVisit = (service, isAnswered) => {
    for (const [name, each] of services) {
      if (!isCurrent(each)) {
        services.delete(name);
      }
    }
    // A new Service refuses requests until the proxies know it. That is forgotten with its first answer.
    if (isAnswered && services.get(service)?.total.answered === 0) {
      services.delete(service);
    }
    const requests = services.get(service) ?? { total: { answered: 0, failed: 0 }, recent: [], lastMs: 0 };
    services.set(service, requests);
    requests.lastMs = world.clock.now();
    if (isAnswered) {
      requests.total.answered++;
    } else {
      requests.total.failed++;
    }
    requests.recent.push(isAnswered);
    if (requests.recent.length > RECENT) {
      requests.recent.shift();
    }
  };
  return () =>
    [...services]
      .filter(([, requests]) => isCurrent(requests))
      .map(([service, { total, recent }]) => {
        const [namespace = '', name = ''] = service.split('/');
        const answered = recent.filter(Boolean).length;
        const failed = recent.length - answered;
        return { service: keyOf('services', namespace, name), answered, failed, total: { ...total }, pods: [] };
      });
}
