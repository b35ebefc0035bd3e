// A command of the terminal as the steps of an experiment, which has no files, no pipes and no editor.
import type { ApiObject, Service } from '@wherry/api';
import { readDocuments } from '@wherry/client';
import { omit, withoutUndefined } from '@wherry/formats';
import { protectInObject } from '@wherry/lab';
import type { ChangingCommand } from '@wherry/simulation/lab';

/** Objects to apply, or the arguments of a command. */
export type SavedCommand = { readonly apply: readonly ApiObject[] } | { readonly args: readonly string[] };

const LEFT_OUT = ['fault', 'lab', 'exec', 'attach'];
const TERMINAL_FLAGS = /^(-it|-ti|-i|-t|--stdin|--tty|--attach)(=true)?$/;
/** With other flags, `apply`, `create` and `replace` do more or less than an `apply` step. */
const APPLY_FLAGS =
  /^(-[fnoR]|--(filename|namespace|output|recursive|server-side|force-conflicts|field-manager|save-config|validate|wait)(=|$))/;
const DELETE_FLAGS = ['--force', '--now', '--grace-period', '--cascade', '--wait'];
/** What the API server has set in an object that was read with `get -o yaml`. */
const SERVER_FIELDS = ['uid', 'resourceVersion', 'creationTimestamp', 'generation', 'managedFields'] as const;

/**
 * @returns nothing for a command that has changed nothing, or that is told of as a fault
 * @throws Error with the reason why it cannot be saved
 */
export function savedCommands(command: ChangingCommand): readonly SavedCommand[] {
  const { args, manifests, writes, end } = command;
  const [name = ''] = args;
  const hasSucceeded = end?.outcome === 'succeeded';
  const isThrowaway = name === 'run' && args.includes('--rm');
  if (LEFT_OUT.includes(name) || isThrowaway) {
    return [];
  }
  if (writes.length === 0 && (!hasSucceeded || name === 'edit')) {
    return [];
  }
  if (name === 'edit') {
    throw new Error('an experiment has no editor. Use patch or apply');
  }
  if (name === 'delete' && (manifests.length > 0 || !hasSucceeded)) {
    return deletions(command);
  }
  if (manifests.length > 0) {
    return [{ apply: appliedObjects(command) }];
  }
  if (name === 'run') {
    const flagCount = args.includes('--') ? args.indexOf('--') : args.length;
    return [{ args: args.filter((word, index) => index > flagCount || !TERMINAL_FLAGS.test(word)) }];
  }
  if (!hasSucceeded) {
    throw new Error('it has done only a part of its work, which another run would not repeat');
  }
  return [{ args: withFilesInlined(command) }];
}

/** Returns one command for each object that the given command has deleted. */
function deletions({ args, writes, end }: ChangingCommand): readonly SavedCommand[] {
  const flags = args.flatMap((word, index) => {
    if (!DELETE_FLAGS.includes(word.split('=')[0] ?? '')) {
      return [];
    }
    const value = args[index + 1] ?? '';
    return /^(-?\d+|true|false|background|foreground|orphan)$/.test(value) ? `${word}=${value}` : word;
  });
  const waits = end?.outcome === 'succeeded';
  return writes.map(({ path }) => {
    const [, group, namespace, plural = '', name = ''] =
      /^\/(?:api|apis\/([^/]+))\/[^/]+(?:\/namespaces\/([^/]+))?\/([^/]+)\/([^/]+)$/.exec(path) ?? [];
    const resource = group === undefined ? plural : `${plural}.${group}`;
    const place = namespace === undefined ? [] : ['-n', namespace];
    // An object may go with one that is deleted before it.
    const rest = ['--ignore-not-found', ...flags, ...(waits ? [] : ['--wait=false'])];
    return { args: ['delete', resource, decodeURIComponent(name), ...place, ...rest] };
  });
}

function appliedObjects({ args, manifests, writes, end }: ChangingCommand): readonly ApiObject[] {
  const [name = '', next = ''] = args;
  if (!['apply', 'create', 'replace'].includes(name) || !next.startsWith('-')) {
    throw new Error('an experiment has no files. Name the object by its kind and name');
  }
  const flag = args.find((word) => /^-./.test(word) && !APPLY_FLAGS.test(word));
  if (flag !== undefined) {
    throw new Error(`an experiment applies objects without "${flag}"`);
  }

  const namespace = /(?:^| )(?:-n[= ]?|--namespace[= ])(\S+)/.exec(args.join(' '))?.[1];
  const objects = manifests.flatMap((text) => readDocuments(text) as ApiObject[]).flatMap(itemsOf);
  const wasWritten = ({ kind, metadata }: ApiObject) =>
    writes.some(({ object }) => object === `${kind}/${metadata?.name}`);
  return objects
    .filter((object) => end?.outcome === 'succeeded' || wasWritten(object))
    .map(asManifest)
    .map((object) => ({ ...object, metadata: { ...withoutUndefined({ namespace }), ...object.metadata } }))
    .map(withTextsProtected);
}

function itemsOf(object: ApiObject): readonly ApiObject[] {
  const { items } = object as { readonly items?: readonly ApiObject[] };
  return object.kind?.endsWith('List') && items !== undefined ? items : [object];
}

/** Returns the object without the fields that belong to this run alone. */
function asManifest(object: ApiObject): ApiObject {
  const { kind, metadata = {} } = object;
  const { name, uid, ownerReferences = [] } = metadata;
  if (name === undefined) {
    throw new Error(`an experiment needs a name for the ${kind}`);
  }
  const manifest = { ...omit(object as Service, 'status'), metadata: omit(metadata, ...SERVER_FIELDS) };
  if (uid === undefined) {
    return manifest;
  }

  if (kind === 'Pod' || ownerReferences.length > 0 || JSON.stringify(manifest).includes(uid)) {
    throw new Error(`the ${kind} "${name}" was read from this cluster, and has values that no other would accept`);
  }
  if (kind !== 'Service' || manifest.spec?.clusterIP === 'None') {
    return manifest;
  }
  const ports = manifest.spec?.ports?.map((port) => omit(port, 'nodePort'));
  const spec = { ...omit(manifest.spec ?? {}, 'clusterIP', 'clusterIPs'), ...withoutUndefined({ ports }) };
  return { ...manifest, spec } as Service;
}

/** An `apply` step would replace `$n` and `{{name}}`. */
function withTextsProtected(object: ApiObject): ApiObject {
  return JSON.parse(JSON.stringify(object, (_, value) => (typeof value === 'string' ? protectInObject(value) : value)));
}

/** Writes the texts of `--from-file` and `--patch-file` into the command. */
function withFilesInlined({ args, files }: ChangingCommand): readonly string[] {
  const left = new Set(files.keys());
  const inlined: string[] = [];
  for (let index = 0; index < args.length; index++) {
    const word = args[index] ?? '';
    const [, flag, attached] = /^(--from-file|--patch-file)(?:=(.*))?$/s.exec(word) ?? [];
    if (flag === undefined) {
      inlined.push(word);
      continue;
    }
    const value = attached ?? args[++index] ?? '';
    for (const source of value.split(',')) {
      const path = source.slice(source.indexOf('=') + 1);
      const key = source.includes('=') ? source.slice(0, source.indexOf('=')) : path.split('/').at(-1);
      const text = files.get(path);
      if (text === undefined) {
        throw new Error(`an experiment lacks the folder ${path}`);
      }
      left.delete(path);
      inlined.push(flag === '--patch-file' ? `--patch=${text}` : `--from-literal=${key}=${text}`);
    }
  }
  const [missing] = left;
  if (missing === '-') {
    throw new Error('an experiment has no pipes');
  }
  if (missing !== undefined) {
    throw new Error(`an experiment lacks the file ${missing}`);
  }
  return inlined;
}
