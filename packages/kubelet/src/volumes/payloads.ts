// Fetches the contents of configMap, secret, downwardAPI and projected volumes.
// Upstream: pkg/volume/projected/projected.go, collectData.

import type { BoundPod, ClusterTrustBundle, Volume, VolumeProjection } from '@wherry/api';
import { inGoWording } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { References } from '../apiclient/object-cache.ts';
import type { NodeAllocatable } from '../podspec/resource-ref.ts';
import { commonUser } from '../podspec/security.ts';
import type { PodCertificates } from './objects/pod-certificates.ts';
import type { ServiceAccountTokens } from './objects/service-account-tokens.ts';
import { trustAnchors } from './plan/trust-anchors.ts';
import {
  cleanPath,
  configMapPayload,
  DEFAULT_FILE_MODE,
  downwardPayload,
  isExpectedWait,
  type KeyedSource,
  mergePayloads,
  type Payload,
  secretPayload,
  VolumeError,
  VolumePending,
} from './plan/volume-payload.ts';

export interface PayloadSources {
  readonly references: References;
  readonly tokens: ServiceAccountTokens;
  readonly trustBundles: () => Promise<readonly ClusterTrustBundle[]>;
  /** Absent on a simulated node, whose runs must not depend on random keys. */
  readonly certificates?: PodCertificates;
  readonly hostIps: readonly string[];
  readonly allocatable: () => NodeAllocatable;
}

interface Context {
  readonly pod: BoundPod;
  readonly sources: PayloadSources;
  readonly notOlderThanMs: number;
}

type Keyed = Pick<KeyedSource, 'items' | 'optional' | 'mode'>;

function keyed(
  source: { readonly items?: KeyedSource['items']; readonly optional?: boolean },
  mode: number | undefined,
): Keyed {
  return { items: source.items, optional: source.optional === true, mode: mode ?? DEFAULT_FILE_MODE };
}

async function fromConfigMap(context: Context, name: string, source: Keyed): Promise<Payload> {
  const namespace = context.pod.metadata.namespace;
  const map = await context.sources.references.configMap(namespace, name, context.notOlderThanMs);
  if (map === undefined && !source.optional) {
    throw new VolumeError(`configmap "${name}" not found`, { lacks: { resource: 'configmaps', name } });
  }
  return map === undefined ? new Map() : configMapPayload(map, { what: 'config', ...source });
}

async function fromSecret(context: Context, name: string, source: Keyed): Promise<Payload> {
  const namespace = context.pod.metadata.namespace;
  const secret = await context.sources.references.secret(namespace, name, context.notOlderThanMs);
  if (secret === undefined && !source.optional) {
    throw new VolumeError(`secret "${name}" not found`, { lacks: { resource: 'secrets', name } });
  }
  return secret === undefined ? new Map() : secretPayload(secret, { what: 'secret', ...source });
}

/** @param place tells the source from the pod's others */
async function fromProjection(
  context: Context,
  projection: VolumeProjection,
  place: string,
  mode: number,
): Promise<Payload> {
  const { pod, sources } = context;
  const { configMap, secret, downwardAPI, serviceAccountToken, clusterTrustBundle, podCertificate } = projection;
  if (configMap !== undefined) {
    return fromConfigMap(context, configMap.name ?? '', keyed(configMap, mode));
  }
  if (secret !== undefined) {
    return fromSecret(context, secret.name ?? '', keyed(secret, mode));
  }
  if (downwardAPI !== undefined) {
    return fromDownward(context, downwardAPI.items ?? [], mode);
  }
  if (serviceAccountToken !== undefined) {
    const { audience, expirationSeconds = 3600, path } = serviceAccountToken;
    return privateFiles(pod, mode, [[path, await sources.tokens.token(pod, { audience, expirationSeconds })]]);
  }
  if (clusterTrustBundle !== undefined) {
    const anchors = trustAnchors(clusterTrustBundle, await sources.trustBundles());
    return privateFiles(pod, mode, [[clusterTrustBundle.path, anchors]]);
  }
  if (podCertificate !== undefined) {
    if (sources.certificates === undefined) {
      throw new VolumeError('a simulated node requests no certificates for pods');
    }
    const { key, chain } = sources.certificates.credentials(pod, place, podCertificate);
    return privateFiles(pod, mode, [
      [podCertificate.credentialBundlePath, key + chain],
      [podCertificate.keyPath, key],
      [podCertificate.certificateChainPath, chain],
    ]);
  }
  // The API accepts an empty source, and upstream skips it.
  return new Map();
}

/** As upstream, these files are private if they can be owned by the pod's fsGroup or its only user. One without a path is left out. */
function privateFiles(
  pod: BoundPod,
  mode: number,
  files: readonly (readonly [path: string | undefined, content: string])[],
): Payload {
  const user = commonUser(pod);
  const isOwned = user !== undefined || pod.spec?.securityContext?.fsGroup !== undefined;
  const access = { mode: isOwned ? 0o600 : mode, user };
  return new Map(files.flatMap(([path, content]) => (path ? [[cleanPath(path), { content, ...access }]] : [])));
}

function fromDownward(context: Context, items: Parameters<typeof downwardPayload>[1], mode: number): Payload {
  const { hostIps, allocatable } = context.sources;
  const podIps = (context.pod.status?.podIPs ?? []).map(({ ip }) => ip);
  return downwardPayload(context.pod, items, mode, { podIps, hostIps }, allocatable());
}

/**
 * The volume's files; undefined for other volume types.
 * @throws VolumeError
 */
export async function volumePayload(
  pod: BoundPod,
  volume: Volume,
  sources: PayloadSources,
  notOlderThanMs: number,
): Promise<Payload | undefined> {
  const context = { pod, sources, notOlderThanMs };
  const { configMap, secret, downwardAPI, projected } = volume;
  if (configMap !== undefined) {
    return fromConfigMap(context, configMap.name ?? '', keyed(configMap, configMap.defaultMode));
  }
  if (secret !== undefined) {
    return fromSecret(context, secret.secretName ?? '', keyed(secret, secret.defaultMode));
  }
  if (downwardAPI !== undefined) {
    return fromDownward(context, downwardAPI.items ?? [], downwardAPI.defaultMode ?? DEFAULT_FILE_MODE);
  }
  if (projected === undefined) {
    return undefined;
  }
  const mode = projected.defaultMode ?? DEFAULT_FILE_MODE;
  const parts = await Promise.allSettled(
    (projected.sources ?? []).map((source, index) => fromProjection(context, source, `${volume.name}/${index}`, mode)),
  );
  const errors: readonly Error[] = parts.flatMap((part) => (part.status === 'rejected' ? [part.reason] : []));
  const messages = new Set(errors.map(({ message }) => message));
  if (messages.size > 1) {
    throw new VolumeError(`[${[...messages].join(', ')}]`, { cause: errors[0] });
  }
  if (errors.length > 0) {
    throw errors[0];
  }
  return mergePayloads(parts.flatMap((part) => (part.status === 'fulfilled' ? [part.value] : [])));
}

/** The error for a pod's FailedMount event. */
export function setUpFailure(volume: Volume, error: unknown): VolumeError {
  const reason = inGoWording(messageOf(error));
  const message = `MountVolume.SetUp failed for volume "${volume.name}" : ${reason}`;
  return isExpectedWait(error)
    ? new VolumePending(message, { cause: error })
    : new VolumeError(message, { cause: error });
}
