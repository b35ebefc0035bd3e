// Lists the resources of a checkout and the fields of their objects, for the comparison with the table of gates.
import { resourceTable } from '../src/resources/generated/table.ts';
import { facts } from '../src/schema/table.ts';
import { type Definition, type Definitions, refName, type SchemaDocument } from './document.ts';
import type { Messages } from './extract-fields.ts';
import { fieldOf } from './go-fields.ts';
import type { ApiPart } from './open-decisions.ts';
import type { ServedResource } from './resources.ts';

/** @param resources the preferred version of each first */
export function apiParts(
  resources: readonly ServedResource[],
  definitions: Definitions,
  messages: Messages,
): readonly ApiPart[] {
  const known = new Set(resourceTable.map(({ group, resource }) => `${group}/${resource}`));
  const parts: ApiPart[] = [];
  const reached = new Set<Definition>();
  for (const [name, [stored]] of Map.groupBy(resources, ({ group, resource }) => `${group}/${resource}`)) {
    parts.push({ name, gates: [], isNew: !known.has(name) });
    const root = [...definitions.all.values()].find(
      (definition) => stored !== undefined && defines(definition, stored),
    );
    if (root !== undefined) {
      reached.add(root);
    }
  }
  // The iteration of a Set also visits what is added meanwhile.
  for (const { fullName, name, schema } of reached) {
    const before = facts.definition(fullName)?.node;
    for (const [field, property] of Object.entries(schema.properties ?? {})) {
      const gates = fieldOf(messages, fullName, field)?.gates ?? [];
      const isNew = before?.type === 'object' && !before.fields.has(field);
      parts.push({ name: `${name}.${field}`, gates, isNew });
      const inner = definitions.all.get(referenceIn(property) ?? '');
      if (inner !== undefined) {
        reached.add(inner);
      }
    }
  }
  return parts;
}

function defines({ kinds }: Definition, { group, version, kind }: ServedResource): boolean {
  return kinds.some((each) => each.group === group && each.version === version && each.kind === kind);
}

function referenceIn(schema: SchemaDocument): string | undefined {
  const element = schema.items ?? schema.additionalProperties;
  return element === undefined ? refName(schema) : referenceIn(element);
}
