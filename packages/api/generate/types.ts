// Prints one TypeScript file of interfaces per API package, and one file of flat names.
import { type ApiPackage, type Definition, type Definitions, refName, type SchemaDocument } from './document.ts';
import { inlined } from './names.ts';

/** int64 fields that validation or their meaning keeps below 2^53. All others may hold a bigint (`parseJson` of @wherry/formats). */
const smallIntegers: ReadonlySet<string> = new Set([
  'generation',
  'observedGeneration',
  'remainingItemCount',
  'expirationSeconds',
  'PodSpec.activeDeadlineSeconds',
  'uid',
  'gid',
  'runAsUser',
  'runAsGroup',
  'fsGroup',
  'NodeSwapStatus.capacity',
]);

/** Fields that a client may leave out and Go always writes, so that every decoded object has them. */
const alwaysPresent: Readonly<Record<string, readonly string[]>> = {
  ControllerRevision: ['revision'],
  DaemonSetCondition: ['status', 'type'],
  DeploymentCondition: ['status', 'type'],
  DeviceClass: ['spec'],
  EndpointSlice: ['endpoints'],
  PodDisruptionBudgetStatus: ['currentHealthy', 'desiredHealthy', 'disruptionsAllowed', 'expectedPods'],
  PriorityClass: ['value'],
  ReplicaSetCondition: ['status', 'type'],
  ResourceClaim: ['spec'],
  ResourceClaimTemplate: ['spec'],
  ResourceClaimTemplateSpec: ['spec'],
  RoleRef: ['apiGroup'],
  StatefulSetCondition: ['status', 'type'],
  TokenRequest: ['spec'],
  TokenRequestSpec: ['audiences'],
  TokenRequestStatus: ['expirationTimestamp', 'token'],
};

/** File path below `src/generated/` → text. */
export function typeFiles(definitions: Definitions, flat: ReadonlyMap<string, string>): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  const names: string[] = [];
  for (const apiPackage of definitions.packages.values()) {
    const own = [...definitions.all.values()].filter((d) => d.package === apiPackage.name && flat.has(d.fullName));
    if (own.length === 0) {
      continue;
    }
    files.set(`types/${apiPackage.file}.ts`, packageFile(definitions, apiPackage, own));
    const exported = own.map((d) =>
      d.name === flat.get(d.fullName) ? d.name : `${d.name} as ${flat.get(d.fullName)}`,
    );
    names.push(
      `export type {\n${exported.map((name) => `  ${name},\n`).join('')}} from './types/${apiPackage.file}.ts';`,
    );
  }
  files.set('types.ts', `${names.join('\n')}\n`);
  return files;
}

function packageFile(definitions: Definitions, apiPackage: ApiPackage, own: readonly Definition[]): string {
  const imports = new Set<string>();
  const body = own.map((definition) => interfaceText(definition));
  const lines = [...imports].sort().map((file) => `import type * as ${namespaceOf(file)} from './${file}.ts';`);
  return `${lines.join('\n')}${lines.length > 0 ? '\n' : ''}\n${body.join('\n')}`;

  function interfaceText(definition: Definition): string {
    const required = new Set([...(definition.schema.required ?? []), ...(alwaysPresent[definition.name] ?? [])]);
    const fields = Object.entries(definition.schema.properties ?? {}).map(([name, schema]) => {
      const key = /^[A-Za-z_$][\w$]*$/.test(name) ? name : `'${name}'`;
      const isSmall = smallIntegers.has(name) || smallIntegers.has(`${definition.name}.${name}`);
      const type = schema.format === 'int64' && !isSmall ? 'number | bigint' : typeText(schema);
      return `  readonly ${key}${required.has(name) ? '' : '?'}: ${type};\n`;
    });
    if (fields.length === 0) {
      return `export type ${definition.name} = Readonly<Record<string, never>>;\n`;
    }
    return `export interface ${definition.name} {\n${fields.join('')}}\n`;
  }

  function typeText(schema: SchemaDocument): string {
    const ref = refName(schema);
    if (ref !== undefined) {
      return refText(ref);
    }
    if (schema.type === 'array') {
      return arrayText(typeText(schema.items ?? {}));
    }
    if (schema.type === 'object') {
      return `Readonly<Record<string, ${schema.additionalProperties ? typeText(schema.additionalProperties) : 'unknown'}>>`;
    }
    if (schema.enum !== undefined) {
      return schema.enum.map((value) => JSON.stringify(value)).join(' | ');
    }
    if (schema.type === 'string') {
      return 'string';
    }
    if (schema.type === 'integer' || schema.type === 'number') {
      return 'number';
    }
    if (schema.type === 'boolean') {
      return 'boolean';
    }
    return 'unknown';
  }

  function refText(ref: string): string {
    const text = inlined[ref];
    if (text !== undefined) {
      return text;
    }
    const target = definitions.all.get(ref);
    const home = definitions.packages.get(target?.package ?? '');
    if (target === undefined || home === undefined) {
      throw new Error(`Cannot resolve the reference ${ref}`);
    }
    if (home.name === apiPackage.name) {
      return target.name;
    }
    imports.add(home.file);
    return `${namespaceOf(home.file)}.${target.name}`;
  }
}

function arrayText(item: string): string {
  return item.includes(' | ') ? `readonly (${item})[]` : `readonly ${item}[]`;
}

function namespaceOf(file: string): string {
  return file.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
}
