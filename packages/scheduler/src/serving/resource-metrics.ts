// Upstream: pkg/scheduler/metrics/resources/resources.go.

import { type Pod, podLimits, podRequests, type ResourceAmounts } from '@wherry/api';
import { createMetrics, metricAtScrape } from '@wherry/daemon';

/** The text of `/metrics/resources`: the requests and limits of the pods that have not ended. */
export function resourceMetrics(pods: readonly Pod[]): Promise<string> {
  const metrics = createMetrics();
  metricAtScrape(metrics, 'gauge', 'kube_pod_resource_request', "A pod's request of a resource", () =>
    pods.flatMap((pod) => seriesOf(pod, podRequests(pod))),
  );
  metricAtScrape(metrics, 'gauge', 'kube_pod_resource_limit', "A pod's limit of a resource", () =>
    pods.flatMap((pod) => seriesOf(pod, podLimits(pod))),
  );
  return metrics.registry.metrics();
}

function seriesOf({ metadata, spec }: Pod, amounts: ResourceAmounts) {
  const ofPod = {
    namespace: metadata?.namespace ?? '',
    pod: metadata?.name ?? '',
    node: spec?.nodeName ?? '',
    scheduler: spec?.schedulerName ?? '',
    priority: String(spec?.priority ?? ''),
  };
  const used = Object.entries(amounts).filter(([, amount]) => amount !== 0);
  return used.map(([resource, amount]) => ({
    labels: { ...ofPod, resource, unit: unitOf(resource) },
    value: resource === 'cpu' ? amount / 1000 : amount,
  }));
}

function unitOf(resource: string): string {
  if (resource === 'cpu') {
    return 'cores';
  }
  if (resource.startsWith('attachable-volumes-')) {
    return 'integer';
  }
  return /^(memory|storage|ephemeral-storage|hugepages-.*)$/.test(resource) ? 'bytes' : '';
}
