// Upstream: pkg/controller/volume/attachdetach/metrics/metrics.go and pkg/volume/util/metrics.go.

import { metricAtScrape, seriesOfCounts } from '@wherry/daemon';
import type { SyncContext } from '../runtime/sync-context.ts';

/** A node's volumes by unique name, as the attach-detach controller knows them. */
type Volumes = ReadonlyMap<string, { readonly state: string; readonly need?: unknown }>;

const BUCKETS = [0.1, 0.25, 0.5, 1, 2.5, 5, 10, 15, 25, 50, 120, 300, 600];
const operations: Readonly<Record<string, string>> = { attaching: 'volume_attach', detaching: 'volume_detach' };

/** `kubernetes.io/csi/driver^handle` has the plugin `kubernetes.io/csi:driver`. */
const pluginOf = (uniqueName: string): string => uniqueName.replace(/\/csi\/([^^]*)\^.*/s, '/csi:$1');

export class AttachmentMetrics {
  readonly #clock;
  readonly #durations;
  readonly #forced;
  /** When each operation began that has not ended, by node and volume. */
  readonly #sinceMs = new Map<string, number>();

  constructor({ metrics, clock }: Pick<SyncContext, 'metrics' | 'clock'>, read: () => readonly Volumes[]) {
    this.#clock = clock;
    this.#durations = metrics.histogram(
      'storage_operation_duration_seconds',
      'Duration of attaching and detaching',
      BUCKETS,
      ['volume_plugin', 'operation_name', 'status', 'migrated'],
    );
    this.#forced = metrics.counter(
      'attach_detach_controller_attachdetach_controller_forced_detaches',
      'Volumes that were detached although their kubelet had not unmounted them',
      ['reason'],
    );
    metricAtScrape(
      metrics,
      'gauge',
      'attachdetach_controller_total_volumes',
      'Volumes that are needed or attached',
      () => {
        const labels = [];
        for (const [name, { state, need }] of read().flatMap((volumes) => [...volumes])) {
          const plugin_name = pluginOf(name);
          if (need !== undefined) {
            labels.push({ plugin_name, state: 'desired_state_of_world' });
          }
          if (state !== 'waiting' && state !== 'refused') {
            labels.push({ plugin_name, state: 'actual_state_of_world' });
          }
        }
        return seriesOfCounts(labels);
      },
    );
  }

  /** An operation lasts while a volume is attaching or detaching. */
  follow(node: string, before: Volumes, after: Volumes): void {
    const nowMs = this.#clock.monotonicMs();
    for (const name of new Set([...before.keys(), ...after.keys()])) {
      const [from = '', to = ''] = [before.get(name)?.state, after.get(name)?.state];
      if (from === to) {
        continue;
      }
      const key = `${node} ${name}`;
      const sinceMs = this.#sinceMs.get(key);
      const operation = operations[from];
      const hasFailed = from === 'attaching' ? to !== 'attached' : to === 'uncertain';
      if (operation !== undefined && sinceMs !== undefined) {
        this.#observe(pluginOf(name), operation, hasFailed, nowMs - sinceMs);
      }
      if (to in operations) {
        this.#sinceMs.set(key, nowMs);
      } else {
        this.#sinceMs.delete(key);
      }
    }
  }

  /** The API server has refused a VolumeAttachment. */
  refused(driver: string, elapsedMs: number): void {
    this.#observe(`kubernetes.io/csi:${driver}`, 'volume_attach', true, elapsedMs);
  }

  forced(reason: 'timeout' | 'out-of-service'): void {
    this.#forced.inc({ reason });
  }

  #observe(volume_plugin: string, operation_name: string, hasFailed: boolean, elapsedMs: number): void {
    const status = hasFailed ? 'fail-unknown' : 'success';
    this.#durations.observe({ volume_plugin, operation_name, status, migrated: 'false' }, elapsedMs / 1000);
  }
}
