import { isConditionTrue, resources } from '@wherry/api';
import { InformerFactory } from '@wherry/client';
import type { Scope } from '@wherry/daemon';
import { GATEWAY_GROUP } from './plan/types.ts';
import type { GatewayOptions } from './serve-gateways.ts';

/**
 * The CRD that shows that the Gateway API is installed. The official manifests create it after the others that it
 * needs.
 */
const DEFINITION = `httproutes.${GATEWAY_GROUP}`;

/**
 * Serves the Gateway API while its CRDs are installed. Until then it runs one watch, and the rest of the code is not
 * loaded.
 * @returns a promise that resolves once the CRD is known to be absent, or the first plan is made
 */
export function followGatewayApi(options: GatewayOptions, parent: Scope): Promise<void> {
  const definitions = new InformerFactory({ ...options, scope: parent }).informer(resources.customresourcedefinitions, {
    fieldSelector: `metadata.name=${DEFINITION}`,
    project: ({ spec, ...rest }) => ({ ...rest, spec: { ...spec, versions: [] } }),
  });
  let running: Scope | undefined;
  let planned = Promise.resolve();
  const follow = () => {
    const isInstalled = definitions.list().some(({ status }) => isConditionTrue(status?.conditions, 'Established'));
    if (isInstalled === (running !== undefined)) {
      return;
    }
    options.logger.info({ isInstalled }, 'the Gateway API was installed or removed');
    if (running !== undefined) {
      void running.close();
      running = undefined;
      options.onPlan(undefined);
      return;
    }
    const scope = parent.child('gateway-api');
    running = scope;
    planned = new Promise((resolve) => {
      scope.run('serve Gateways', async () => {
        const { serveGateways } = await import('./serve-gateways.ts');
        await serveGateways(options, scope);
        resolve();
      });
    });
  };
  definitions.onChange(follow);
  return definitions.synced(parent.signal).then(() => planned);
}
