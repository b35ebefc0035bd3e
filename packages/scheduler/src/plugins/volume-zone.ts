// Upstream: pkg/scheduler/framework/plugins/volumezone/volume_zone.go.
import type { Labels } from '@wherry/api';
import { type FilterPlugin, labelsChanged, type Refusal, SKIP } from '../framework/plugin.ts';
import { claimsOfPod } from '../framework/pod-volumes.ts';
import { usesClaim } from './volume-binding.ts';

const NAME = 'VolumeZone';

/** The topology labels of volumes. A node may have the GA label in the place of a beta one. */
const TOPOLOGY: Readonly<Record<string, string>> = {
  'topology.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region': 'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone': 'topology.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region': 'topology.kubernetes.io/region',
};

const ZONE_CONFLICT: Refusal = { plugin: NAME, reasons: ['node(s) had no available volume zone'], resolvable: false };

interface VolumeTopology {
  readonly key: string;
  readonly values: readonly string[];
}

/** A volume with zone or region labels can be used only by nodes in that zone or region. */
export const volumeZone: FilterPlugin = {
  name: NAME,
  prepare({ pod }, { table, storage }) {
    const claims = claimsOfPod(pod, storage);
    if (claims.kind !== 'claims') {
      return SKIP;
    }
    // The claims of ephemeral volumes are not checked, as upstream.
    const named = new Set(pod.spec?.volumes?.map(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName));
    const topologies: VolumeTopology[] = [];
    for (const claim of claims.bound.filter(({ metadata }) => named.has(metadata.name))) {
      const name = claim.spec?.volumeName ?? '';
      const volume = storage.volume(name);
      if (volume === undefined) {
        return { kind: 'refuse', message: `persistentvolume "${name}" not found` };
      }
      topologies.push(...topologiesOf(volume.metadata.labels));
    }
    if (topologies.length === 0) {
      return SKIP;
    }
    const check = (row: number): Refusal | undefined => {
      const labels = table.nodes[row]?.metadata.labels ?? {};
      // A node without any topology label matches every volume.
      if (!Object.keys(TOPOLOGY).some((key) => labels[key] !== undefined)) {
        return undefined;
      }
      return topologies.every((topology) => matchesNode(topology, labels)) ? undefined : ZONE_CONFLICT;
    };
    return { kind: 'check', check };
  },
  mayHelp(event, pod) {
    if (event.kind === 'claim-changed') {
      return usesClaim(pod, event.claim.metadata?.namespace, event.claim.metadata?.name);
    }
    if (event.kind === 'node-changed') {
      return labelsChanged(event.node, event.previous);
    }
    return event.kind === 'node-added' || event.kind === 'storage-changed';
  },
};

function topologiesOf(labels: Labels = {}): readonly VolumeTopology[] {
  return Object.keys(TOPOLOGY).flatMap((key) => {
    const value = labels[key];
    // A multi-zone volume joins its zones with `__`.
    return value === undefined ? [] : [{ key, values: value.split('__') }];
  });
}

function matchesNode({ key, values }: VolumeTopology, labels: Labels): boolean {
  const value = labels[key] ?? labels[TOPOLOGY[key] ?? ''];
  return value !== undefined && values.includes(value);
}
