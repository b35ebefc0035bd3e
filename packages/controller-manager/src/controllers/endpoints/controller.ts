// Upstream: pkg/controller/endpoint/endpoints_controller.go, syncService.

import { type Endpoints, ignoreErrors, isNamespaceTerminating, isNotFound, resources, type Stored } from '@wherry/api';
import { messageOf } from '@wherry/formats';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import type { Sync } from '../../runtime/sync.ts';
import { selectedPods, watchSelectedPods } from '../endpoint-slice/controller.ts';
import { isSelecting } from '../endpoint-slice/selection.ts';
import { planEndpoints } from './plan.ts';
import { POD_BATCH } from './waits.ts';

/** Maintains the Endpoints object of each Service, the predecessor of EndpointSlices. */
export function startEndpoints(context: ControllerContext): void {
  const { caches, controller } = context;
  const services = caches.of(resources.services);
  const endpoints = caches.of(resources.endpoints);
  const recorder = context.recorder('endpoint-controller');
  controller.watchPrimary(services);
  // Upstream leaves Endpoints that another client has edited until their Service or one of its pods changes.
  controller.watch(endpoints, ({ key, kind }) => (services.get(key) !== undefined && kind === 'deleted' ? [key] : []));
  watchSelectedPods(context, { ...POD_BATCH, ms: context.options.batchPeriodsMs.endpoints });
  controller.run([services, caches.pods, endpoints], async (key, sync) => {
    const service = services.get(key);
    const existing = endpoints.get(key);
    if (service === undefined && existing !== undefined) {
      await remove(sync, existing).catch(ignoreErrors(isNotFound));
    }
    if (service === undefined || !isSelecting(service)) {
      return undefined;
    }
    const pods = selectedPods(caches, service);
    const next = planEndpoints({ service, pods, existing });
    if (next === undefined) {
      return undefined;
    }
    const verb = existing === undefined ? 'create' : 'update';
    try {
      await sync[verb](resources.endpoints, next);
      sync.logPlan([service, ...pods], pods.length === 1 ? '1 pod matches' : `${pods.length} pods match`);
    } catch (error) {
      if (isNamespaceTerminating(error)) {
        return undefined;
      }
      const reason = existing === undefined ? 'FailedToCreateEndpoint' : 'FailedToUpdateEndpoint';
      const message = `Failed to ${verb} endpoint ${existing === undefined ? 'for service ' : ''}${key}: ${messageOf(error)}`;
      recorder.event(referenceTo(resources.endpoints, next), 'Warning', reason, message);
      throw error;
    }
    return undefined;
  });
}

/** Endpoints have no owner reference, so this controller deletes them with their Service. */
async function remove(sync: Sync, endpoints: Stored<Endpoints>): Promise<void> {
  const { name, namespace = '' } = endpoints.metadata;
  await sync.context.client.delete(resources.endpoints, name, { namespace, signal: sync.signal });
  sync.deleted(resources.endpoints, endpoints);
  sync.logPlan([endpoints], 'the Service was deleted');
}
