import type { Clock, Health } from '@wherry/daemon';

/**
 * The post-start hooks that upstream lists in its health checks, where scripts look for them. Two steps cover all of
 * them here: loading the watch cache and creating the bootstrap objects. Some hooks were renamed between releases, so
 * both names are listed.
 */
const hooks = {
  loaded: [
    'poststarthook/start-apiserver-admission-initializer',
    'poststarthook/start-kube-apiserver-admission-initializer',
    'poststarthook/generic-apiserver-start-informers',
    'poststarthook/priority-and-fairness-config-consumer',
    'poststarthook/priority-and-fairness-filter',
    'poststarthook/storage-object-count-tracker-hook',
    'poststarthook/start-apiextensions-informers',
    'poststarthook/start-apiextensions-controllers',
    'poststarthook/crd-informer-synced',
    'poststarthook/start-kube-aggregator-informers',
    'poststarthook/apiservice-registration-controller',
    'poststarthook/apiservice-status-available-controller',
    'poststarthook/apiservice-status-local-available-controller',
    'poststarthook/apiservice-status-remote-available-controller',
    'poststarthook/apiservice-discovery-controller',
    'poststarthook/apiservice-openapi-controller',
    'poststarthook/apiservice-openapiv3-controller',
    'poststarthook/kube-apiserver-autoregistration',
    'autoregister-completion',
  ],
  bootstrapped: [
    'poststarthook/start-system-namespaces-controller',
    'poststarthook/start-cluster-authentication-info-controller',
    'poststarthook/start-service-ip-repair-controllers',
    'poststarthook/rbac/bootstrap-roles',
    'poststarthook/scheduling/bootstrap-system-priority-classes',
    'poststarthook/priority-and-fairness-config-producer',
    'poststarthook/bootstrap-controller',
  ],
} as const;

type Step = keyof typeof hooks;

/** Reports startup progress as health checks. */
export class PostStartHooks {
  readonly #done = new Set<Step>();

  /** @param livezGraceMs how long `/livez` ignores unfinished hooks */
  constructor(health: Health, clock: Clock, livezGraceMs: number) {
    const startedMs = clock.monotonicMs();
    for (const step of ['loaded', 'bootstrapped'] as const) {
      const ready = () => (this.#done.has(step) ? undefined : 'not finished');
      const live = () => (clock.monotonicMs() - startedMs < livezGraceMs ? undefined : ready());
      for (const name of hooks[step]) {
        health.addLive(name, live);
        health.addReady(name, ready);
      }
    }
  }

  finish(step: Step): void {
    this.#done.add(step);
  }
}
