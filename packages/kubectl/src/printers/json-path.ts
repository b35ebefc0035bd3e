// The templates of -o jsonpath, and the single paths of custom columns, --sort-by and `wait`.
// Upstream: k8s.io/client-go/util/jsonpath/jsonpath.go; k8s.io/kubectl/pkg/cmd/get/customcolumn.go.
import { type JsonPath, JsonPathError, parseJsonPath, parseJsonPathActions, valuesAtPath } from '@wherry/api';
import { goJson } from '@wherry/formats';
import { CommandError } from '../errors/command-error.ts';

/** An action or a text. With a body it is a `{range}`. */
interface Part {
  readonly path: JsonPath;
  readonly body?: readonly Part[];
}

const RANGE_DEPTH_MAX = 16;

/** Evaluates a template against an object. Missing fields print nothing. */
export function fillTemplate(template: string, object: unknown): string {
  return templateResults(template, object)
    .map((values) => values.map(valueText).join(' '))
    .join('');
}

/** The values of each action and text of a template, in the order in which they are printed. */
export function templateResults(template: string, object: unknown): readonly (readonly unknown[])[] {
  const { parts } = reported(`error parsing jsonpath ${template}, `, () =>
    nest(parseJsonPathActions(template).values(), 0),
  );
  return reported(`error executing jsonpath ${JSON.stringify(template)}: `, () => resultsOf(parts, object));
}

/** Parses `a.b`, `.a.b`, `{a.b}` or `{.a.b}`. */
export function parseRelaxedPath(text: string): JsonPath {
  const [match, braced, bare = ''] = /^\{\.?([^{}]+)\}$|^\.?([^{}]*)$/.exec(text) ?? [];
  if (match === undefined) {
    throw new CommandError(
      "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
    );
  }
  return reported('', () => parseJsonPath(`.${braced ?? bare}`));
}

/** All values at a path that `parseRelaxedPath` accepts. */
export function valuesAt(path: string, object: unknown): readonly unknown[] {
  return reported('', () => valuesAtPath(parseRelaxedPath(path), object));
}

/** Formats a value as kubectl does in a template. */
export function valueText(value: unknown): string {
  return typeof value === 'object' ? goJson(value) : String(value);
}

function reported<T>(prefix: string, work: () => T): T {
  try {
    return work();
  } catch (cause) {
    throw cause instanceof JsonPathError ? new CommandError(prefix + cause.message, { cause }) : cause;
  }
}

function resultsOf(parts: readonly Part[], object: unknown): readonly (readonly unknown[])[] {
  return parts.flatMap(({ path, body }) => {
    const values = valuesAtPath(path, object);
    return body === undefined ? [values] : values.flatMap((value) => resultsOf(body, value));
  });
}

/** Takes actions up to the `{end}` of the range at this depth, or all that are left. */
function nest(actions: Iterator<JsonPath, undefined>, depth: number): { parts: readonly Part[]; hasEnd: boolean } {
  if (depth > RANGE_DEPTH_MAX) {
    throw new JsonPathError(`ranges are nested more than ${RANGE_DEPTH_MAX} deep`);
  }
  const parts: Part[] = [];
  for (let action = actions.next().value; action !== undefined; action = actions.next().value) {
    const [first, ...path] = action;
    const keyword = first?.kind === 'identifier' ? first.name : undefined;
    if (keyword === 'end' && depth === 0) {
      throw new JsonPathError('not in range, nothing to end');
    }
    if (keyword === 'end') {
      return { parts, hasEnd: true };
    }
    if (keyword !== 'range') {
      parts.push({ path: action });
      continue;
    }
    const { parts: body, hasEnd } = nest(actions, depth + 1);
    parts.push({ path, body });
    // After a range without its end, kubectl evaluates the body once more, against the value outside the range.
    if (!hasEnd) {
      parts.push(...body.slice(body.findLastIndex((part) => part.body !== undefined) + 1));
    }
  }
  return { parts, hasEnd: false };
}
