// Upstream: pkg/controller/endpointslicemirroring/endpointslicemirroring_controller.go.
import type { Stored } from '@wherry/api';
import { type EndpointSlice, isNamespaceTerminating, resources } from '@wherry/api';
import type { SyncContext } from '../../clients/pod-control.ts';
import { writeSlices } from '../../clients/slice-control.ts';
import { BY_SERVICE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { MANAGED_BY_LABEL } from '../endpoint-slice/plan.ts';
import { isMirrored, MIRROR_MANAGED_BY, planMirror } from './plan.ts';

const BACKOFF = { baseMs: 1_000, maxMs: 100_000 };

/** Mirrors manually managed Endpoints into EndpointSlices. Keys are those of the Endpoints and their Service. */
export function startEndpointSliceMirroring(context: ControllerContext): void {
  const { caches, options } = context;
  const endpoints = caches.of(resources.endpoints);
  const services = caches.of(resources.services);
  const slices = caches.of(resources.endpointslices);
  const controller = new Controller(context, 'endpointslice-mirroring-controller', BACKOFF);
  const isOurs = (slice: Stored<EndpointSlice>) => slice.metadata.labels?.[MANAGED_BY_LABEL] === MIRROR_MANAGED_BY;
  controller.watchPrimary(endpoints);
  controller.watchPrimary(services);
  controller.watch(slices, ({ object }) => {
    const service = object.metadata.labels?.['kubernetes.io/service-name'];
    return isOurs(object) && service !== undefined ? [`${object.metadata.namespace ?? ''}/${service}`] : [];
  });
  const needed = [endpoints, services, slices];
  controller.run(options.concurrent.mirroringServiceEndpoint, needed, async (key, signal) => {
    const source = endpoints.get(key);
    const present = slices.byIndex(BY_SERVICE, key).filter(isOurs);
    const mirrored = source !== undefined && isMirrored(source, services.get(key));
    if (!mirrored && present.length === 0) return undefined;
    const plan = mirrored ? planMirror(source, present) : { create: [], update: [], delete: present };
    const sync: SyncContext = { key, regarding: referenceTo('v1', 'Endpoints', source ?? {}), signal, done: [] };
    try {
      await writeSlices(context, controller, sync, plan);
    } catch (error) {
      if (!isNamespaceTerminating(error)) throw error;
    } finally {
      controller.logPlan(
        key,
        source === undefined ? present : [source, ...present],
        'mirroring custom Endpoints',
        sync.done,
      );
    }
    return undefined;
  });
}
