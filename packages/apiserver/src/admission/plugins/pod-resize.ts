// Upstream: plugin/pkg/admission/podresize/admission.go.
import { amounts, forbidden, type Node, type Pod, podRequests, resources, StatusError } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import { type AdmissionPlugin, displayName } from '../chain.ts';

/** Refuses a resize that the pod's node could never make. */
export function podResizeValidator(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'PodResizeValidator',
    resources: ['/pods'],
    async validate(attributes) {
      const { operation, subresource, old } = attributes;
      const pod = attributes.object as Pod;
      if (operation !== 'UPDATE' || subresource !== 'resize') {
        return;
      }
      const nodeName = pod.spec?.nodeName;
      if (!nodeName || old?.metadata?.generation === pod.metadata?.generation) {
        return;
      }
      const deny = (text: string) => forbidden(resources.pods, displayName(attributes), text);
      const node = await reader.readFresh(resources.nodes, '', nodeName);
      if (node === undefined) {
        throw deny(`node "${nodeName}" not found`);
      }
      const problem = problemOf(pod, node);
      if (problem !== undefined) {
        const { status } = deny(problem.text);
        throw new StatusError({ ...status, details: { ...status.details, causes: [{ reason: problem.reason }] } });
      }
    },
  };
}

function problemOf(
  pod: Pod,
  { metadata, status }: Node,
): { readonly reason: string; readonly text: string } | undefined {
  const os = metadata?.labels?.['kubernetes.io/os'] ?? 'linux';
  if (os !== 'linux') {
    const text = `pod resize is only supported on linux nodes, node "${metadata?.name}" is "${os}"`;
    return { reason: 'UnsupportedPlatform', text };
  }
  const requests = podRequests(pod);
  const allocatable = amounts(status?.allocatable);
  const excesses = ['cpu', 'memory'].flatMap((name) => {
    const [requested = 0, available = 0] = [requests[name], allocatable[name]];
    return requested > available ? `${name}, requested: ${requested}, allocatable: ${available}` : [];
  });
  const text = `node didn't have enough allocatable resources: ${excesses.join('; ')}`;
  return excesses.length === 0 ? undefined : { reason: 'NodeCapacity', text };
}
