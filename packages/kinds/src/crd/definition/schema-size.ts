// What the schemas of one definition may cost to check and compile, known before either is done.
import { type JSONSchemaProps, PATTERN_SIZE_MAX, patternSize } from '@wherry/api';

/** Checks of defaults and rules look at all that is below them, so their work grows with the depth. */
const DEPTH_MAX = 100;
/** Instructions of all different patterns. */
const PATTERNS_SIZE_MAX = 500_000;

/** Why the schemas are refused unread; undefined: they are within the limits. */
export function schemaSizeProblem(schemas: readonly JSONSchemaProps[]): string | undefined {
  const patterns = new Set<string>();
  let level = schemas;
  for (let depth = 1; level.length > 0; depth += 1) {
    if (depth > DEPTH_MAX) return `schemas must not be nested deeper than ${DEPTH_MAX} levels`;
    for (const { pattern } of level) if (pattern !== undefined) patterns.add(pattern);
    level = level.flatMap(childrenOf);
  }
  // A single pattern that is too large is named where it stands.
  const sizes = [...patterns].map(patternSize).filter((size) => size <= PATTERN_SIZE_MAX);
  if (sizes.reduce((sum, size) => sum + size, 0) <= PATTERNS_SIZE_MAX) return undefined;
  return `all patterns together must not have more than ${PATTERNS_SIZE_MAX} instructions`;
}

function childrenOf(schema: JSONSchemaProps): readonly JSONSchemaProps[] {
  const { properties = {}, additionalProperties, items, allOf, anyOf, oneOf, not } = schema;
  const children = [Object.values(properties), additionalProperties, items, allOf, anyOf, oneOf, not].flat();
  return children.filter((child): child is JSONSchemaProps => typeof child === 'object' && child !== null);
}
