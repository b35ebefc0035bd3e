// Upstream: pkg/controller/certificates/clustertrustbundlepublisher/publisher.go.
import { type ClusterTrustBundle, ignoreErrors, isNotFound, resources, type Stored } from '@wherry/api';
import { type Informer, InformerFactory } from '@wherry/client';
import { sha256 } from '@wherry/formats';
import { measureByCode, syncMetric } from '../../metrics/sync-metric.ts';
import type { ControllerContext } from '../../runtime/context.ts';

const SIGNER = 'kubernetes.io/kube-apiserver-serving';

/** Publishes --root-ca-file as the only ClusterTrustBundle of the API server's signer, which is the only key. */
export function startTrustBundlePublisher(context: ControllerContext): void {
  const { controller } = context;
  const { rootCa: trustBundle } = context.options;
  if (trustBundle === undefined) {
    context.logger.info({ controller: controller.name }, 'not started: no --root-ca-file');
    return;
  }
  const resource = resources.clustertrustbundles;
  const name = `${SIGNER.replace('/', ':')}:${sha256(trustBundle).subarray(0, 12).toString('hex')}`;
  const startSync = syncMetric(context, {
    counter: 'clustertrustbundle_publisher_sync_total',
    histogram: 'clustertrustbundle_publisher_sync_duration_seconds',
    what: 'syncs of the trust bundle',
    labels: ['code'],
  });
  let bundles: Informer<Stored<ClusterTrustBundle>> | undefined;
  controller.queue.add(SIGNER);
  controller.run([], async (_, sync) => {
    if (bundles === undefined) {
      const served = await context.served.mapped(sync.signal);
      if (!served.some((each) => each.group === resource.group && each.resource === resource.resource)) {
        controller.logger.info({}, 'no known scheme version was found for clustertrustbundles');
        return undefined;
      }
      // No other controller watches through its own client. That connection is mostly quiet, so its ping notices a
      // frozen API server before the ping of the shared informers does.
      bundles = new InformerFactory(context).informer(resource, { fieldSelector: `spec.signerName=${SIGNER}` });
      controller.watch(bundles, () => [SIGNER]);
    }
    await bundles.synced(sync.signal);
    const published = bundles.list().filter(({ spec }) => spec.signerName === SIGNER);
    const current = bundles.get(name);
    const spec = { signerName: SIGNER, trustBundle };
    await measureByCode(startSync, async () => {
      if (current === undefined) {
        await sync.create(resource, { metadata: { name }, spec });
      } else if (current.spec.trustBundle !== trustBundle) {
        await sync.update(resource, { ...current, spec });
      }
      for (const former of published.filter((each) => each !== current)) {
        await sync.delete(resource, former).catch(ignoreErrors(isNotFound));
      }
    });
    sync.logPlan(published, 'the published CA is missing or differs');
    return undefined;
  });
}
