// PersistentVolumes name their folders by absolute paths. In a cluster that was moved, copied, or restored from another
// cluster's backup, these lead to nothing, or to that cluster's data.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type PersistentVolume, PROVISIONED_BY, resources, StatusError } from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';
import { type ClusterLayout, shellWord } from '@wherry/clusters/home';
import { counted, omit } from '@wherry/formats';
import { hintFor, hollowNodeNames } from '@wherry/presets';
import { getOrCreate } from '@wherry/presets/addons';
import { sharesAllFiles } from '../../specs/mounts.ts';
import { type ClusterConfig, nodeNames, nodeNetwork } from '../../state/config.ts';
import { movedPath, readFormerPlace, writeFormerPlace } from '../../state/former-place.ts';

const PROVISIONER = 'wherry.io/local-path';
const PROVISIONED_PATH = /\/data\/local-path\/(pvc-[^/]+)$/;

export interface Places {
  readonly layout: ClusterLayout;
  readonly formerFolders: readonly string[];
  /** The nodes on this host. A joined host has a provisioner and a folder of its own. */
  readonly nodes: readonly string[];
  /** Whether the nodes have files of their own, which move with the folder under the paths that volumes name. */
  readonly hasOwnFiles?: boolean;
}

const pathOf = ({ spec }: PersistentVolume): string => spec?.local?.path ?? spec?.hostPath?.path ?? '';

/** @returns the path that the volume should have; undefined if it is right */
export function correctedPath(
  volume: PersistentVolume,
  { layout, formerFolders, nodes, hasOwnFiles }: Places,
): string | undefined {
  const path = pathOf(volume);
  if (path.startsWith(`${layout.folder}/`)) {
    return undefined;
  }
  const moved = formerFolders.map((folder) => movedPath(path, folder, layout.folder)).find(Boolean);
  if (moved !== undefined && (!hasOwnFiles || moved.startsWith(`${join(layout.data, 'local-path')}/`))) {
    return moved;
  }
  const directory = PROVISIONED_PATH.exec(path)?.[1];
  const [term] = volume.spec?.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  const isOnThisHost = term?.matchExpressions?.[0]?.values?.some((node) => nodes.includes(node)) === true;
  const isProvisioned = volume.metadata?.annotations?.[PROVISIONED_BY] === PROVISIONER;
  return directory !== undefined && isProvisioned && isOnThisHost
    ? join(layout.data, 'local-path', directory)
    : undefined;
}

/**
 * Points the volumes at this cluster's folder. It can be repeated after an interruption at any point.
 * @returns notes for the user
 */
export async function moveVolumes(
  client: ApiClient,
  layout: ClusterLayout,
  config: ClusterConfig,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { folders, volume: interrupted } = readFormerPlace(layout);
  const hasOwnFiles = nodeNetwork(config) !== undefined && !sharesAllFiles(config.mounts);
  const nodes = [...nodeNames(config), ...hollowNodeNames(config)];
  const places = { layout, formerFolders: folders, nodes, hasOwnFiles };
  const notes: string[] = [];
  const move = async (volume: PersistentVolume): Promise<void> => {
    const path = correctedPath(volume, places) ?? pathOf(volume);
    await writeFormerPlace(layout, { folders, volume });
    await replaceVolume(client, volume, path, signal);
    await writeFormerPlace(layout, { folders });
    notes.push(...missingDataNotes(volume, path));
  };
  try {
    if (interrupted !== undefined) {
      await move(interrupted);
    }
    const { items } = await client.list(resources.persistentvolumes, { signal });
    const displaced = items.filter((volume) => correctedPath(volume, places) !== undefined);
    for (const volume of displaced) {
      await move(volume);
    }
    if (displaced.length > 0) {
      notes.unshift(
        `${counted(displaced.length, 'PersistentVolume')} named another folder, which is now changed to ${layout.folder}`,
      );
    }
    notes.push(...(await hostPathNotes(client, hasOwnFiles ? [] : folders, signal)));
    await writeFormerPlace(layout, { folders: [] });
  } catch (error) {
    // A webhook may refuse the change until its pod runs, so the start must go on.
    if (!(error instanceof StatusError)) {
      throw error;
    }
    notes.push(`cannot check the paths of PersistentVolumes: ${error.message}. ${hintFor(layout, 'up')} tries again`);
  }
  return notes;
}

/** A volume's source is immutable, so the volume is deleted and created again. Its claimRef keeps it bound. */
async function replaceVolume(client: ApiClient, old: PersistentVolume, path: string, signal: AbortSignal) {
  const volumes = resources.persistentvolumes;
  const { name = '', uid, deletionTimestamp } = old.metadata ?? {};
  const present = await unlessNotFound(client.get(volumes, name, { signal }));
  if (present !== undefined && present.metadata.uid === uid) {
    // Finalizers go second: a controller would add them again to a volume that is not being deleted.
    await client.delete(volumes, name, { signal });
    await unlessNotFound(client.patch(volumes, name, { metadata: { finalizers: null } }, { signal }));
  }
  await getOrCreate(client, volumes, withPath(present?.metadata.uid === uid ? (present ?? old) : old, path), signal);
  if (old.status !== undefined) {
    await unlessNotFound(client.patch(volumes, name, { status: old.status }, { subresource: 'status', signal }));
  }
  if (deletionTimestamp !== undefined) {
    await unlessNotFound(client.delete(volumes, name, { signal }));
  }
}

function withPath({ metadata = {}, spec = {} }: PersistentVolume, path: string): PersistentVolume {
  const source =
    spec.local === undefined ? { hostPath: { ...spec.hostPath, path } } : { local: { ...spec.local, path } };
  return {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: omit(metadata, 'uid', 'resourceVersion', 'deletionTimestamp', 'deletionGracePeriodSeconds'),
    spec: { ...spec, ...source },
  };
}

/** A backup holds no volume's data. Nor does a moved folder have that of a volume that was made after the move. */
function missingDataNotes(old: PersistentVolume, path: string): readonly string[] {
  const isReleased = old.status?.phase === 'Released' && old.spec?.persistentVolumeReclaimPolicy === 'Delete';
  if (existsSync(path) || isReleased) {
    return [];
  }
  const from = pathOf(old);
  const parent = shellWord(join(path, '..'));
  const cure = existsSync(from)
    ? `Copy it with: mkdir -p ${parent} && cp -a ${shellWord(from)} ${parent}`
    : `Put it in ${path}`;
  return [`the data of PersistentVolume ${old.metadata?.name} is not in this folder. ${cure}`];
}

/** Only the user can change `hostPath` volumes, in the pods' templates. */
async function hostPathNotes(client: ApiClient, folders: readonly string[], signal: AbortSignal) {
  if (folders.length === 0) {
    return [];
  }
  const { items } = await client.list(resources.pods, { signal });
  const podsByPath = new Map<string, string>();
  for (const { metadata, spec } of items) {
    for (const { hostPath } of spec?.volumes ?? []) {
      if (hostPath !== undefined && folders.some((folder) => movedPath(hostPath.path, folder, folder) !== undefined)) {
        podsByPath.set(hostPath.path, `${metadata.namespace}/${metadata.name}`);
      }
    }
  }
  return [...podsByPath].map(([path, pod]) => `pod ${pod} has a hostPath volume in the former folder: ${path}`);
}
