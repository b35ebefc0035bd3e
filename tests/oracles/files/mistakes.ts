// Derives the mistakes that people make in a configuration file from a right one.
import { readYaml, toYaml } from '@wherry/client';
import { isObject } from '@wherry/formats';
import type { Subject } from './subject.ts';

export interface Case {
  readonly name: string;
  readonly text: string;
  /** An error must contain one of these keys. Empty if the mistake is in no key. */
  readonly keys: readonly string[];
  /** The file has a key that the daemon does not read. If it starts, it must warn of that key. */
  readonly strayKey?: string;
}

export const RIGHT = 'the right file';

type Fields = Record<string, unknown>;
type Path = readonly (string | number)[];

/** The suffix of a key that the text has twice. */
const SECOND = '__second';

export function casesOf({ right, more = {}, ignoresCase }: Omit<Subject, 'name' | 'open'>): readonly Case[] {
  const document = readYaml(right).value as Fields;
  const cases: Case[] = [{ name: RIGHT, text: toYaml(document), keys: [] }, ...wholeFileCases(document)];
  const seen = new Set<string>();
  for (const path of keyPaths(document, [])) {
    // A key that several items of a list have is tried in the first of them.
    const general = path.filter((step) => typeof step === 'string').join('.');
    if (seen.has(general)) {
      continue;
    }
    seen.add(general);
    cases.push(...keyCases(document, path, ignoresCase));
  }
  for (const [name, text] of Object.entries(more)) {
    cases.push({ name, text, keys: [] });
  }
  return cases;
}

function wholeFileCases(document: Fields): readonly Case[] {
  const yaml = toYaml(document);
  const json = JSON.stringify(document, null, 2);
  const { apiVersion, kind, ...content } = document;
  const [firstKey = ''] = Object.keys(content);
  const texts: Record<string, string> = {
    'an empty file': '',
    'only a comment': '# To be written.\n',
    'not YAML': `${yaml}\t]\n`,
    'inside a list': toYaml([document]),
    'inside another object': toYaml({ spec: document }),
    'after an empty document': `---\n---\n${yaml}`,
    'before another document': `${yaml}---\nkind: Other\n`,
    JSON: json,
    'JSON with a doubled key': json.replace('{', `{${JSON.stringify(firstKey)}: null,`),
    'JSON with a comma too many': json.replace(/\s*}$/, ',\n}'),
  };
  if (typeof apiVersion === 'string') {
    texts['neither kind nor apiVersion'] = toYaml(content);
    texts['another kind'] = toYaml({ ...document, apiVersion: 'v1', kind: 'ConfigMap' });
    for (const version of ['v1alpha1', 'v1beta1', 'v1beta2', 'v1', 'v2']) {
      const other = apiVersion.replace(/[^/]+$/, version);
      if (other !== apiVersion) {
        texts[`version ${version}`] = toYaml({ ...document, apiVersion: other });
      }
    }
    if (apiVersion.includes('/')) {
      texts['no group'] = toYaml({ ...document, apiVersion: apiVersion.split('/')[1] });
    }
  }
  for (const [key, value] of Object.entries(content)) {
    const inner = Array.isArray(value) ? value[0] : value;
    if (isObject(inner)) {
      texts[`only the content of ${key}`] = toYaml(inner);
    }
  }
  return Object.entries(texts).map(([name, text]) => ({ name, text, keys: [] }));
}

function* keyPaths(value: unknown, path: Path): Generator<Path> {
  if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) {
      yield* keyPaths(item, [...path, index]);
    }
  } else if (isObject(value)) {
    for (const [key, child] of Object.entries(value)) {
      yield [...path, key];
      yield* keyPaths(child, [...path, key]);
    }
  }
}

function keyCases(document: Fields, path: Path, ignoresCase = false): readonly Case[] {
  const key = String(path.at(-1));
  const value = valueAt(document, path);
  const parentPath = path.slice(0, -1);
  // An error about a value that is absent may name the object around it, or a key inside it.
  const related = [key, ...parentPath.filter((step) => typeof step === 'string').slice(-1)];
  related.push(...[...keyPaths(value, [])].map((inner) => String(inner.at(-1))));
  const cases: Case[] = [];
  const add = (what: string, keys: readonly string[], edit: (parent: Fields, copy: Fields) => void, stray?: string) => {
    const copy = structuredClone(document);
    edit(valueAt(copy, parentPath) as Fields, copy);
    const text = toYaml(copy).replaceAll(SECOND, '');
    cases.push({ name: `${pathText(path)}: ${what}`, text, keys, ...(stray !== undefined && { strayKey: stray }) });
  };
  const rename = (what: string, newKey: string) => {
    const edit = (parent: Fields) => {
      parent[newKey] = parent[key];
      delete parent[key];
    };
    add(what, [newKey, ...related], edit, ignoresCase && what === 'capitalised' ? undefined : newKey);
  };
  const set = (what: string, keys: readonly string[], newValue: unknown) =>
    add(what, keys, (parent) => {
      parent[key] = newValue;
    });

  rename('misspelt', `${key}x`);
  if (/^[a-z]/.test(key)) {
    rename('capitalised', key.charAt(0).toUpperCase() + key.slice(1));
  }
  add('missing', related, (parent) => delete parent[key]);
  set('blank', related, null);
  set('of another type', [key], ofAnotherType(value));
  for (const [what, wrong] of wrongValues(value)) {
    set(what, related, wrong);
  }
  add('doubled', [key], (parent) => {
    parent[key + SECOND] = zeroOf(value);
  });
  const outerPath = parentPath.slice(
    0,
    parentPath.findLastIndex((step) => typeof step === 'string'),
  );
  if (parentPath.length > 0 && !(key in (valueAt(document, outerPath) as Fields))) {
    const moveOut = (parent: Fields, copy: Fields) => {
      (valueAt(copy, outerPath) as Fields)[key] = parent[key];
      delete parent[key];
    };
    add('moved out', related, moveOut, key);
  }
  return cases;
}

function ofAnotherType(value: unknown): unknown {
  if (Array.isArray(value)) {
    return value[0];
  }
  if (isObject(value)) {
    return [value];
  }
  return typeof value === 'string' ? 7 : String(value);
}

function wrongValues(value: unknown): readonly (readonly [what: string, value: unknown])[] {
  if (typeof value === 'string') {
    return [['with a misspelt value', `${value}x`]];
  }
  if (Array.isArray(value)) {
    return [['with a blank item', [...value, null]]];
  }
  if (typeof value !== 'number') {
    return [];
  }
  return [
    ['negative', -2],
    ['a fraction', value + 0.5],
    ['too large', 2 ** 31],
  ];
}

function zeroOf(value: unknown): unknown {
  if (Array.isArray(value)) {
    return [];
  }
  if (isObject(value)) {
    return {};
  }
  if (typeof value === 'string') {
    return '';
  }
  return typeof value === 'number' ? 0 : false;
}

function valueAt(document: unknown, path: Path): unknown {
  return path.reduce((value, step) => (value as Fields)[step], document);
}

function pathText(path: Path): string {
  return path
    .map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`))
    .join('')
    .slice(1);
}
