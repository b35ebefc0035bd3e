// The files of configMap, secret, downwardAPI and projected volumes: contents and modes by relative path.

import {
  type ConfigMap,
  type DownwardAPIVolumeFile,
  type KeyToPath,
  type Pod,
  type Secret,
  StatusError,
} from '@wherry/api';
import { decodeBase64 } from '../../podspec/base64.ts';
import { type FieldContext, podField } from '../../podspec/field-ref.ts';
import { type NodeAllocatable, resourceField } from '../../podspec/resource-ref.ts';

export interface PayloadFile {
  /** Text, or bytes for binary data. */
  readonly content: string | Uint8Array;
  readonly mode: number;
  /** @default root */
  readonly user?: number | undefined;
}

export type Payload = ReadonlyMap<string, PayloadFile>;

/** A volume cannot be set up. Its pod waits and gets a FailedMount event. */
export class VolumeError extends Error {
  override readonly name = 'VolumeError';
  /** The object in the pod's namespace that is missing, or not ready. */
  readonly lacks: { readonly resource: string; readonly name: string } | undefined;

  constructor(message?: string, options?: ErrorOptions & Partial<Pick<VolumeError, 'lacks'>>) {
    super(message, options);
    this.lacks = options?.lacks;
  }
}

/** An expected wait, such as for a claim that is being bound or a volume that is being attached. */
export class VolumePending extends VolumeError {}

/** The volume is being attached or mounted in the background, and nothing has failed. It causes no event. */
export class VolumeInProgress extends VolumePending {}

/** The driver cannot attach another volume to this node. The pod fails, so that its controller can replace it elsewhere. */
export class AttachLimitExceeded extends VolumeError {}

export function isExpectedWait(error: unknown): boolean {
  if (error instanceof VolumePending) {
    return true;
  }
  // The Node authorizer may learn of a new pod slightly later than its node does. A denial by admission is final.
  return error instanceof StatusError && error.code === 403 && !/ denied (the )?request/.test(error.message);
}

export const DEFAULT_FILE_MODE = 0o644;

export interface KeyedSource {
  /** The word that error messages use: `config` or `secret`. */
  readonly what: string;
  readonly items: readonly KeyToPath[] | undefined;
  readonly optional: boolean;
  readonly mode: number;
}

/** Files of a keyed object; all keys, or the chosen ones under their paths. */
function keyedPayload(data: ReadonlyMap<string, string | Uint8Array>, source: KeyedSource): Payload {
  const files = new Map<string, PayloadFile>();
  if (source.items === undefined || source.items.length === 0) {
    for (const [key, content] of data) {
      files.set(key, { content, mode: source.mode });
    }
    return files;
  }
  for (const item of source.items) {
    const content = data.get(item.key);
    if (content === undefined) {
      if (source.optional) {
        continue;
      }
      const subject = source.what === 'config' ? 'configmap ' : '';
      throw new VolumeError(`${subject}references non-existent ${source.what} key: ${item.key}`);
    }
    files.set(cleanPath(item.path), { content, mode: item.mode ?? source.mode });
  }
  return files;
}

const PATH_BYTES_MAX = 4096;
const NAME_BYTES_MAX = 255;

/**
 * Removes `.` and empty segments. The first segment becomes the symlink that containers see.
 * @throws VolumeError with the message of upstream's validatePath
 */
export function cleanPath(path: string): string {
  const invalid = (problem: string) => new VolumeError(`invalid path: ${problem}`);
  const names = path.split('/').filter((name) => name !== '' && name !== '.');
  if (path.startsWith('/')) {
    throw invalid(`must be relative path: ${path}`);
  }
  if (names.length === 0) {
    throw invalid(`must not be empty: "${path}"`);
  }
  if (asBytes(path).length > PATH_BYTES_MAX) {
    throw invalid(`must be less than or equal to ${PATH_BYTES_MAX} characters`);
  }
  if (names.includes('..')) {
    throw invalid(`must not contain '..': ${path}`);
  }
  if (names.some((name) => asBytes(name).length > NAME_BYTES_MAX)) {
    throw invalid(`filenames must be less than or equal to ${NAME_BYTES_MAX} characters`);
  }
  // The atomic writer reserves these names.
  if (names[0]?.startsWith('..')) {
    throw invalid(`must not start with '..': ${path}`);
  }
  return names.join('/');
}

export function configMapPayload(map: ConfigMap | undefined, source: KeyedSource): Payload {
  const data = new Map<string, string | Uint8Array>(Object.entries(map?.data ?? {}));
  for (const [key, base64] of Object.entries(map?.binaryData ?? {})) {
    data.set(key, decodeBase64(base64));
  }
  return keyedPayload(data, source);
}

export function secretPayload(secret: Secret | undefined, source: KeyedSource): Payload {
  const entries = Object.entries(secret?.data ?? {}).map(([key, base64]) => [key, decodeBase64(base64)] as const);
  return keyedPayload(new Map(entries), source);
}

export function downwardPayload(
  pod: Pod,
  items: readonly DownwardAPIVolumeFile[],
  mode: number,
  context: FieldContext,
  allocatable: NodeAllocatable,
): Payload {
  const files = new Map<string, PayloadFile>();
  for (const item of items) {
    const { fieldRef, resourceFieldRef } = item;
    const content =
      fieldRef !== undefined
        ? podField(pod, fieldRef.fieldPath, context)
        : resourceFieldRef && resourceField(pod, resourceFieldRef, '', allocatable);
    if (content === undefined) {
      throw new VolumeError(
        `cannot resolve ${fieldRef?.fieldPath ?? resourceFieldRef?.resource ?? 'an item without source'}`,
      );
    }
    files.set(cleanPath(item.path), { content, mode: item.mode ?? mode });
  }
  return files;
}

/** Several payloads in one volume; a later file replaces an earlier one of the same path. */
export function mergePayloads(payloads: readonly Payload[]): Payload {
  return new Map(payloads.flatMap((payload) => [...payload]));
}

export type Contents = ReadonlyMap<string, Pick<PayloadFile, 'content'>>;

/** Whether a volume has these files. As upstream, only contents count, so nothing undoes a `chmod` on the node. */
export function samePayload(left: Contents | undefined, right: Payload): boolean {
  if (left === undefined || left.size !== right.size) {
    return false;
  }
  for (const [path, file] of right) {
    const other = left.get(path);
    if (other === undefined || !sameContent(other.content, file.content)) {
      return false;
    }
  }
  return true;
}

function asBytes(content: string | Uint8Array): Uint8Array {
  return typeof content === 'string' ? new TextEncoder().encode(content) : content;
}

function sameContent(left: string | Uint8Array, right: string | Uint8Array): boolean {
  const leftBytes = asBytes(left);
  const rightBytes = asBytes(right);
  return leftBytes.length === rightBytes.length && leftBytes.every((byte, index) => byte === rightBytes[index]);
}
