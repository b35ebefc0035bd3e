// Reads --config and merges the drop-ins of --config-dir into it.
// Upstream: cmd/kubelet/app/server.go, loadConfigFile and mergeKubeletConfigurations.
import { readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import {
  applyMergePatch,
  byBytes,
  checkKind,
  checkStrictly,
  explaining,
  isObject,
  type Json,
  type JsonObject,
  messageOf,
  pick,
} from '@wherry/formats';
import { CONFIG_BYTES_MAX } from '../files/limits.ts';
import { type ReadFields, readFields } from './config-fields.ts';
import { type ConfigFormat, nested } from './config-format.ts';
import type { FlagSpec } from './flags.ts';
import { foldKeyCase } from './key-case.ts';

export interface ConfigPaths {
  readonly file: string | undefined;
  readonly directory: string | undefined;
}

/** The caller gives it: an import here would put the reader into a chunk that the playground loads. */
export type ReadBytes = (path: string, bytesMax: number) => Buffer;

export interface ReadFiles extends Omit<ReadFields, 'paths'> {
  readonly merged: JsonObject;
  /** Maps the path of each field to the last file that sets it. */
  readonly origins: ReadonlyMap<string, string>;
}

/**
 * @param current the fields that hold without files
 * @throws Error that names the file
 */
export function readConfigFiles(
  format: ConfigFormat,
  spec: FlagSpec,
  { file, directory }: ConfigPaths,
  current: JsonObject,
  readBytes: ReadBytes,
): ReadFiles {
  const warnings: string[] = [];
  const origins = new Map<string, string>();
  const load = (path: string, what: 'config' | 'dropin'): JsonObject => {
    try {
      const { fields, repeatedKeys } = decode(format, path, what === 'config', readBytes);
      if (repeatedKeys !== undefined) {
        warnings.push(`${path}: ${repeatedKeys.replace(/\s+/g, ' ')}`);
      }
      // Types are checked for each file, so that the error names it.
      // In a drop-in, null removes a field.
      const values = what === 'dropin' ? (applyMergePatch({}, fields) as JsonObject) : fields;
      for (const field of readFields(format, spec, values).paths) {
        origins.set(field, path);
      }
      return fields;
    } catch (cause) {
      const failure = `failed to load ${format.owner} ${what} file, path: ${path}, error: ${messageOf(cause)}`;
      throw new Error((format.errorPrefix ?? '') + failure, { cause });
    }
  };
  let merged: JsonObject = {};
  if (file) {
    const fields = withAbsolutePaths(format, spec, load(file, 'config'), dirname(file));
    merged = format.complete?.(fields, current) ?? fields;
  }
  let dropIns: Json = {};
  for (const path of directory ? filesBelow(directory, format.owner) : []) {
    if (!path.endsWith('.conf')) {
      warnings.push(`${path} is skipped: the name of a drop-in must end in .conf`);
      continue;
    }
    const dropIn = load(path, 'dropin');
    dropIns = applyMergePatch(dropIns, dropIn);
    merged = withEmptiedMaps(format, applyMergePatch(merged, dropIn) as JsonObject, dropIn);
  }
  const cased = foldKeyCase(format, merged, dropIns as JsonObject, current);
  merged = cased.folded;
  warnings.push(...cased.warnings);
  const read = readFields(format, spec, merged);
  return { set: read.set, warnings: [...warnings, ...read.warnings], problems: read.problems, merged, origins };
}

/** @param isLenient as upstream's decoder for --config: it takes a doubled key, and `apiVersion` and `kind` in any case */
function decode(format: ConfigFormat, path: string, isLenient: boolean, readBytes: ReadBytes) {
  const failure = `failed to read ${format.owner} config file "${path}", error`;
  const source = explaining(failure, () => readBytes(path, CONFIG_BYTES_MAX));
  if (source.length === 0) {
    throw new Error(`${format.owner} config file "${path}" was empty`);
  }
  // Upstream takes what begins like JSON for JSON, which has no comma at the end of an object.
  if (/^\s*\{/.test(String(source))) {
    JSON.parse(String(source));
  }
  const { value, repeatedKeys } = format.parse(source);
  const fields = isObject(value as Json) ? (value as JsonObject) : {};
  if (!isLenient) {
    checkStrictly(repeatedKeys);
  }
  checkKind(isLenient ? fields : pick(fields, 'apiVersion', 'kind'), { forms: [format] });
  return { fields, repeatedKeys };
}

/** A map that a drop-in removes is empty, and does not return to its default. */
function withEmptiedMaps(format: ConfigFormat, merged: JsonObject, dropIn: JsonObject): JsonObject {
  const removed = Object.entries(format.fields).filter(
    ([path, field]) => 'separator' in field && dropIn[path] === null,
  );
  return { ...merged, ...Object.fromEntries(removed.map(([path]) => [path, {}])) };
}

/** As upstream, this applies to --config only; a path in a drop-in is relative to the working directory. */
function withAbsolutePaths(format: ConfigFormat, spec: FlagSpec, fields: JsonObject, folder: string): JsonObject {
  let result: Json = fields;
  for (const { path, field, texts } of readFields(format, spec, fields).set) {
    if (!field.isPath || !texts[0]) {
      continue;
    }
    result = applyMergePatch(result, nested(path.split('.'), resolve(folder, texts[0])));
  }
  return result as JsonObject;
}

/** Lists files as Go's WalkDir does: by name, a subfolder's files in its place. Links to folders are not followed. */
function filesBelow(directory: string, owner: string): readonly string[] {
  try {
    return readdirSync(directory, { withFileTypes: true })
      .sort((a, b) => byBytes(a.name, b.name))
      .flatMap((entry) => {
        const path = join(directory, entry.name);
        return entry.isDirectory() ? filesBelow(path, owner) : [path];
      });
  } catch (cause) {
    throw new Error(`failed to walk through ${owner} dropin directory "${directory}": ${messageOf(cause)}`, { cause });
  }
}
