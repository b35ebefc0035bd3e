import type { CustomResourceDefinitionSpec, JSONSchemaProps } from '@wherry/api';
import { isList } from './structural.ts';

/**
 * The schema by which a version's objects are pruned. A CRD that was created through v1beta1 may have
 * `spec.preserveUnknownFields`, which counts as `x-kubernetes-preserve-unknown-fields` at every level.
 */
export function pruningSchema(spec: CustomResourceDefinitionSpec, schema: JSONSchemaProps = {}): JSONSchemaProps {
  return spec.preserveUnknownFields === true ? unpruned(schema) : schema;
}

function unpruned(schema: JSONSchemaProps): JSONSchemaProps {
  const { properties = {}, additionalProperties, items } = schema;
  const children = Object.entries(properties).map(([name, child]) => [name, unpruned(child)] as const);
  const values = additionalProperties === true ? { nullable: true } : additionalProperties;
  return {
    ...schema,
    'x-kubernetes-preserve-unknown-fields': true,
    ...(children.length > 0 && { properties: Object.fromEntries(children) }),
    ...(values && { additionalProperties: unpruned(values) }),
    ...(items !== undefined && !isList(items) && { items: unpruned(items) }),
  };
}
