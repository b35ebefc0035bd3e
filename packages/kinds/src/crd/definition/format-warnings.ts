// Upstream: k8s.io/apiextensions-apiserver/pkg/registry/customresourcedefinition/strategy.go,
// getUnrecognizedFormatsInCRD.
import type { CustomResourceDefinitionVersion, JSONSchemaProps } from '@wherry/api';
import { formatValidator } from '../schema/formats.ts';

/** One warning for each string format in the schemas that the server does not validate. */
export function unrecognizedFormatWarnings(versions: readonly CustomResourceDefinitionVersion[]): readonly string[] {
  const found = new Set<string>();
  for (const { schema } of versions) collect(schema?.openAPIV3Schema, found);
  return [...found].map((format) => `unrecognized format "${format}"`);
}

function collect(schema: JSONSchemaProps | undefined, found: Set<string>): void {
  if (schema === undefined) return;
  const { type, format, properties = {}, items, additionalProperties } = schema;
  if (type === 'string' && format !== undefined && format !== '' && formatValidator(format) === undefined)
    found.add(format);
  for (const property of Object.values(properties)) collect(property, found);
  if (!Array.isArray(items)) collect(items as JSONSchemaProps | undefined, found);
  if (typeof additionalProperties === 'object') collect(additionalProperties, found);
}
