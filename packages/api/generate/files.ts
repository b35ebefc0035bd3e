import { join } from 'node:path';
import { readDefaults, readDefinitions } from './document.ts';
import type { Messages } from './extract-fields.ts';
import { factsFile } from './facts.ts';
import { goFields } from './go-fields.ts';
import { flatNames } from './names.ts';
import { readResources, resourceFile, versionRanks } from './resources.ts';
import { withRetiredProperties } from './retired-fields.ts';
import { typeFiles } from './types.ts';

/**
 * The generated files, by their path relative to src/generated.
 * @throws when the checkout lacks a document
 */
export function generatedFiles(checkout: string, messages: Messages): ReadonlyMap<string, string> {
  const openApi = join(checkout, 'api/openapi-spec');
  const definitions = readDefinitions(openApi, withRetiredProperties);
  const served = readResources(checkout);
  const flat = flatNames(definitions, versionRanks(served));
  const typeNames = new Map<string, string>();
  for (const { fullName, kinds } of definitions.all.values()) {
    for (const { group, version, kind } of kinds)
      typeNames.set(`${group}/${version}/${kind}`, flat.get(fullName) ?? '');
  }
  const typeName = (group: string, version: string, kind: string): string => {
    const name = typeNames.get(`${group}/${version}/${kind}`);
    if (name === undefined) throw new Error(`No definition for the served kind ${group}/${version} ${kind}`);
    return name;
  };
  return new Map([
    ...typeFiles(definitions, flat),
    ['../resources/generated/table.ts', resourceFile(served, typeName)],
    ['facts.ts', factsFile(definitions, readDefaults(openApi), goFields(messages))],
  ]);
}
