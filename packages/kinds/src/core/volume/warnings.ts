// Upstream: pkg/api/pod/warnings.go, warningsForOverlappingVirtualPaths; pkg/api/persistentvolumeclaim/util.go.
import type { PersistentVolumeClaimSpec, Volume, VolumeProjection } from '@wherry/api';
import { earlierItems } from '../../validation/pairwise.ts';
import { isWholeQuantity } from '../../validation/quantities.ts';

/** Volume plugins that are deprecated or removed. */
const deprecatedSources = {
  photonPersistentDisk: 'deprecated in v1.11, non-functional in v1.16+',
  gitRepo: 'deprecated in v1.11, and disabled by default in v1.33+',
  scaleIO: 'deprecated in v1.16, non-functional in v1.22+',
  flocker: 'deprecated in v1.22, non-functional in v1.25+',
  storageos: 'deprecated in v1.22, non-functional in v1.25+',
  quobyte: 'deprecated in v1.22, non-functional in v1.25+',
  glusterfs: 'deprecated in v1.25, non-functional in v1.26+',
  cephfs: 'deprecated in v1.28, non-functional in v1.31+',
  rbd: 'deprecated in v1.28, non-functional in v1.31+',
} as const;

const deprecatedFields = Object.keys(deprecatedSources) as (keyof typeof deprecatedSources)[];

/** Returns the warnings for a pod's volume or the spec of a PersistentVolume. */
export function deprecatedSourceWarnings(
  source: Readonly<Partial<Record<keyof typeof deprecatedSources, unknown>>>,
  path: string,
): readonly string[] {
  const used = deprecatedFields.filter((kind) => source[kind] !== undefined);
  return used.map((kind) => `${path}.${kind === 'storageos' ? 'storageOS' : kind}: ${deprecatedSources[kind]}`);
}

export function volumeWarnings(volumes: readonly Volume[], path: string): readonly string[] {
  const warnings: string[] = [];
  for (const [index, volume] of volumes.entries()) {
    warnings.push(...deprecatedSourceWarnings(volume, `${path}[${index}]`));
    const template = volume.ephemeral?.volumeClaimTemplate;
    if (template !== undefined) {
      warnings.push(...claimWarnings(template.spec, `${path}[${index}].ephemeral.volumeClaimTemplate.spec`));
    }
  }
  for (const volume of volumes) {
    warnings.push(...overlapWarnings(volume));
  }
  return warnings;
}

export function claimWarnings(spec: PersistentVolumeClaimSpec | undefined, path: string): readonly string[] {
  return (['requests', 'limits'] as const).flatMap((field) => {
    const storage = spec?.resources?.[field]?.['storage'];
    if (storage === undefined || isWholeQuantity(storage)) {
      return [];
    }
    return [`${path}.resources.${field}[storage]: fractional byte value "${storage}" is invalid, must be an integer`];
  });
}

interface File {
  readonly path: string;
  /** The source within a projected volume; '' in other volumes. */
  readonly source: string;
}

/** Warns of files in one volume that have the same path, or where one's path is a directory of the other's. */
function overlapWarnings(volume: Volume): readonly string[] {
  const { configMap, downwardAPI, projected, secret } = volume;
  const found: string[] = [];
  const report = (description: string, overlaps: readonly string[]): void => {
    for (const overlap of overlaps) {
      found.push(`volume "${volume.name}" (${description}): overlapping paths: ${overlap}`);
    }
  };
  if (configMap !== undefined) {
    report(`ConfigMap "${configMap.name ?? ''}"`, findOverlaps(toFiles(configMap.items, '')));
  }
  if (secret !== undefined) {
    report(`Secret "${secret.secretName ?? ''}"`, findOverlaps(toFiles(secret.items, '')));
  }
  if (downwardAPI !== undefined) {
    report('DownwardAPI', findOverlaps(toFiles(downwardAPI.items, '')));
  }
  if (projected === undefined) {
    return found;
  }
  const files: File[] = [];
  for (const source of projected.sources ?? []) {
    if (Object.keys(source).length === 0) {
      found.push(`volume "${volume.name}" (Projected) has no sources provided`);
      continue;
    }
    files.push(...projectedFiles(source));
  }
  report('Projected', findOverlaps(files));
  return found;
}

function projectedFiles(source: VolumeProjection): readonly File[] {
  const { clusterTrustBundle, configMap, downwardAPI, secret, serviceAccountToken } = source;
  if (configMap !== undefined) {
    return toFiles(configMap.items, `ConfigMap "${configMap.name ?? ''}"`);
  }
  if (secret !== undefined) {
    return toFiles(secret.items, `Secret "${secret.name ?? ''}"`);
  }
  if (downwardAPI !== undefined) {
    return toFiles(downwardAPI.items, 'DownwardAPI');
  }
  if (serviceAccountToken !== undefined) {
    return toFiles([serviceAccountToken], 'ServiceAccountToken');
  }
  if (clusterTrustBundle === undefined) {
    return [];
  }
  const { name, signerName } = clusterTrustBundle;
  return toFiles([clusterTrustBundle], `ClusterTrustBundle "${name ?? signerName ?? ''}"`);
}

function toFiles(items: readonly { readonly path: string }[] | undefined, source: string): readonly File[] {
  return (items ?? [])
    .map(({ path }) => ({ path: path.replace(/(?<!\/)\/+$/, ''), source }))
    .filter(({ path }) => path !== '');
}

function findOverlaps(files: readonly File[]): readonly string[] {
  if (files.length < 2) {
    return [];
  }
  const overlaps: string[] = [];
  for (const [index, file] of files.entries()) {
    for (const other of earlierItems(files, index, overlaps)) {
      const isSame = file.path === other.path;
      if (!isSame && !file.path.startsWith(`${other.path}/`) && !other.path.startsWith(`${file.path}/`)) {
        continue;
      }
      overlaps.push(`${fileText(file)} with ${fileText(other)}`);
    }
  }
  return overlaps;
}

function fileText({ path, source }: File): string {
  return source === '' ? `"${path}"` : `"${path}" (${source})`;
}
