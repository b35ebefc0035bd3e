import type { Clock, Health } from '@wherry/daemon';

/** This hook waits for the watch caches of all resources, at most for upstream's --storage-initialization-timeout. */
const STORAGE_READINESS = 'poststarthook/storage-readiness';
const STORAGE_READINESS_MS_MAX = 60_000;

/**
 * The post-start hooks that upstream lists in its health checks, where scripts look for them. Here they finish when
 * the watch cache is loaded. Some hooks were renamed between releases, so both names are listed.
 */
const loadingHooks = [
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
  'poststarthook/start-service-ip-repair-controllers',
  STORAGE_READINESS,
];

/** The hooks of boot/bootstrap.ts. */
export const bootstrapHookNames = [
  'start-system-namespaces-controller',
  'start-cluster-authentication-info-controller',
  'rbac/bootstrap-roles',
  'scheduling/bootstrap-system-priority-classes',
  'priority-and-fairness-config-producer',
  'bootstrap-controller',
] as const;

type BootstrapHookName = (typeof bootstrapHookNames)[number];

/** One of upstream's post-start hooks that write objects. */
export interface BootstrapHook {
  readonly name: BootstrapHookName;
  /** Upstream's pause between attempts. */
  readonly retryMs: number;
  /** Upstream pauses before the first attempt too. */
  readonly pausesFirst?: true;
  /** Upstream exits with this error if the hook still fails after this time. Other hooks do not delay its readiness. */
  readonly deadline?: { readonly ms: number; readonly error: string };
  run(): Promise<void>;
}

/** Reports startup progress as health checks. */
export class PostStartHooks {
  readonly #done = new Set<string>();

  /** @param livezGraceMs how long `/livez` ignores unfinished hooks */
  constructor(health: Health, clock: Clock, livezGraceMs: number, isBlocked?: (check: string) => boolean) {
    const startedMs = clock.monotonicMs();
    for (const check of [...loadingHooks, ...bootstrapHookNames.map(checkOf)]) {
      const hasGivenUp = () =>
        check === STORAGE_READINESS && clock.monotonicMs() - startedMs > STORAGE_READINESS_MS_MAX;
      const ready = () => (hasGivenUp() || (this.#done.has(check) && !isBlocked?.(check)) ? undefined : 'not finished');
      const live = () => (clock.monotonicMs() - startedMs < livezGraceMs ? undefined : ready());
      health.addLive(check, live);
      health.addReady(check, ready);
    }
  }

  loaded(): void {
    for (const check of loadingHooks) {
      this.#done.add(check);
    }
  }

  finish(hook: BootstrapHookName): void {
    this.#done.add(checkOf(hook));
  }
}

const checkOf = (hook: string): string => `poststarthook/${hook}`;
