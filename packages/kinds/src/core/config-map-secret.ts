// Upstream: pkg/apis/core/validation/validation.go, ValidateConfigMap, ValidateSecret.
import { type ConfigMap, resources, type Secret, sentEmptyFields } from '@wherry/api';
import { jsonSyntaxProblem, messageOf, parseKeyPair, utf8Length } from '@wherry/formats';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { type ErrorList, forbidden, invalid, required, tooLong } from '../validation/errors.ts';
import { type StringMap, validateImmutable, validateWith } from '../validation/fields.ts';
import { configMapKey } from '../validation/names.ts';

const dataSchema = schemaOf(resources.configmaps).field('data');

const DATA_SIZE_BYTES_MAX = 1024 * 1024;
const IMMUTABLE_MESSAGE = 'field is immutable when `immutable` is set';
const SERVICE_ACCOUNT_NAME_ANNOTATION = 'kubernetes.io/service-account.name';

export const configMapStrategy = defineStrategy<ConfigMap>({
  validateObject: validateConfigMap,
  validationOnUpdate: 'change first',
  validateChange: (errors, next, old) => validateImmutableData(errors, next, old, ['data', 'binaryData']),
  columns: [
    nameColumn,
    text('Data', (map) => Object.keys(map.data ?? {}).length + Object.keys(map.binaryData ?? {}).length),
    ageColumn,
  ],
});

export const secretStrategy = defineStrategy<Secret>({
  // An update without a type keeps the old one.
  prepareForUpdate: (next, old) => (next.type || old.type === undefined ? next : { ...next, type: old.type }),
  validateObject: validateSecret,
  validationOnUpdate: 'change first',
  validateChange: (errors, next, old) => {
    validateImmutable(errors, schemaOf(resources.secrets).field('type'), next.type, old.type, 'type');
    validateImmutableData(errors, next, old, ['data']);
  },
  warnings: certificateWarnings,
  fieldSelectors: { type: (secret) => secret.type ?? '' },
  columns: [
    nameColumn,
    text('Type', (secret) => secret.type ?? ''),
    text('Data', (secret) => Object.keys(secret.data ?? {}).length),
    ageColumn,
  ],
});

/** A TLS Secret whose pair cannot be used gets a warning but is stored. */
function certificateWarnings({ data = {}, type }: Secret): readonly string[] {
  if (type !== 'kubernetes.io/tls') {
    return [];
  }
  try {
    parseKeyPair(atob(data['tls.crt'] ?? ''), atob(data['tls.key'] ?? ''));
    return [];
  } catch (error) {
    return [messageOf(error)];
  }
}

function validateConfigMap(errors: ErrorList, map: ConfigMap): void {
  let sizeBytes = 0;
  for (const key in map.data) {
    validateKey(errors, key, `data[${key}]`);
    if (map.binaryData !== undefined && Object.hasOwn(map.binaryData, key)) {
      errors.push(invalid(`data[${key}]`, key, 'duplicate of key present in binaryData'));
    }
    sizeBytes += utf8Length(map.data[key] ?? '');
  }
  for (const key in map.binaryData) {
    validateKey(errors, key, `binaryData[${key}]`);
    sizeBytes += sizeOfBase64(map.binaryData[key] ?? '');
  }
  if (sizeBytes > DATA_SIZE_BYTES_MAX) {
    errors.push(tooLong('', DATA_SIZE_BYTES_MAX));
  }
}

function validateSecret(errors: ErrorList, secret: Secret): void {
  const data = secret.data ?? {};
  let sizeBytes = 0;
  for (const key in data) {
    validateKey(errors, key, `data[${key}]`);
    sizeBytes += sizeOfBase64(data[key] ?? '');
  }
  if (sizeBytes > DATA_SIZE_BYTES_MAX) {
    errors.push(tooLong('data', DATA_SIZE_BYTES_MAX));
  }
  validateSecretType(errors, secret, data);
}

function validateSecretType(errors: ErrorList, secret: Secret, data: StringMap): void {
  const requireKey = (key: string): void => {
    if (!Object.hasOwn(data, key)) {
      errors.push(required(`data[${key}]`));
    }
  };
  switch (secret.type) {
    case 'kubernetes.io/service-account-token':
      if (!secret.metadata?.annotations?.[SERVICE_ACCOUNT_NAME_ANNOTATION]) {
        errors.push(required(`metadata.annotations[${SERVICE_ACCOUNT_NAME_ANNOTATION}]`));
      }
      break;
    case 'kubernetes.io/dockercfg':
      validateJsonEntry(errors, data, '.dockercfg');
      break;
    case 'kubernetes.io/dockerconfigjson':
      validateJsonEntry(errors, data, '.dockerconfigjson');
      break;
    case 'kubernetes.io/basic-auth':
      if (Object.hasOwn(data, 'username') || Object.hasOwn(data, 'password')) {
        break;
      }
      requireKey('username');
      requireKey('password');
      break;
    case 'kubernetes.io/ssh-auth':
      if (!data['ssh-privatekey']) {
        errors.push(required('data[ssh-privatekey]'));
      }
      break;
    case 'kubernetes.io/tls':
      requireKey('tls.crt');
      requireKey('tls.key');
      break;
    default:
  }
}

function validateJsonEntry(errors: ErrorList, data: StringMap, key: string): void {
  const value = data[key];
  if (value === undefined) {
    errors.push(required(`data[${key}]`));
    return;
  }
  let json = '';
  try {
    json = decodeBase64(value);
    const parsed: unknown = JSON.parse(json);
    if (typeof parsed === 'object' && !Array.isArray(parsed)) {
      return;
    }
    errors.push(invalid(`data[${key}]`, '<secret contents redacted>', 'must be a JSON object'));
  } catch (error) {
    // The error has the parser's message but never the Secret's contents.
    const detail = error instanceof SyntaxError ? (jsonSyntaxProblem(json) ?? '') : 'must be base64';
    errors.push(invalid(`data[${key}]`, '<secret contents redacted>', detail));
  }
}

interface ImmutableData {
  readonly immutable?: boolean;
  readonly data?: StringMap;
  readonly binaryData?: StringMap;
}

function validateImmutableData(
  errors: ErrorList,
  next: ImmutableData,
  old: ImmutableData,
  fields: readonly ('data' | 'binaryData')[],
): void {
  if (old.immutable !== true) {
    return;
  }
  if (next.immutable !== true) {
    errors.push(forbidden('immutable', IMMUTABLE_MESSAGE));
  }
  for (const field of fields) {
    // Upstream tells an empty map from none here, but a ConfigMap's `data` is an empty map by default.
    const hasDefault = field === 'data' && fields.includes('binaryData');
    const isSentEmpty = !hasDefault && next[field] === undefined && sentEmptyFields(next).includes(field);
    if (isSentEmpty || !dataSchema.equal(next[field], old[field])) {
      errors.push(forbidden(field, IMMUTABLE_MESSAGE));
    }
  }
}

function validateKey(errors: ErrorList, key: string, path: string): void {
  validateWith(errors, configMapKey, key, path);
}

function sizeOfBase64(value: string): number {
  let padding = 0;
  if (value.endsWith('==')) {
    padding = 2;
  } else if (value.endsWith('=')) {
    padding = 1;
  }
  return Math.floor(((value.length - padding) * 3) / 4);
}

function decodeBase64(value: string): string {
  const binary = atob(value);
  return new TextDecoder().decode(Uint8Array.from(binary, (character) => character.charCodeAt(0)));
}
