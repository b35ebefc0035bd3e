// Upstream: k8s.io/cli-runtime/pkg/resource/visitor.go.

import { type ApiObject, jsonKind } from '@wherry/api';
import { readDocuments, type Source, yamlProblem } from '@wherry/client';
import type { Context } from '../command-line/context.ts';
import type { ManifestSource } from '../command-line/flags.ts';
import type { Files } from '../command-line/machine.ts';
import { CommandError } from '../errors/command-error.ts';

/** An object and the place that it was read from. */
export interface Manifest {
  readonly object: ApiObject;
  /** The source as messages name it: a path, a URL or `STDIN`. */
  readonly source: string;
}

/** Reads the objects of files, directories, globs, URLs, kustomizations and `-` (standard input), in order. Lists are flattened. */
export async function loadManifests(
  files: Pick<Files, 'readSource'>,
  paths: readonly ManifestSource[],
  recursive = false,
  environment: Context['environment'] = {},
): Promise<readonly Manifest[]> {
  if (paths.some((path) => typeof path !== 'string') && (paths.length > 1 || recursive)) {
    throw new CommandError(
      paths.length > 1 ? 'only one of -f or -k can be specified' : "the -k flag can't be used with -f or -R",
    );
  }
  const manifests: Manifest[] = [];
  const errors: CommandError[] = [];
  for (const path of paths) {
    for (const [source, content] of await files.readSource(path, recursive, environment)) {
      try {
        for (const object of parseManifest(content, source)) {
          manifests.push({ object, source });
        }
      } catch (error) {
        if (!(error instanceof CommandError)) {
          throw error;
        }
        errors.push(error);
      }
    }
  }
  if (errors.length > 1) {
    throw new CommandError(errors.map(({ message }) => message).join('\n'), { plain: true });
  }
  if (errors[0] !== undefined) {
    throw errors[0];
  }
  return manifests;
}

/** @param source names the content in error messages */
export function parseManifest(content: Source, source: string): readonly ApiObject[] {
  let documents: readonly unknown[];
  try {
    documents = readDocuments(content);
  } catch (cause) {
    throw new CommandError(`error parsing ${source}: error converting YAML to JSON: ${yamlProblem(cause)}`, { cause });
  }
  return documents.flatMap((document) => flatten(document, source));
}

function flatten(document: unknown, source: string): readonly ApiObject[] {
  if (typeof document !== 'object' || document === null || Array.isArray(document)) {
    throw new CommandError(`error parsing ${source}: a document is not an object`);
  }
  const object = document as ApiObject & { readonly items?: readonly unknown[] | null };
  const missing = (['apiVersion', 'kind'] as const).filter(
    (key) => typeof object[key] !== 'string' || object[key] === '',
  );
  if (missing.length > 0) {
    const [first, second] = missing.map((key) => `${key} not set`);
    const problem = second === undefined ? first : `[${first}, ${second}]`;
    throw new CommandError(`error validating "${source}": error validating data: ${problem}`);
  }
  const { apiVersion, kind = '', items } = object;
  // kubectl treats any object with `items` as a list. The items of a typed list may omit apiVersion and kind.
  if (items !== null && !Array.isArray(items)) {
    const problem = metadataProblem(object.metadata);
    if (problem !== undefined) {
      throw new CommandError(`unable to decode "${source}": json: cannot unmarshal ${problem}`);
    }
    return [object];
  }
  const isUntyped = (item: unknown): item is object =>
    typeof item === 'object' && item !== null && !('kind' in item) && !('apiVersion' in item);
  return (items ?? []).flatMap((item: unknown) =>
    flatten(isUntyped(item) ? { apiVersion, kind: kind.replace(/List$/, ''), ...item } : item, source),
  );
}

/**
 * Go's message for the first wrongly typed field among those that commands read or modify. The server checks the rest.
 */
function metadataProblem(metadata: ApiObject['metadata']): string | undefined {
  const typeError = (value: unknown, kind: string, field: string, goType: string): string | undefined =>
    value === undefined || value === null || jsonKind(value) === kind
      ? undefined
      : `${jsonKind(value)} into Go struct field ${field} of type ${goType}`;
  return [
    typeError(metadata, 'object', 'metadataOnlyObject.metadata', 'v1.ObjectMeta'),
    ...(['name', 'namespace'] as const).map((key) =>
      typeError(metadata?.[key], 'string', `ObjectMeta.metadata.${key}`, 'string'),
    ),
    ...(['labels', 'annotations'] as const).flatMap((key) => [
      typeError(metadata?.[key], 'object', `ObjectMeta.metadata.${key}`, 'map[string]string'),
      ...Object.values(metadata?.[key] ?? {}).map((value) =>
        typeError(value, 'string', `ObjectMeta.metadata.${key}`, 'string'),
      ),
    ]),
  ].find((problem) => problem !== undefined);
}
