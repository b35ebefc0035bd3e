// Finds the values of Secrets by their place: in manifests, in commands, and in the steps of an experiment's file.
import { readDocuments, toYaml } from '@wherry/client';
import { isObject } from '@wherry/formats';
import { hideBraces, restoreBraces } from '../experiments/bare-placeholders.ts';

/** kubectl's word. It is valid base64, so a manifest with it can still be applied. */
export const REDACTED = 'REDACTED';

/** Gets each value that is taken out. */
export type OnValue = (value: string) => void;

const MENTIONS_SECRET = /secret/i;
const PLACEHOLDER = /^\{\{ *[\w-]+ *\}\}$/;
/** A word of a command line, in which quotes may begin anywhere. */
const WORD = /(?:"[^"]*"|'[^']*'|[^\s"'])+/g;
const VALUE_FLAG = /^(--from-literal(?:=[^=]*)?|--docker-password|-p|--patch)(?:=(.*))?$/s;
const NAMES_SECRETS = /(^|[\s,])secrets?($|[\s,/.])|\/secrets\b/i;
/** The API server refuses Secrets of Docker's types unless these are JSON. */
const jsonKeys = ['.dockerconfigjson', '.dockercfg'];

/** Whether a command, or the description of its step, prints the values of Secrets. */
export function printsSecrets(command: string): boolean {
  const showsObjects = /\s(--raw|--template|(-o|--output)(?![ =]?(name|wide)\b))/.test(command);
  const showsNoData = /jsonpath=\S?\{(\.items\[\S*\])?\.(type|metadata\.(name|uid|resourceVersion))\}\S?(\s|$)/.test(
    command,
  );
  return NAMES_SECRETS.test(command) && showsObjects && !showsNoData;
}

/** A command line without the values that it gives to a Secret. Any other text stays as it is. */
export function redactCommand(line: string, onValue: OnValue): string {
  if (!NAMES_SECRETS.test(line)) {
    return line;
  }
  let pendingFlag: string | undefined;
  return line.replace(WORD, (word) => {
    const plain = word.replace(/"([^"]*)"|'([^']*)'/g, (_, double, single) => double ?? single);
    const given = pendingFlag === undefined ? plain : `${pendingFlag}=${plain}`;
    const [, flag, value] = VALUE_FLAG.exec(given) ?? [];
    const skipped = pendingFlag === undefined ? 0 : pendingFlag.length + 1;
    pendingFlag = value === undefined && skipped === 0 ? flag : undefined;
    if (flag === undefined || value === undefined) {
      return word;
    }
    const redacted = flag === '-p' || flag === '--patch' ? redactPatch(value, onValue) : take(value, onValue);
    return redacted === value ? word : `${flag}=${redacted}`.slice(skipped);
  });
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
export function redactDocument(value: unknown, onValue: OnValue): unknown {
  if (typeof value === 'string') {
    return redactCommand(value, onValue);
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

/**
 * A file of YAML or JSON without the values of its Secrets. One that has any is written anew, without its comments.
 * @returns undefined if it cannot be parsed, and may have some
 */
export function redactFile(text: string, onValue: OnValue): string | undefined {
  if (!MENTIONS_SECRET.test(text)) {
    return text;
  }
  const documents = documentsIn(text);
  if (documents === undefined) {
    return undefined;
  }
  const parameters = new Set<string>();
  const note = (value: string) => {
    onValue(value);
    for (const name of placeholdersIn(value)) {
      parameters.add(name);
    }
  };
  const redacted = documents
    .map((document) => redactDocument(document, note))
    .map((document) => redactDefaults(document, parameters, onValue));
  const isSame = JSON.stringify(redacted) === JSON.stringify(documents);
  return isSame ? text : redacted.map((document) => toYaml(document)).join('---\n');
}

export const placeholdersIn = (value: string): readonly string[] =>
  [...value.matchAll(/\{\{ *([\w-]+) *\}\}/g)].map(([, name = '']) => name);

function redactDefaults(document: unknown, names: ReadonlySet<string>, onValue: OnValue): unknown {
  if (!isObject(document) || !isObject(document['parameters'])) {
    return document;
  }
  const redact = (name: string, value: unknown) => (names.has(name) ? takeAll(value, onValue) : value);
  return { ...document, parameters: mapFields(document['parameters'], redact) };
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

/** A bare placeholder says where a value comes from, and is none. */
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

export function mapFields(object: object, change: (key: string, value: unknown) => unknown): Record<string, unknown> {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, change(key, value)]));
}
