// Upstream: k8s.io/apiextensions-apiserver/pkg/registry/customresourcedefinition/strategy.go,
// getUnrecognizedFormatsInCRD, getNonScalarListTypeSetWarnings.
import type { CustomResourceDefinitionVersion, JSONSchemaProps } from '@wherry/api';
import { recognizedFormat } from '../schema/formats.ts';
import { childSchemas } from './schema-size.ts';

/** Warns of each format that the server does not validate, and of sets whose items are not scalars. */
export function schemaWarnings(versions: readonly CustomResourceDefinitionVersion[]): readonly string[] {
  const formats = new Set<string>();
  const sets = new Set<string>();
  const visit = (schema: JSONSchemaProps): void => {
    if (schema.format && recognizedFormat(schema) === undefined) {
      formats.add(`unrecognized format "${schema.format}"`);
    }
    const { type } = (schema.items ?? {}) as JSONSchemaProps;
    if (schema['x-kubernetes-list-type'] === 'set' && (type === 'object' || type === 'array')) {
      const rule = `x-kubernetes-list-type: set for items of type "${type}"`;
      sets.add(`${rule} is not supported by server-side apply or CEL validation rules`);
    }
    childSchemas(schema).forEach(visit);
  };
  for (const { schema } of versions) {
    if (schema?.openAPIV3Schema) {
      visit(schema.openAPIV3Schema);
    }
  }
  return [...formats, ...[...sets].sort()];
}
