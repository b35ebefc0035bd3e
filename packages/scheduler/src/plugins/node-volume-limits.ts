// Upstream: pkg/scheduler/framework/plugins/nodevolumelimits/csi.go.
import { claimClass, claimNameOf } from '@wherry/api';
import { type ClusterView, type FilterPlugin, type Refusal, SKIP } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import { usesClaim } from './volume-binding.ts';

const NAME = 'NodeVolumeLimits';

const TOO_MANY: Refusal = { plugin: NAME, reasons: ['node(s) exceed max volume count'], resolvable: true };

/** Enforces each CSI driver's limit of attached volumes, from the node's CSINode. */
export const nodeVolumeLimits: FilterPlugin = {
  name: NAME,
  prepare(pod, view) {
    const wanted = csiVolumes(pod, view);
    if (wanted.size === 0) {
      return SKIP;
    }
    const check = (row: number): Refusal | undefined => {
      const nodeName = view.table.names[row] ?? '';
      for (const { name, allocatable } of view.storage.csiNode(nodeName)?.spec.drivers ?? []) {
        const limit = allocatable?.count;
        if (limit === undefined || ![...wanted.values()].includes(name)) {
          continue;
        }
        const pods = [...(view.table.pods[row]?.values() ?? [])];
        const used = new Map(pods.flatMap((other) => [...csiVolumes(other, view)]));
        // A pod that needs no further volume fits even on a node that is above its limit.
        const needsAnother = [...wanted].some(([volume, driver]) => driver === name && !used.has(volume));
        if (!needsAnother) {
          continue;
        }
        const all = new Map([...used, ...wanted, ...attachedVolumes(nodeName, view)]);
        if ([...all.values()].filter((driver) => driver === name).length > limit) {
          return TOO_MANY;
        }
      }
      return undefined;
    };
    return { kind: 'check', check };
  },
  mayHelp(event, pod) {
    if (event.kind === 'claim-changed') {
      return usesClaim(pod, event.claim.metadata?.namespace, event.claim.metadata?.name);
    }
    return ['node-added', 'storage-changed', 'volume-detached', 'pod-left'].includes(event.kind);
  },
};

/** The driver of each of the pod's CSI volumes, by a unique volume id, because pods may share a volume. */
function csiVolumes({ pod, namespace }: PodInfo, { storage }: ClusterView): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const volume of pod.spec?.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    const claim = name === undefined ? undefined : storage.claim(namespace, name);
    if (claim === undefined) {
      continue;
    }
    const csi = storage.volume(claim.spec?.volumeName ?? '')?.spec?.csi;
    if (csi !== undefined) {
      found.set(`${csi.driver}/${csi.volumeHandle}`, csi.driver);
    } else if (!claim.spec?.volumeName) {
      // An unbound claim counts for the provisioner of its class.
      const provisioner = storage.storageClass(claimClass(claim))?.provisioner;
      if (provisioner !== undefined) {
        found.set(`${namespace}/${name}`, provisioner);
      }
    }
  }
  return found;
}

/** A volume takes its place on the node until it is detached, which can be long after its pod is gone. */
function attachedVolumes(nodeName: string, { storage }: ClusterView): readonly (readonly [string, string])[] {
  return storage.attachments(nodeName).flatMap(({ spec }) => {
    const csi = storage.volume(spec.source.persistentVolumeName ?? '')?.spec?.csi;
    return csi === undefined ? [] : [[`${spec.attacher}/${csi.volumeHandle}`, spec.attacher] as const];
  });
}
