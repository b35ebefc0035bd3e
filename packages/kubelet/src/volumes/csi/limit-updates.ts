// A driver's attach limit can change while it runs, for example when a network interface takes a disk's slot.
// Upstream: pkg/volume/csi/csi_node_updater.go.

import { resources } from '@wherry/api';
import { InformerFactory, type InformerFactoryOptions } from '@wherry/client';
import { pause } from '@wherry/daemon';

/** Calls `update` every `nodeAllocatableUpdatePeriodSeconds` while the CSIDriver has that field, until the scope closes. */
export function scheduleLimitUpdates(name: string, update: () => Promise<void>, options: InformerFactoryOptions): void {
  const { clock, scope } = options;
  const fieldSelector = `metadata.name=${name}`;
  const drivers = new InformerFactory(options).informer(resources.csidrivers, { fieldSelector });
  let periodMs = 0;
  let changed = new AbortController();
  drivers.onChange(() => {
    const nextMs = Number(drivers.get(name)?.spec.nodeAllocatableUpdatePeriodSeconds ?? 0) * 1000;
    if (nextMs === periodMs) {
      return;
    }
    periodMs = nextMs;
    changed.abort();
    changed = new AbortController();
    if (nextMs === 0) {
      return;
    }
    const signal = AbortSignal.any([scope.signal, changed.signal]);
    scope.run('update the attach limit', async () => {
      while (await pause(clock, nextMs, signal)) {
        await update();
      }
    });
  });
}
