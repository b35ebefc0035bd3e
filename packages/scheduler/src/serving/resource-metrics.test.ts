import { parseSamples } from '@wherry/daemon/testing';
import { expect, it } from 'vitest';
import { resourceMetrics } from './resource-metrics.ts';

it("has a pod's requests and limits in cores and bytes, with its overhead", async () => {
  const resources = {
    requests: { cpu: '250m', memory: '1Mi', 'ephemeral-storage': '0', 'example.com/gpu': '2' },
    limits: { cpu: '1500m', 'hugepages-2Mi': '4Mi' },
  };
  const spec = {
    nodeName: 'n',
    schedulerName: 's',
    priority: 0,
    overhead: { cpu: '100m', memory: '1Ki' },
    containers: [{ name: 'c', resources }],
  };
  const of = 'namespace=a,node=n,pod=p,priority=0';
  expect(parseSamples(await resourceMetrics([{ metadata: { namespace: 'a', name: 'p' }, spec }]))).toEqual({
    [`kube_pod_resource_request{${of},resource=cpu,scheduler=s,unit=cores}`]: 0.35,
    [`kube_pod_resource_request{${of},resource=memory,scheduler=s,unit=bytes}`]: 1_049_600,
    [`kube_pod_resource_request{${of},resource=example.com/gpu,scheduler=s}`]: 2,
    [`kube_pod_resource_limit{${of},resource=cpu,scheduler=s,unit=cores}`]: 1.6,
    [`kube_pod_resource_limit{${of},resource=hugepages-2Mi,scheduler=s,unit=bytes}`]: 4_194_304,
  });
});
