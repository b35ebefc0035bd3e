import type { CustomResourceDefinitionVersion, JSONSchemaProps } from '@wherry/api';
import { formatOf } from '../schema/formats.ts';

/** What authors should know of formats that nobody checks. */
export function unknownFormats(versions: readonly CustomResourceDefinitionVersion[]): readonly string[] {
  const found = new Set<string>();
  for (const { schema } of versions) collect(schema?.openAPIV3Schema, found);
  return [...found].map((format) => `unrecognized format "${format}"`);
}

function collect(schema: JSONSchemaProps | undefined, found: Set<string>): void {
  if (schema === undefined) return;
  const { type, format, properties = {}, items, additionalProperties } = schema;
  if (type === 'string' && format !== undefined && format !== '' && formatOf(format) === undefined) found.add(format);
  for (const property of Object.values(properties)) collect(property, found);
  if (!Array.isArray(items)) collect(items as JSONSchemaProps | undefined, found);
  if (typeof additionalProperties === 'object') collect(additionalProperties, found);
}
