// Size limits on the schemas of one CRD, checked before anything is validated or compiled. Upstream has none.

import { type JSONSchemaProps, PATTERN_SIZE_MAX, patternSize } from '@wherry/api';
import { EXPRESSIONS_SIZE_MAX, expressionSize, expressionsTooLarge } from '../../validation/expression-size.ts';

/** Validating defaults and rules walks each node's whole subtree, so the work grows with the depth. */
const DEPTH_MAX = 100;
/** The RE2 instructions of all distinct patterns together. */
const PATTERNS_SIZE_MAX = 500_000;

/** The error message if the schemas exceed a limit, else undefined. */
export function schemaSizeProblem(schemas: readonly JSONSchemaProps[]): string | undefined {
  const patterns = new Set<string>();
  let expressionsSize = 0;
  let level = schemas;
  for (let depth = 1; level.length > 0; depth += 1) {
    if (depth > DEPTH_MAX) {
      return `schemas must not be nested deeper than ${DEPTH_MAX} levels`;
    }
    for (const { pattern } of level) {
      if (pattern !== undefined) {
        patterns.add(pattern);
      }
    }
    for (const { rule, messageExpression } of level.flatMap((schema) => schema['x-kubernetes-validations'] ?? [])) {
      expressionsSize += expressionSize(rule) + (messageExpression ? expressionSize(messageExpression) : 0);
    }
    level = level.flatMap(childSchemas);
  }
  if (expressionsSize > EXPRESSIONS_SIZE_MAX) {
    return expressionsTooLarge;
  }
  // A pattern that is too large by itself is reported at its own path.
  const sizes = [...patterns].map(patternSize).filter((size) => size <= PATTERN_SIZE_MAX);
  if (sizes.reduce((sum, size) => sum + size, 0) <= PATTERNS_SIZE_MAX) {
    return undefined;
  }
  return `all patterns together must not have more than ${PATTERNS_SIZE_MAX} instructions`;
}

export function childSchemas(schema: JSONSchemaProps): readonly JSONSchemaProps[] {
  const { properties = {}, additionalProperties, items, allOf, anyOf, oneOf, not } = schema;
  const children = [Object.values(properties), additionalProperties, items, allOf, anyOf, oneOf, not].flat();
  return children.filter((child): child is JSONSchemaProps => typeof child === 'object' && child !== null);
}
