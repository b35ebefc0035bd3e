// Upstream: k8s.io/apiserver/pkg/apis/apiserver/validation/validation_encryption.go, and
// pkg/server/options/encryptionconfig/config.go.
import {
  aggregateText,
  type FieldError,
  type GroupResource,
  invalidValue,
  quote,
  required,
  resourceTable,
} from '@wherry/api';
import { decodeStrictFile, type Source, type Warn } from '@wherry/client';
import { type Decoded, isBase64 } from '@wherry/formats';
import { ciphers } from './ciphers.ts';

export type Provider =
  | { readonly kind: 'identity' }
  | {
      readonly kind: keyof typeof ciphers;
      readonly keys: readonly { readonly name: string; readonly secret: Buffer }[];
    };

/** The providers of each `resource.group`; either part may be `*`. The first provider's first key encrypts. */
export type EncryptionRules = ReadonlyMap<string, readonly Provider[]>;

const keyShape = { name: 'string', secret: 'string' } as const;
const keys = { keys: [keyShape] } as const;
/** The settings of `kms` are read only to refuse it by name. */
const kms = {
  apiVersion: 'string',
  name: 'string',
  cachesize: 'int32',
  endpoint: 'string',
  timeout: 'string',
} as const;
const providerShape = { identity: {}, aescbc: keys, aesgcm: keys, secretbox: keys, kms } as const;
const forms = [
  { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'EncryptionConfiguration' },
  { apiVersion: 'v1', kind: 'EncryptionConfig' },
] as const;
const fileShape = {
  resources: [{ resources: ['string'], providers: [providerShape] }],
} as const;

const WITHOUT_REST_API = ['apiserveripinfo', 'serviceipallocations', 'servicenodeportallocations'];

/** @returns undefined for a resource that is not encrypted */
export function providersOf(
  rules: EncryptionRules,
  { group, resource }: GroupResource,
): readonly Provider[] | undefined {
  if (resource === '') {
    return undefined;
  }
  return rules.get(`${resource}.${group}`) ?? rules.get(`*.${group}`) ?? rules.get('*.*');
}

/**
 * Reads an EncryptionConfiguration.
 * @param warn gets each name that no resource can have. Upstream says nothing, and encrypts nothing for it
 * @throws Error that names each wrong field, and never a secret
 */
export function readEncryptionConfiguration(source: Source, warn: Warn): EncryptionRules {
  const { resources } = decodeStrictFile(source, forms, fileShape);
  const errors: FieldError[] = [];
  const entries = atLeastOne(resources, 'resources', errors).map(([entry, path]) => {
    const names = atLeastOne(entry.resources, `${path}.resources`, errors).map(([name]) => name);
    errors.push(...resourceErrors(names, `${path}.resources`));
    const providers = atLeastOne(entry.providers, `${path}.providers`, errors);
    return { names, providers: providers.flatMap(([provider, at]) => readProvider(provider, at, errors) ?? []) };
  });
  if (errors.length > 0) {
    throw new Error(aggregateText(errors));
  }
  const rules = new Map<string, readonly Provider[]>();
  for (const { names, providers } of entries) {
    for (const name of names) {
      const { group, resource } = parseResource(name);
      if (!canExist(group, resource)) {
        warn(`resource ${quote(name)} does not exist, so nothing is encrypted for it`);
      }
      const mask = [`*.${group}`, '*.*'].find((pattern) => rules.has(pattern));
      if (mask !== undefined) {
        throw new Error(`resource ${quote(name)} is masked by earlier rule ${quote(mask)}`);
      }
      rules.set(`${resource}.${group}`, [...(rules.get(`${resource}.${group}`) ?? []), ...providers]);
    }
  }
  return rules;
}

/** The group of a custom resource has a dot. */
function canExist(group: string, resource: string): boolean {
  if (group === '*' || group.includes('.')) {
    return true;
  }
  return resourceTable.some((known) => known.group === group && (resource === '*' || known.resource === resource));
}

function parseResource(name: string): GroupResource {
  const [resource = '', ...group] = name.split('.');
  return { resource, group: group.join('.') };
}

function resourceErrors(names: readonly string[], path: string): readonly FieldError[] {
  const parsed = names.map(parseResource);
  const isMasked = ({ group }: GroupResource, index: number): boolean =>
    parsed.some((other, at) => at !== index && other.resource === '*' && [group, '*'].includes(other.group));
  const overlap = `using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked`;
  const isRepeated = new Set(parsed.map(({ resource, group }) => `${resource}.${group}`)).size < names.length;
  return [
    ...(isRepeated ? [invalidValue(path, names, 'the same resource cannot be specified multiple times')] : []),
    ...(parsed.some(isMasked) ? [invalidValue(path, names, overlap)] : []),
    ...names.flatMap((name, index) => {
      const problem = nameProblem(name);
      return problem === undefined ? [] : [invalidValue(`${path}[${index}]`, name, problem)];
    }),
  ];
}

function nameProblem(name: string): string | undefined {
  const { group, resource } = parseResource(name);
  if (name !== name.toLowerCase()) {
    return 'resource name should not contain capital letters';
  }
  if (WITHOUT_REST_API.includes(name)) {
    return 'resources which do not have REST API/s cannot be encrypted';
  }
  if (name === '*') {
    return `use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources`;
  }
  if (group === 'events.k8s.io') {
    return `'*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use 'events' instead in the config file`;
  }
  if (group === 'extensions') {
    return `'extensions' group has been removed and cannot be used for encryption`;
  }
  return group === '*' && resource !== '*' ? 'encrypting the same resource across groups is not supported' : undefined;
}

function readProvider(all: Decoded<typeof providerShape>, path: string, errors: FieldError[]): Provider | undefined {
  const [name, another] = Object.keys(all) as (keyof typeof providerShape)[];
  const refuse = (problem: string): undefined => {
    errors.push(invalidValue(path, Object.keys(all), problem));
  };
  if (name === undefined) {
    return refuse('provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity');
  }
  if (another !== undefined) {
    return refuse('more than one provider specified in a single element, should split into different list elements');
  }
  if (name === 'kms') {
    return refuse('Wherry has no KMS provider: use secretbox, aescbc or aesgcm');
  }
  if (name === 'identity') {
    return { kind: name };
  }
  const listed = atLeastOne(all[name]?.keys, `${path}.${name}.keys`, errors, 'keys');
  return { kind: name, keys: listed.map(([key, at]) => readKey(key, at, ciphers[name].secretBytes, errors)) };
}

function readKey(key: Decoded<typeof keyShape>, path: string, sizes: readonly number[], errors: FieldError[]) {
  const { name = '' } = key;
  // Go's decoder skips line breaks.
  const encoded = (key.secret ?? '').replace(/[\r\n]/g, '');
  const secret = Buffer.from(encoded, 'base64');
  const refuse = (problem: string) => errors.push(invalidValue(`${path}.secret`, 'REDACTED', problem));
  if (name === '') {
    errors.push(required(`${path}.name`, 'name is a mandatory field for a key'));
  }
  if (encoded === '') {
    errors.push(required(`${path}.secret`, 'secret is a mandatory field for a key'));
  } else if (!isBase64(encoded)) {
    refuse('secrets must be base64 encoded');
  } else if (!sizes.includes(secret.length)) {
    refuse(`secret is not of the expected length, got ${secret.length}, expected one of [${sizes.join(' ')}]`);
  }
  return { name, secret };
}

/** The items of a list, each with its path. */
function atLeastOne<T>(list: readonly T[] | undefined, path: string, errors: FieldError[], what = path): [T, string][] {
  if (!list?.length) {
    errors.push(required(path, `at least one ${what} is required`));
  }
  return (list ?? []).map((item, index) => [item, `${path}[${index}]`]);
}
