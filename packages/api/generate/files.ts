import { join } from 'node:path';
import { gateOfResource, gateTable } from '@wherry/formats';
import { resourceTable } from '../src/resources/generated/table.ts';
import { apiParts } from './api-parts.ts';
import { readDefaults, readDefinitions } from './document.ts';
import type { Messages } from './extract-fields.ts';
import { factsFile } from './facts.ts';
import { isFormerVersion } from './former-versions.ts';
import { goFields } from './go-fields.ts';
import { flatNames, isOrderedGroup } from './names.ts';
import { clashingNames, openDecisions, removedVersions } from './open-decisions.ts';
import { readResources, resourceFile, type ServedResource, versionRanks } from './resources.ts';
import { withRetiredProperties } from './retired-fields.ts';
import { typeFiles } from './types.ts';
import { readUpstreamGates, upstreamGatesFile } from './upstream-gates.ts';

/**
 * The generated files, by their path relative to src/generated.
 * @throws when the checkout lacks a document, or has something that needs a decision
 */
export function generatedFiles(checkout: string, release: string, messages: Messages): ReadonlyMap<string, string> {
  const openApi = join(checkout, 'api/openapi-spec');
  const definitions = readDefinitions(openApi, withRetiredProperties);
  const resources = readResources(checkout);
  const gates = readUpstreamGates(checkout, release);
  const kinds = [...definitions.all.values()].flatMap(({ kinds: [first] }) => first ?? []);
  const open = [
    ...openDecisions(gateTable, gates, apiParts(resources, definitions, messages)),
    ...removedVersions(
      resourceTable.filter((each) => !isFormerVersion(each)),
      resources,
    ),
    ...clashingNames(kinds, isOrderedGroup),
  ];
  if (open.length > 0) {
    throw new Error(
      `${open.join('\n')}\nNothing was generated: ${release} needs these ${open.length} decisions. See CONTRIBUTING.md`,
    );
  }
  const served = resources.filter(isServed);
  const flat = flatNames(definitions, versionRanks(served));
  const typeNames = new Map<string, string>();
  for (const { fullName, kinds } of definitions.all.values()) {
    for (const { group, version, kind } of kinds) {
      typeNames.set(`${group}/${version}/${kind}`, flat.get(fullName) ?? '');
    }
  }
  const typeName = (group: string, version: string, kind: string): string => {
    const name = typeNames.get(`${group}/${version}/${kind}`);
    if (name === undefined) {
      throw new Error(`No definition for the served kind ${group}/${version} ${kind}`);
    }
    return name;
  };
  return new Map([
    ...typeFiles(definitions, flat),
    ['../resources/generated/table.ts', resourceFile(served, typeName)],
    ['../../../formats/src/gates/generated/upstream-gates.ts', upstreamGatesFile(gates)],
    ['facts.ts', factsFile(definitions, readDefaults(openApi), goFields(messages))],
  ]);
}

function isServed({ group, resource }: ServedResource): boolean {
  const name = gateOfResource(`${group}/${resource}`);
  const gate = name && gateTable[name];
  return gate?.state !== 'absent' || gate.isStored === true;
}
