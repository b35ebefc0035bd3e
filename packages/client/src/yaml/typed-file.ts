// Reads a configuration file that has an apiVersion and a kind.
// Upstream: the universal decoder of k8s.io/apimachinery/pkg/runtime/serializer.
import type { Logger } from '@wherry/daemon';
import {
  checkKind,
  checkStrictly,
  type Decoded,
  decodeStruct,
  jsonSyntaxProblem,
  type KindForms,
  parseJson,
  type Shape,
  typeMetaShape,
} from '@wherry/formats';
import { decodeText, type Source } from './encoding.ts';
import { readYaml, YAML_STRICT_ERRORS, type YamlDocument } from './yaml.ts';

export interface FileFormat<S extends Shape> extends KindForms {
  /** The shape of the file's fields, without `apiVersion` and `kind`. */
  readonly shape: S;
}

export type Warn = (problem: string) => void;

/** Logs with the field `configFile`, by which `wherry up` finds the warnings that it shows. */
export function fileWarnings(logger: Pick<Logger, 'warn'> | undefined, configFile: string): Warn {
  return (problem) => logger?.warn({ configFile }, problem);
}

/**
 * The first document of a file. As upstream, one that begins with `{` must be JSON.
 * @throws Error
 */
export function parseTypedFile(source: Source): YamlDocument {
  const text = decodeText(source, 'refused');
  if (!text.trimStart().startsWith('{')) {
    return readYaml(text);
  }
  try {
    parseJson(text);
  } catch (cause) {
    throw new Error(`json parse error: ${jsonSyntaxProblem(text)} (a file that begins with "{" must be JSON)`, {
      cause,
    });
  }
  // The YAML reader also finds repeated keys.
  return readYaml(text);
}

/**
 * @param warn gets a problem for each unknown or repeated key
 * @throws WrongKindError; Error that names the field
 */
export function decodeTypedFile<const S extends { readonly [field: string]: Shape }>(
  document: YamlDocument,
  format: FileFormat<S>,
  warn: Warn,
): Decoded<S> {
  checkKind(document.value, format);
  const { fields, problems } = decodeFields(document, { ...format.shape, ...typeMetaShape });
  for (const problem of problems) {
    warn(problem);
  }
  return fields as Decoded<S>;
}

/** Parses and decodes a file whose unknown and repeated keys are errors. */
export function decodeStrictFile<const S extends { readonly [field: string]: Shape }>(
  source: Source,
  forms: FileFormat<S>['forms'],
  shape: S,
): Decoded<S> {
  return decodeStrictly(parseTypedFile(source), { forms, shape });
}

/** Like `decodeTypedFile`, but unknown and repeated keys are errors. */
export function decodeStrictly<const S extends { readonly [field: string]: Shape }>(
  { value, repeatedKeys }: YamlDocument,
  format: FileFormat<S>,
): Decoded<S> {
  const unknown: string[] = [];
  const fields = decodeTypedFile({ value, repeatedKeys: undefined }, format, (problem) => unknown.push(problem));
  checkStrictly(repeatedKeys, unknown);
  return fields;
}

/**
 * @returns the fields of the shape, and a problem for each unknown or repeated key
 * @throws Error for a value of a wrong type
 */
export function decodeFields<const S extends Shape>(
  { value, repeatedKeys }: YamlDocument,
  shape: S,
  ignoresCase = false,
): { readonly fields: Decoded<S>; readonly problems: readonly string[] } {
  const repeated = repeatedKeys?.slice(YAML_STRICT_ERRORS.length).split('\n') ?? [];
  const problems = repeated.map((line) => line.trim());
  const onUnknownField = (path: string): void => {
    problems.push(`unknown field ${JSON.stringify(path)}`);
  };
  return { fields: decodeStruct(value, shape, { onUnknownField, ignoresCase }), problems };
}
