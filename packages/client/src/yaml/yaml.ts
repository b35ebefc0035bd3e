// The one reader of YAML and JSON files and bodies. js-yaml parses; the values are those of sigs.k8s.io/yaml.
import { type Event, parseEvents, YAMLException } from 'js-yaml';
import { toYaml12 } from './dialect.ts';
import { decodeText, type Source } from './encoding.ts';
import { DocumentValue, YAML_DEPTH_MAX } from './values.ts';

/** Upstream's first line about repeated keys; a line for each key follows. */
export const YAML_STRICT_ERRORS = 'yaml: unmarshal errors:\n';

/** A text that cannot be read. The message is complete, in the form of upstream's. */
export class YamlError extends Error {
  override readonly name = 'YamlError';
}

export interface YamlDocument {
  /** A JSON value; null for an empty document. Of repeated keys the last counts. */
  readonly value: unknown;
  /** What a strict reader says about repeated keys. Undefined when there are none. */
  readonly repeatedKeys: string | undefined;
}

/**
 * The first document of a text, as upstream reads request bodies, kubeconfigs and configuration files.
 * @param firstLine number of the text's first line in its file, for messages
 * @throws YamlError
 */
export function readYaml(source: Source, firstLine = 1): YamlDocument {
  try {
    const { text, events } = parseYaml(decodeText(source, 'refused'));
    const { value, repeatedKeys } = new DocumentValue(text, events);
    const lines = repeatedKeys.map(
      ({ key, position }) => `  line ${firstLine + lineBreaksBefore(text, position)}: key ${key} already set in map`,
    );
    return { value, repeatedKeys: lines.length === 0 ? undefined : YAML_STRICT_ERRORS + lines.join('\n') };
  } catch (cause) {
    if (!(cause instanceof YAMLException)) throw new YamlError(`yaml: ${yamlProblem(cause)}`, { cause });
    const line = cause.mark === undefined ? '' : `line ${firstLine + cause.mark.line}: `;
    throw new YamlError(`yaml: ${line}${cause.reason}`, { cause });
  }
}

/** The parser's events, and the text that their offsets refer to, which has the lines of the given one. */
export function parseYaml(given: string): { readonly text: string; readonly events: readonly Event[] } {
  const parsed = (text: string) => ({ text, events: parseEvents(text, { maxDepth: YAML_DEPTH_MAX }) });
  try {
    return parsed(given);
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    return parsed(toYaml12(given));
  }
}

export function lineBreaksBefore(text: string, position: number): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at !== -1 && at < position; at = text.indexOf('\n', at + 1)) count++;
  return count;
}

/** What is wrong with a text that could not be read. */
export function yamlProblem(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
