import type { DownwardAPIVolumeSource, ProjectedVolumeSource, Volume } from '@wherry/api';
import type { Outline } from './outline.ts';
import { describeClaimTemplate } from './storage.ts';
import { describeSource } from './volume-sources.ts';

export function describeVolumes(outline: Outline, volumes: readonly Volume[] | undefined, isTemplate: boolean): void {
  if (volumes === undefined || volumes.length === 0) {
    outline.field('Volumes', '<none>');
    return;
  }
  outline.row('Volumes:');
  for (const volume of volumes) {
    const { name, projected, downwardAPI, ephemeral } = volume;
    outline.inner(isTemplate ? ' ' : '  ').row(`${name}:`);
    const inner = outline.inner(isTemplate ? '  ' : '    ');
    if (projected !== undefined) {
      describeProjected(inner, projected);
    } else if (downwardAPI !== undefined) {
      describeDownwardApi(inner, downwardAPI);
    } else if (ephemeral !== undefined) {
      inner.field(
        'Type',
        'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
      );
      if (ephemeral.volumeClaimTemplate !== undefined) {
        describeClaimTemplate(inner, ephemeral.volumeClaimTemplate);
      }
    } else if (!describeSource(inner, volume, 'pod')) {
      outline.inner(isTemplate ? '' : '  ').row('<unknown>');
    }
  }
}

function describeDownwardApi(outline: Outline, { items = [] }: DownwardAPIVolumeSource): void {
  outline.field('Type', 'DownwardAPI (a volume populated by information about the pod)').block('Items', (inner) => {
    for (const { path, fieldRef, resourceFieldRef } of items) {
      inner.row(`${fieldRef?.fieldPath ?? resourceFieldRef?.resource ?? ''} -> ${path}`);
    }
  });
}

function describeProjected(outline: Outline, { sources = [] }: ProjectedVolumeSource): void {
  outline.field('Type', 'Projected (a volume that contains injected data from multiple sources)');
  for (const { secret, configMap, downwardAPI, serviceAccountToken } of sources) {
    if (secret !== undefined) {
      outline.field('SecretName', secret.name ?? '').field('Optional', secret.optional === true);
    } else if (downwardAPI !== undefined) {
      outline.field('DownwardAPI', true);
    } else if (configMap !== undefined) {
      outline.field('ConfigMapName', configMap.name ?? '').field('Optional', configMap.optional === true);
    } else if (serviceAccountToken !== undefined) {
      outline.field('TokenExpirationSeconds', serviceAccountToken.expirationSeconds ?? 3600);
    }
  }
}
