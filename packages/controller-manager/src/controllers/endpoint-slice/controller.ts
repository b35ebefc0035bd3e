// Upstream: pkg/controller/endpointslice/endpointslice_controller.go, syncService.

import type { Stored } from '@wherry/api';
import {
  type EndpointSlice,
  isNamespaceTerminating,
  type Node,
  objectKey,
  type Pod,
  resources,
  type Service,
} from '@wherry/api';
import type { EventRecorder, Informer, Outcome } from '@wherry/client';
import { writeSlices } from '../../clients/slice-control.ts';
import { BY_NAMESPACE, BY_NODE, BY_SERVICE } from '../../runtime/caches.ts';
import { type ControllerContext, errorMessage, referenceTo } from '../../runtime/context.ts';
import type { Action } from '../../runtime/controller.ts';
import { Controller } from '../../runtime/controller.ts';
import { MANAGED_BY, MANAGED_BY_LABEL, planSlices } from './plan.ts';
import { affectsEndpoints, isSelecting, selects } from './selection.ts';
import { isTopologyAware, zoneCapacity, zoneShares } from './zone-hints.ts';

/** Back-off after a failed write. */
const BACKOFF = { baseMs: 1_000, maxMs: 1_000_000 };
const ZONE_LABEL = 'topology.kubernetes.io/zone';

export function startEndpointSlices(context: ControllerContext): void {
  new EndpointSliceReconciler(context).start();
}

class EndpointSliceReconciler {
  readonly #context: ControllerContext;
  readonly #services: Informer<Stored<Service>>;
  readonly #slices: Informer<Stored<EndpointSlice>>;
  readonly #nodes: Informer<Stored<Node>>;
  readonly #controller: Controller;
  readonly #recorder: EventRecorder;

  constructor(context: ControllerContext) {
    this.#context = context;
    this.#services = context.caches.of(resources.services);
    this.#slices = context.caches.of(resources.endpointslices);
    this.#nodes = context.caches.of(resources.nodes);
    this.#controller = new Controller(context, 'endpointslice-controller', BACKOFF);
    this.#recorder = context.recorder('endpoint-slice-controller');
  }

  start(): void {
    const { pods } = this.#context.caches;
    this.#controller.watchPrimary(this.#services);
    this.#controller.watch(pods, ({ object, previous, kind }) => {
      if (kind === 'updated' && !affectsEndpoints(object, previous)) return [];
      return this.#serviceKeys(previous === undefined ? [object] : [object, previous]);
    });
    this.#controller.watch(this.#slices, ({ object }) => [managedServiceKey(object)]);
    this.#controller.watch(this.#nodes, ({ kind, object, previous }) => {
      const zone = (node: Stored<Node> | undefined) => node?.metadata.labels?.[ZONE_LABEL];
      const moved = kind !== 'updated' || zone(object) !== zone(previous);
      const keys = moved ? this.#serviceKeys(pods.byIndex(BY_NODE, object.metadata.name)) : new Set<string>();
      if (kind === 'updated' && zoneCapacity(object) === zoneCapacity(previous)) return keys;
      return [...keys, ...this.#services.list().filter(isTopologyAware).map(objectKey)];
    });
    const caches = [this.#services, pods, this.#slices, this.#nodes];
    const workers = this.#context.options.concurrent.serviceEndpoint;
    this.#controller.run(workers, caches, (key, signal) => this.#reconcile(key, signal));
  }

  #serviceKeys(pods: readonly Stored<Pod>[]): Set<string> {
    const keys = new Set<string>();
    for (const pod of pods) {
      for (const service of this.#services.byIndex(BY_NAMESPACE, pod.metadata.namespace ?? '')) {
        if (selects(service, pod.metadata.labels)) keys.add(objectKey(service));
      }
    }
    return keys;
  }

  async #reconcile(key: string, signal: AbortSignal): Promise<Outcome | undefined> {
    const service = this.#services.get(key);
    // The garbage collector deletes the slices of a deleted Service.
    if (service === undefined || !isSelecting(service)) return undefined;
    const slices = this.#slices.byIndex(BY_SERVICE, key).filter((slice) => managedServiceKey(slice) !== undefined);
    const pods = this.#context.caches.pods
      .byIndex(BY_NAMESPACE, service.metadata.namespace ?? '')
      .filter((pod) => selects(service, pod.metadata.labels));
    const plan = planSlices({
      service,
      pods,
      slices,
      nodeOf: (name) => this.#nodes.get(name),
      zoneShares: () => zoneShares(this.#nodes.list()),
    });
    for (const { type, reason, message } of plan.events) {
      this.#recorder.event(referenceTo('v1', 'Service', service), type, reason, message);
    }
    const done: Action[] = [];
    try {
      await writeSlices(this.#context, this.#controller, { key, signal, done }, plan);
    } catch (error) {
      if (isNamespaceTerminating(error)) return undefined;
      const message = `Error updating Endpoint Slices for Service ${key}: ${errorMessage(error)}`;
      this.#recorder.event(referenceTo('v1', 'Service', service), 'Warning', 'FailedToUpdateEndpointSlices', message);
      throw error;
    } finally {
      this.#controller.logPlan(key, [service, ...slices, ...pods], `${pods.length} pods match`, done);
    }
    return undefined;
  }
}

/** The key of the slice's Service, if this controller manages the slice. */
function managedServiceKey(slice: Stored<EndpointSlice>): string | undefined {
  const labels = slice.metadata.labels;
  if (labels?.[MANAGED_BY_LABEL] !== MANAGED_BY) return undefined;
  return `${slice.metadata.namespace ?? ''}/${labels['kubernetes.io/service-name'] ?? ''}`;
}
