import { type ApiObject, resources, type Secret, type Service } from '@wherry/api';
import { type ApiClient, type Change, type Informer, InformerFactory } from '@wherry/client';
import type { Clock, Logger, Mitigated, Random, Scope } from '@wherry/daemon';
import type { Frontend } from './plan/listeners.ts';
import { type GatewayPlan, planGateways } from './plan/plan-gateways.ts';
import { gatewayResources } from './plan/types.ts';
import { runStatusWriter } from './status-writer.ts';

/** Changes within this delay are planned together. */
const BATCH_MS = 50;

export interface GatewayOptions extends Mitigated {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly services: Informer<Service>;
  readonly secrets: Informer<Secret>;
  readonly hasCertificate: (secret: string) => boolean;
  readonly frontend: Frontend;
  /** Called with undefined when the Gateway API is removed. */
  readonly onPlan: (plan: GatewayPlan | undefined) => void;
}

/** Watches and plans Gateways and their routes until the scope closes. Resolves after the first plan. */
export async function serveGateways(options: GatewayOptions, scope: Scope): Promise<void> {
  const { clock, services, secrets, hasCertificate, frontend, onPlan } = options;
  const factory = new InformerFactory({ ...options, scope });
  const classes = factory.informer(gatewayResources.classes);
  const gateways = factory.informer(gatewayResources.gateways);
  const routes = factory.informer(gatewayResources.routes);
  const grants = factory.informer(gatewayResources.grants);
  const namespaces = factory.informer(resources.namespaces, { project: ({ metadata = {} }) => ({ metadata }) });
  const caches = [classes, gateways, routes, grants, namespaces];
  await Promise.all(caches.map((cache) => cache.synced(scope.signal)));
  const common = { ...options, scope };
  const updateClasses = runStatusWriter({ ...common, resource: gatewayResources.classes, cache: classes });
  const updateGateways = runStatusWriter({ ...common, resource: gatewayResources.gateways, cache: gateways });
  const updateRoutes = runStatusWriter({ ...common, resource: gatewayResources.routes, cache: routes });
  let timer: ReturnType<Clock['setTimer']> | undefined;
  const replan = () => {
    timer = undefined;
    const plan = planGateways({
      frontend,
      classes: classes.list(),
      gateways: gateways.list(),
      routes: routes.list(),
      grants: grants.list(),
      labelsOf: (name) => namespaces.get(name)?.metadata?.labels,
      serviceOf: (key) => services.get(key),
      hasCertificate,
    });
    onPlan(plan);
    updateClasses(plan.statuses.classes);
    updateGateways(plan.statuses.gateways);
    updateRoutes(plan.statuses.routes);
  };
  const scheduleReplan = () => {
    // Runs in the scope, so that a failing plan is logged and the previous one stays in use.
    timer ??= clock.setTimer(BATCH_MS, () => scope.run('plan Gateways', replan));
  };
  const follow = <T extends ApiObject>(cache: Informer<T>, relevantPart: (object: T) => unknown) => {
    const changed = ({ kind, object, previous }: Change<T>) =>
      kind !== 'updated' || previous === undefined || relevantPart(object) !== relevantPart(previous);
    scope.onClose(cache.onChange((change) => changed(change) && scheduleReplan()));
  };
  // Only a new generation triggers a plan, so that this controller's own status updates do not.
  for (const cache of [classes, gateways, routes, grants]) {
    follow<ApiObject>(cache as Informer<ApiObject>, ({ metadata }) => metadata?.generation);
  }
  follow(namespaces, ({ metadata }) => JSON.stringify(metadata?.labels));
  follow(services, ({ spec }) => JSON.stringify([spec?.type, spec?.ports]));
  follow(secrets, ({ metadata }) => metadata?.resourceVersion);
  scope.onClose(() => timer?.cancel());
  replan();
}
