// Upstream: pkg/controller/certificates/rootcacertpublisher/publisher.go.

import { ignoreErrors, isAlreadyExists, isNamespaceTerminating, resources } from '@wherry/api';
import { measureByCode, syncMetric } from '../../metrics/sync-metric.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { planRootCa, ROOT_CA_NAME } from './plan.ts';

/** Publishes --root-ca-file as a ConfigMap in every namespace. Keys are namespace names. */
export function startRootCaPublisher(context: ControllerContext): void {
  const { caches, options, controller } = context;
  const { rootCa } = options;
  if (rootCa === undefined) {
    context.logger.warn({ controller: controller.name }, 'not started: no --root-ca-file');
    return;
  }
  const namespaces = caches.of(resources.namespaces);
  const configMaps = caches.of(resources.configmaps);
  controller.watchPrimary(namespaces);
  controller.watch(configMaps, ({ kind, object }) =>
    kind !== 'added' && object.metadata.name === ROOT_CA_NAME ? [object.metadata.namespace] : [],
  );
  const startSync = syncMetric(context, {
    counter: 'root_ca_cert_publisher_sync_total',
    histogram: 'root_ca_cert_publisher_sync_duration_seconds',
    what: 'syncs of namespaces',
    labels: ['code'],
  });
  controller.run([namespaces, configMaps], async (name, sync) => {
    const namespace = namespaces.get(name);
    if (namespace === undefined) {
      return undefined;
    }
    const existing = configMaps.get(`${name}/${ROOT_CA_NAME}`);
    const next = planRootCa(namespace, existing, rootCa);
    const verb = existing === undefined ? 'create' : 'update';
    await measureByCode(startSync, async () => {
      if (next !== undefined) {
        await sync[verb](resources.configmaps, next).catch(ignoreErrors(isAlreadyExists, isNamespaceTerminating));
      }
    });
    sync.logPlan([namespace], 'the published CA is missing or differs');
    return undefined;
  });
}
