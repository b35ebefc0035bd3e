// Upstream: pkg/controller/endpointslice/endpointslice_controller.go, syncService.

import {
  type EndpointSlice,
  isNamespaceTerminating,
  type Node,
  objectKey,
  type Pod,
  resources,
  type Service,
  type Stored,
} from '@wherry/api';
import { logDifference } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { SliceControl } from '../../clients/slice-control.ts';
import { BY_LABEL, BY_NAMESPACE, BY_NODE, BY_SERVICE, type Caches, labelKey } from '../../runtime/caches.ts';
import { type ControllerContext, recordEvents, referenceTo } from '../../runtime/context.ts';
import type { Delay } from '../../runtime/controller.ts';
import { lacksNode } from './desired.ts';
import { MANAGED_BY, MANAGED_BY_LABEL, planSlices, RESERVED_LABELS, SERVICE_NAME_LABEL } from './plan.ts';
import { affectsEndpoints, isSelecting, selects } from './selection.ts';
import { POD_BATCH, RESTORE_DELAY, STALE_SLICES } from './waits.ts';
import { isTopologyAware, ZONE_LABEL, zoneCapacity, zoneShares } from './zone-hints.ts';

export function startEndpointSlices(context: ControllerContext): void {
  const { caches, controller } = context;
  const services = caches.of(resources.services);
  const slices = caches.of(resources.endpointslices);
  const nodes = caches.of(resources.nodes);
  const recorder = context.recorder('endpoint-slice-controller');
  controller.watchPrimary(services);
  controller.onDeferred = (key) => logDifference(controller.logger, STALE_SLICES, { controller: controller.name, key });
  const batchMs = context.options.batchPeriodsMs.slices;
  watchSelectedPods(context, { ...POD_BATCH, ms: batchMs });
  const sliceControl = new SliceControl(context, (slice) => serviceKeyOf(slice, MANAGED_BY), {
    ...RESTORE_DELAY,
    ms: Math.max(batchMs, context.lengthOf(RESTORE_DELAY)),
  });
  controller.watch(nodes, ({ kind, object, previous }) => {
    const zone = (node: Stored<Node> | undefined) => node?.metadata.labels?.[ZONE_LABEL];
    const moved = kind !== 'updated' || zone(object) !== zone(previous);
    const keys = serviceKeys(caches, moved ? caches.pods.byIndex(BY_NODE, object.metadata.name) : []);
    if (kind === 'updated' && zoneCapacity(object) === zoneCapacity(previous)) {
      return keys;
    }
    return [...keys, ...services.list().filter(isTopologyAware).map(objectKey)];
  });
  const syncs = context.metrics.counter('endpoint_slice_controller_syncs', 'Syncs of Services with a selector', [
    'result',
  ]);
  controller.run([services, caches.pods, slices, nodes], async (key, sync) => {
    const service = services.get(key);
    // The garbage collector deletes the slices of a deleted Service.
    if (service === undefined || !isSelecting(service)) {
      return undefined;
    }
    const present = slices.byIndex(BY_SERVICE, key).filter((slice) => serviceKeyOf(slice, MANAGED_BY) !== undefined);
    const pods = selectedPods(caches, service);
    const plan = planSlices({
      service,
      pods,
      slices: present,
      nodeOf: (name) => nodes.get(name),
      zoneShares: () => zoneShares(nodes.list()),
    });
    logSkipped(context, service, pods);
    const regarding = referenceTo(resources.services, service);
    recordEvents(recorder, regarding, plan.events);
    try {
      await sliceControl.write(sync, plan);
      syncs.inc({ result: 'success' });
    } catch (error) {
      if (isNamespaceTerminating(error)) {
        return undefined;
      }
      syncs.inc({ result: 'error' });
      const message = `Error updating Endpoint Slices for Service ${key}: ${messageOf(error)}`;
      recorder.event(regarding, 'Warning', 'FailedToUpdateEndpointSlices', message);
      throw error;
    } finally {
      sync.logPlan([service, ...present, ...pods], pods.length === 1 ? '1 pod matches' : `${pods.length} pods match`);
    }
    return undefined;
  });
}

/** Logs the pods and the labels that the Service's slices leave out, since nothing in the API tells why. */
function logSkipped(
  { caches, controller }: ControllerContext,
  service: Stored<Service>,
  pods: readonly Stored<Pod>[],
): void {
  const nodeOf = (name: string) => caches.of(resources.nodes).get(name);
  const key = objectKey(service);
  for (const pod of pods) {
    if (lacksNode(service, pod, nodeOf)) {
      const fields = { pod: objectKey(pod), service: key, node: pod.spec?.nodeName };
      controller.logger.info(fields, 'skipping Pod for Service, Node not found');
    }
  }
  for (const [skipping, label] of Object.entries(service.metadata.labels ?? {})) {
    if (RESERVED_LABELS.includes(skipping)) {
      controller.logger.info({ service: key, skipping, label }, 'Service using reserved endpoint slices label');
    }
  }
}

/**
 * Queues the Services that select a pod before or after a change that can affect endpoints.
 * @param batch how long such changes are collected
 */
export function watchSelectedPods({ controller, caches }: ControllerContext, batch: Delay): void {
  controller.watch(
    caches.pods,
    ({ object, previous, kind }) => {
      if (kind === 'updated' && !affectsEndpoints(object, previous)) {
        return [];
      }
      return serviceKeys(caches, previous === undefined ? [object] : [object, previous]);
    },
    () => batch,
  );
}

export function selectedPods(caches: Caches, service: Stored<Service>): readonly Stored<Pod>[] {
  const [fewest = []] = Object.entries(service.spec?.selector ?? {})
    .map((label) => caches.pods.byIndex(BY_LABEL, labelKey(service.metadata.namespace, label)))
    .sort((left, right) => left.length - right.length);
  return fewest.filter((pod) => selects(service, pod.metadata.labels));
}

function serviceKeys(caches: Caches, pods: readonly Stored<Pod>[]): Set<string> {
  const keys = new Set<string>();
  for (const { metadata } of pods) {
    for (const service of caches.of(resources.services).byIndex(BY_NAMESPACE, metadata.namespace ?? '')) {
      if (selects(service, metadata.labels)) {
        keys.add(objectKey(service));
      }
    }
  }
  return keys;
}

/** The key of the slice's Service, if `manager` manages the slice. */
export function serviceKeyOf(slice: EndpointSlice | undefined, manager: string): string | undefined {
  const { labels, namespace = '' } = slice?.metadata ?? {};
  return labels?.[MANAGED_BY_LABEL] === manager ? `${namespace}/${labels[SERVICE_NAME_LABEL] ?? ''}` : undefined;
}
