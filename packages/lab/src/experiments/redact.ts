// Finds the values of Secrets by their place: in manifests, in commands, and in the steps of an experiment's file.
// No value is ever looked for elsewhere, because a name or an image may have the same word.
import { readDocuments, toYaml } from '@wherry/client';
import { isObject, ownValue } from '@wherry/formats';
import { hideBraces, restoreBraces } from './bare-placeholders.ts';

/** kubectl's word. It is valid base64, so a manifest with it can still be applied. */
export const REDACTED = 'REDACTED';

/** Gets each value that is taken out. */
type OnValue = (value: string) => void;

const ignore: OnValue = () => undefined;

const MAY_HAVE_VALUES = /secret|token|password|\bConfig\b/i;
/** A parameter, a saved value or a variable says where a value comes from, and is none. */
const PLACEHOLDER = /^(\{\{ *[\w-]+ *\}\}|\$[({]?\w+[)}]?)$/;
/** A word of a command line, in which quotes and a shell's `$(…)` may begin anywhere. */
const WORD = /(?:"[^"]*"|'[^']*'|\$\([^)]*\)|[^\s"'])+/g;
const CREDENTIAL_FLAG = /^(--(?:docker-)?password|--token|--exec-env(?:=[^=]*)?)(?:=(.*))?$/s;
const VALUE_FLAG = /^(--from-literal(?:=[^=]*)?|-p|--patch|--for=jsonpath=\{\.data[^}]*\})(?:=(.*))?$/s;
/** The ID before the dot is public. */
const BOOTSTRAP_TOKEN = /(?<=\btoken (?:create|delete)\b.*[\s"'][a-z0-9]{6}\.)[a-z0-9]{16}\b/g;
const CREDENTIAL_PROPERTY = /(?<=\bconfig set\s.*users\.\S+\.(?:token|password|client-key-data)\s+)\S+/;
export const NAMES_SECRETS = /(^|[\s,])secrets?($|[\s,/.])|\/secrets\b/i;
/** A text that is a manifest itself, such as a patch in a kustomization. */
const SECRET_IN_TEXT = /^\s*kind: *Secret\s*$/m;
const credentialFields = { Config: 'users', TokenReview: 'spec', EncryptionConfiguration: 'resources' };
/** The API server refuses Secrets of Docker's types unless these are JSON. */
const jsonKeys = ['.dockerconfigjson', '.dockercfg'];

// When a file is read, these marks are put around the texts that the record must not have. They change no meaning:
// the first are empty quotes in a command, and the second empty groups in a regular expression.
export const markInCommand = (text: string): string => `""''${text}''""`;
export const markInPattern = (text: string): string => `(?:)${text}(?:)`;
const MARKED = /""''.*''""|\(\?:\).*\(\?:\)/s;
export const isMarked = (text: string): boolean => MARKED.test(text);

/** Whether the step or condition looks for a text in what a container prints, which may be the value of a Secret. */
export function matchesContainerOutput(step: Readonly<Record<string, unknown>>): boolean {
  return typeof step['matches'] === 'string' && /(^|\s)(exec|logs|attach|debug)\s/.test(String(step['run']));
}

function printsSecrets(command: string): boolean {
  const showsObjects = /\s(--raw|--template|(-o|--output)(?![ =]?(name|wide)\b))/.test(command);
  const showsNoData = /jsonpath=\S?\{(\.items\[\S*\])?\.(type|metadata\.(name|uid|resourceVersion))\}\S?(\s|$)/.test(
    command,
  );
  return NAMES_SECRETS.test(command) && showsObjects && !showsNoData;
}

/** A command line without its credentials, and without the values that it gives to a Secret. Any other text stays as it is. */
export function redactCommand(line: string, onValue = ignore): string {
  const isAboutSecret = NAMES_SECRETS.test(line);
  let pendingFlag: string | undefined;
  const redactWord = (word: string): string => {
    const plain = word.replace(/"([^"]*)"|'([^']*)'/g, (_, double, single) => double ?? single);
    const given = pendingFlag === undefined ? plain : `${pendingFlag}=${plain}`;
    const [, flag, value] = CREDENTIAL_FLAG.exec(given) ?? (isAboutSecret ? VALUE_FLAG.exec(given) : null) ?? [];
    const skipped = pendingFlag === undefined ? 0 : pendingFlag.length + 1;
    pendingFlag = value === undefined && skipped === 0 ? flag : undefined;
    if (flag === undefined || value === undefined) {
      return word;
    }
    const redacted = flag === '-p' || flag === '--patch' ? redactPatch(value, onValue) : take(value, onValue);
    return redacted === value ? word : `${flag}=${redacted}`.slice(skipped);
  };
  const takeValue = (value: string) => take(value, onValue);
  const redacted = MAY_HAVE_VALUES.test(line)
    ? line.replace(WORD, redactWord).replace(BOOTSTRAP_TOKEN, takeValue).replace(CREDENTIAL_PROPERTY, takeValue)
    : line;
  return redacted.replace(MARKED, REDACTED);
}

function redactPatch(text: string, onValue: OnValue): string {
  const [patch] = documentsIn(text) ?? [];
  if (patch === undefined) {
    return take(text, onValue);
  }
  const redactOperation = (operation: unknown) =>
    isObject(operation) && /^\/(data|stringData)/.test(String(operation['path']))
      ? { ...operation, value: takeAll(operation['value'], onValue) }
      : operation;
  const redacted = Array.isArray(patch) ? patch.map(redactOperation) : redactSecret(patch, onValue);
  return JSON.stringify(redacted) === JSON.stringify(patch) ? text : `'${JSON.stringify(redacted)}'`;
}

/** A copy of a manifest, of a kustomization or of an experiment's file, without the values of its Secrets. */
export function redactDocument(value: unknown, onValue = ignore): unknown {
  if (typeof value === 'string') {
    return SECRET_IN_TEXT.test(value) ? take(value, onValue) : redactCommand(value, onValue);
  }
  if (Array.isArray(value)) {
    return value.map((item) => redactDocument(item, onValue));
  }
  if (!isObject(value)) {
    return value;
  }
  if (value['kind'] === 'Secret') {
    return redactSecret(value, onValue);
  }
  const redactField = (key: string, field: unknown): unknown => {
    if (key === 'items' && value['kind'] === 'SecretList' && Array.isArray(field)) {
      return field.map((item) => redactSecret(item, onValue));
    }
    if (key === 'contains' && String(value['object']).startsWith('secrets/')) {
      return redactSecret(field, onValue);
    }
    // A file calls the path `request`, and a parsed step `path`.
    if (key === 'body' && /\/secrets\b/.test(String(value['request'] ?? value['path']))) {
      return redactSecret(field, onValue);
    }
    if (key === 'matches' && printsSecrets(String(value['run']))) {
      return takeAll(field, onValue);
    }
    if (key === ownValue(credentialFields, String(value['kind']))) {
      return takeAll(field, onValue);
    }
    if (key === 'patch' && isObject(value['target']) && value['target']['kind'] === 'Secret') {
      return takeAll(field, onValue);
    }
    if (key === 'secretGenerator' && Array.isArray(field)) {
      return field.map((generator) => redactGenerator(generator, onValue));
    }
    if (key === 'field' && typeof field === 'string') {
      return field.replace(/(?<=^secrets\/[^=]*=).*/s, (found) => take(found, onValue));
    }
    return redactDocument(field, onValue);
  };
  return mapFields(value, redactField);
}

function redactSecret(secret: unknown, onValue: OnValue): unknown {
  if (!isObject(secret)) {
    return secret;
  }
  return mapFields(secret, (key, field) => {
    if (key === 'data' || key === 'stringData') {
      const redactValue = (name: string, value: unknown) => {
        const redacted = takeAll(value, onValue);
        const emptyJson = key === 'data' ? btoa('{}') : '{}';
        return jsonKeys.includes(name) && redacted === REDACTED ? emptyJson : redacted;
      };
      return isObject(field) ? mapFields(field, redactValue) : takeAll(field, onValue);
    }
    if (key !== 'metadata' || !isObject(field) || !isObject(field['annotations'])) {
      return field;
    }
    // kubectl and other tools keep a copy of the whole object in an annotation.
    const redactCopy = (_: string, text: unknown) => {
      if (typeof text !== 'string' || !/"(data|stringData)"/.test(text)) {
        return text;
      }
      redactSecret(documentsIn(text)?.[0], onValue);
      return REDACTED;
    };
    return { ...field, annotations: mapFields(field['annotations'], redactCopy) };
  });
}

function redactGenerator(generator: unknown, onValue: OnValue): unknown {
  if (!isObject(generator) || !Array.isArray(generator['literals'])) {
    return generator;
  }
  const redact = (literal: unknown) => String(literal).replace(/(?<==).*/s, (value) => take(value, onValue));
  return { ...generator, literals: generator['literals'].map(redact) };
}

/** What an experiment's file gives to Secrets. */
export interface SecretInputs {
  readonly hasValues: boolean;
  /** The parameters from which it takes values. */
  readonly parameters: readonly string[];
}

export function secretInputsOf(document: unknown): SecretInputs {
  const values: string[] = [];
  redactDocument(document, (value) => values.push(value));
  const names = values.flatMap((value) => [...value.matchAll(/\{\{ *([\w-]+) *\}\}/g)].map(([, name = '']) => name));
  const declared = isObject(document) && isObject(document['parameters']) ? document['parameters'] : {};
  return { hasValues: values.length > 0, parameters: Object.keys(declared).filter((name) => names.includes(name)) };
}

export function redactParameters<T>(
  values: Readonly<Record<string, T>>,
  secretNames: readonly string[] = [],
): Readonly<Record<string, T | string>> {
  return mapFields(values, (name, value) => (secretNames.includes(name) ? REDACTED : value)) as Record<string, T>;
}

/**
 * A file of YAML or JSON without the values of its Secrets. One that has any is written anew, without its comments.
 * @returns undefined if it cannot be parsed, and may have some
 */
export function redactFile(text: string, onValue = ignore): string | undefined {
  const documents = MAY_HAVE_VALUES.test(text) ? documentsIn(text) : [];
  if (documents === undefined) {
    return /secret/i.test(text) ? undefined : text;
  }
  const redacted = documents.map((document) => redactWholeDocument(document, onValue));
  const isSame = JSON.stringify(redacted) === JSON.stringify(documents);
  return isSame ? text : redacted.map((document) => toYaml(document)).join('---\n');
}

function redactWholeDocument(document: unknown, onValue: OnValue): unknown {
  const { hasValues, parameters } = secretInputsOf(document);
  const redacted = redactDocument(document, onValue);
  if (!hasValues || !isObject(redacted)) {
    return redacted;
  }
  return mapFields(redacted, (key, field) => {
    if (key === 'parameters' && isObject(field)) {
      return redactParameters(field, parameters);
    }
    return key === 'steps' ? redactPatterns(field) : field;
  });
}

function redactPatterns(steps: unknown): unknown {
  if (!isObject(steps)) {
    return Array.isArray(steps) ? steps.map(redactPatterns) : steps;
  }
  return matchesContainerOutput(steps)
    ? { ...steps, matches: REDACTED }
    : mapFields(steps, (_, field) => redactPatterns(field));
}

/** @returns undefined if the text is not YAML */
export function documentsIn(text: string): readonly unknown[] | undefined {
  try {
    return readDocuments(hideBraces(text)).map(restoreBraces);
  } catch {
    // The step that applies the text reports its mistake.
    return undefined;
  }
}

function take(value: string, onValue: OnValue): string {
  onValue(value);
  return value === '' || PLACEHOLDER.test(value) ? value : REDACTED;
}

function takeAll(value: unknown, onValue: OnValue): unknown {
  if (isObject(value)) {
    return mapFields(value, (_, field) => takeAll(field, onValue));
  }
  if (Array.isArray(value)) {
    return value.map((item) => takeAll(item, onValue));
  }
  return value === null || value === undefined ? value : take(String(value), onValue);
}

function mapFields(object: object, change: (key: string, value: unknown) => unknown): Record<string, unknown> {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(key, value)]));
}
