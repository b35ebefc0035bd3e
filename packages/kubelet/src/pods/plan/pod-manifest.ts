// Decodes the manifest of a static pod. As upstream, an unknown field is dropped without a message.
// Upstream: pkg/kubelet/config/common.go, tryDecodeSinglePod.
import { decodeObject, facts, type Pod, parseGroupVersion } from '@wherry/api';
import { isObject, type Json } from '@wherry/formats';

/** The error for a file that cannot be decoded. */
export function notAPod(file: string, reason: string): Error {
  return new Error(`${file}: couldn't parse as pod(${reason}), please check config file`);
}

/** @throws Error with upstream's message */
export function decodePod(manifest: Json, file: string): Pod {
  if (manifest !== null && !isObject(manifest)) {
    throw notAPod(file, "couldn't get version/kind; json parse error: the document is not an object");
  }
  const { apiVersion, kind } = manifest ?? {};
  if (!kind || !apiVersion) {
    throw notAPod(file, `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${JSON.stringify(manifest)}'`);
  }
  const { group = '', version = '' } = parseGroupVersion(String(apiVersion)) ?? {};
  const schema = facts.ofKind(group, version, String(kind));
  if (schema === undefined) {
    throw notAPod(file, `no kind "${kind}" is registered for version "${apiVersion}"`);
  }
  if (kind !== 'Pod') {
    throw notAPod(file, `invalid pod: it is a ${kind}`);
  }
  const { object, error } = decodeObject(schema, structuredClone(manifest), { fieldValidation: 'Ignore' });
  if (error !== undefined) {
    throw notAPod(file, error);
  }
  return object;
}
