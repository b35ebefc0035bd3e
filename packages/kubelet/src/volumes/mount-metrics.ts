// Upstream: pkg/kubelet/volumemanager/metrics/metrics.go and pkg/volume/util/metrics.go.

import type { Volume } from '@wherry/api';
import { type Clock, type Metrics, metricAtScrape } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import { STORAGE_BUCKETS, timed } from '../metrics/timed.ts';
import type { HostVolume } from './mount/host-volume.ts';
import type { OnClaimed } from './persistent-volumes.ts';
import { VolumePending } from './plan/volume-payload.ts';

/** The names of the volume plugins, by the field of a Volume or of a PersistentVolume's spec. */
const plugins = Object.entries({
  configMap: 'configmap',
  csi: 'csi',
  downwardAPI: 'downward-api',
  emptyDir: 'empty-dir',
  hostPath: 'host-path',
  local: 'local-volume',
  nfs: 'nfs',
  projected: 'projected',
  secret: 'secret',
}).map(([field, name]) => ({ field, name: `kubernetes.io/${name}` }));

/** Any pod can invent a CSI driver, so further ones share the name `kubernetes.io/csi`. */
const DRIVERS_MAX = 20;

interface Tracked {
  /** Undefined while a claim's volume is not known. */
  plugin: string | undefined;
  mounted: HostVolume | undefined;
}

/** Counts the volumes that pods want and those that are mounted, and times the operations on them. */
export class MountMetrics {
  readonly #clock: Clock;
  readonly #duration: ReturnType<Metrics['histogram']>;
  /** The entries are kept by pod and volume, until the pod's volumes are released. */
  readonly #pods = new Map<string, Map<string, Tracked>>();
  readonly #drivers = new Set<string>();

  constructor(metrics: Metrics, clock: Clock) {
    this.#clock = clock;
    const labels = ['migrated', 'operation_name', 'status', 'volume_plugin'];
    this.#duration = metrics.histogram(
      'storage_operation_duration_seconds',
      'Storage operation duration',
      STORAGE_BUCKETS,
      labels,
    );
    metricAtScrape(metrics, 'gauge', 'volume_manager_total_volumes', 'Number of volumes in Volume Manager', () =>
      this.#countVolumes(),
    );
  }

  /** For each plugin, how many volumes pods want and how many are mounted. */
  #countVolumes() {
    const all = [...this.#pods.values()].flatMap((volumes) => [...volumes.values()]);
    const byPlugin = Map.groupBy(all, ({ plugin }) => plugin);
    return [...byPlugin].flatMap(([plugin_name, volumes]) => {
      if (plugin_name === undefined) {
        return [];
      }
      const mounted = volumes.filter((volume) => volume.mounted !== undefined);
      return [
        { labels: { plugin_name, state: 'desired_state_of_world' }, value: volumes.length },
        { labels: { plugin_name, state: 'actual_state_of_world' }, value: mounted.length },
      ];
    });
  }

  async mount(
    podUid: string,
    volume: Volume,
    setUp: (onClaimed: OnClaimed) => Promise<HostVolume>,
  ): Promise<HostVolume> {
    const ofPod = getOrInsert(this.#pods, podUid, () => new Map<string, Tracked>());
    const tracked = getOrInsert(ofPod, volume.name, () => ({ plugin: this.#pluginOf(volume), mounted: undefined }));
    // As upstream, only the volumes whose files the kubelet writes are mounted again.
    const isMount = tracked.mounted === undefined || tracked.mounted.hasPayload === true;
    const work = async () => {
      tracked.mounted = await setUp((spec) => {
        tracked.plugin = this.#pluginOf(spec);
      });
      return tracked.mounted;
    };
    return timed(this.#clock, work, (seconds, failure) => {
      if (isMount && !(failure?.error instanceof VolumePending)) {
        this.#observe('volume_mount', tracked, tracked.mounted?.mountSeconds ?? seconds, failure);
      }
    });
  }

  /** A pod's volumes are released together, so each is recorded with the time for all. */
  async unmount(podUid: string, release: () => Promise<void>): Promise<void> {
    await timed(this.#clock, release, (seconds, failure) => {
      for (const tracked of this.#pods.get(podUid)?.values() ?? []) {
        if (tracked.mounted) {
          this.#observe('volume_unmount', tracked, seconds, failure);
        }
      }
    });
    this.#pods.delete(podUid);
  }

  #pluginOf(source: { readonly csi?: { readonly driver: string } } | undefined): string | undefined {
    const driver = source?.csi?.driver;
    if (driver !== undefined && this.#drivers.size < DRIVERS_MAX) {
      this.#drivers.add(driver);
    }
    if (driver !== undefined && this.#drivers.has(driver)) {
      return `kubernetes.io/csi:${driver}`;
    }
    return plugins.find(({ field }) => field in (source ?? {}))?.name;
  }

  #observe(operation_name: string, { plugin }: Tracked, seconds: number, failure: object | undefined): void {
    if (plugin === undefined) {
      return;
    }
    const status = failure === undefined ? 'success' : 'fail-unknown';
    this.#duration.observe({ migrated: 'false', operation_name, status, volume_plugin: plugin }, seconds);
  }
}
