// Upstream: pkg/controller/endpointslicemirroring/endpointslicemirroring_controller.go.

import { type EndpointSlice, ignoreErrors, isNamespaceTerminating, resources } from '@wherry/api';
import { SliceControl } from '../../clients/slice-control.ts';
import { BY_SERVICE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { serviceKeyOf } from '../endpoint-slice/controller.ts';
import { ENDPOINTS_PER_SUBSET_MAX, isMirrored, MIRROR_MANAGED_BY, planMirror, skippedAddresses } from './plan.ts';
import { RESTORE_DELAY } from './waits.ts';

/** Mirrors manually managed Endpoints into EndpointSlices. Keys are those of the Endpoints and their Service. */
export function startEndpointSliceMirroring(context: ControllerContext): void {
  const { caches, controller } = context;
  const endpoints = caches.of(resources.endpoints);
  const services = caches.of(resources.services);
  const slices = caches.of(resources.endpointslices);
  const recorder = context.recorder('endpoint-slice-mirroring-controller');
  const keyOf = (slice: EndpointSlice | undefined) => serviceKeyOf(slice, MIRROR_MANAGED_BY);
  controller.watchPrimary(endpoints);
  controller.watchPrimary(services);
  const sliceControl = new SliceControl(context, keyOf, {
    ...RESTORE_DELAY,
    ms: context.options.batchPeriodsMs.mirroredSlices,
  });
  const needed = [endpoints, services, slices];
  controller.run(needed, async (key, sync) => {
    const source = endpoints.get(key);
    const present = slices.byIndex(BY_SERVICE, key).filter((slice) => keyOf(slice) === key);
    const mirrored = source !== undefined && isMirrored(source, services.get(key));
    if (!mirrored && present.length === 0) {
      return undefined;
    }
    const skipped = mirrored ? skippedAddresses(source) : 0;
    if (mirrored && skipped > 0) {
      const message = `A max of ${ENDPOINTS_PER_SUBSET_MAX} addresses can be mirrored to EndpointSlices per Endpoints subset. ${skipped} addresses were skipped`;
      recorder.event(referenceTo(resources.endpoints, source), 'Warning', 'TooManyAddressesToMirror', message);
      const fields = { skippedAddresses: skipped, endpoints: key };
      controller.logger.info(fields, 'Addresses in Endpoints were skipped due to exceeding MaxEndpointsPerSubset');
    }
    const plan = mirrored ? planMirror(source, present) : { create: [], update: [], delete: present };
    await sliceControl
      .write(sync, plan)
      .catch(ignoreErrors(isNamespaceTerminating))
      .finally(() => sync.logPlan(source === undefined ? present : [source, ...present], 'mirroring custom Endpoints'));
    return undefined;
  });
}
