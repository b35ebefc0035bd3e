// Events about stored objects that contradict each other's allocations, or the ranges of this server's flags.
// Upstream: pkg/controlplane/controller/defaultservicecidr, and the repair controllers in pkg/registry/core/service.
import type { ApiObject, ServiceCIDR } from '@wherry/api';
import { rfc3339, sha256 } from '@wherry/formats';
import { describeProblem } from '../registry/allocation/problems.ts';
import type { ControllerContext } from './context.ts';
import { createIfMissing } from './loopback-writes.ts';

/** @param cidrs those of --service-cluster-ip-range */
export async function warnOfOtherServiceCidr(
  server: ControllerContext,
  stored: ServiceCIDR,
  cidrs: readonly string[],
): Promise<void> {
  const ofObject = stored.spec?.cidrs?.join(' ');
  const ofFlag = cidrs.join(' ');
  if (ofObject === ofFlag) {
    return;
  }
  server.registry.logger.warn(
    { ofFlag, ofObject },
    'Inconsistent ServiceCIDR status: change --service-cluster-ip-range back, or delete the ServiceCIDR',
  );
  const message = `The default ServiceCIDR [${ofObject}] does not match the controller flag configurations [${ofFlag}]`;
  await recordWarning(
    server,
    stored,
    'kubernetes-service-cidr-controller',
    'KubernetesDefaultServiceCIDRInconsistent',
    message,
  );
}

export async function repairAndWarn(server: ControllerContext): Promise<void> {
  for (const problem of await server.registry.allocation.repair()) {
    const component = 'port' in problem ? 'portallocator-repair-controller' : 'ipallocator-repair-controller';
    await recordWarning(server, problem.object, component, problem.reason, describeProblem(problem));
  }
}

/** The Event is named after its message, so it is written again only when it has expired. */
async function recordWarning(
  { registry, kinds }: ControllerContext,
  { apiVersion, kind, metadata = {} }: ApiObject,
  component: string,
  reason: string,
  message: string,
): Promise<void> {
  const { name, namespace, uid } = metadata;
  const now = rfc3339(registry.clock.now());
  const event = {
    kind: 'Event',
    apiVersion: 'v1',
    metadata: {
      name: `${name}.${sha256(`${uid} ${message}`).toString('hex', 0, 8)}`,
      namespace: namespace ?? 'default',
    },
    involvedObject: { apiVersion, kind, name, namespace, uid },
    type: 'Warning',
    reason,
    message,
    source: { component },
    firstTimestamp: now,
    lastTimestamp: now,
    count: 1,
  };
  try {
    if (await createIfMissing(registry, kinds, '', 'events', event)) {
      registry.logger.warn({ namespace, name, message }, reason);
    }
  } catch (error) {
    registry.logger.warn({ err: error, reason, message }, 'Unable to write event');
  }
}
