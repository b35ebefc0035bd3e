// Kustomizations and Go templates, which are handed to the programs that implement them. Neither contacts a cluster.

import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { findProgram } from '@wherry/daemon';
import { CommandError } from '../errors/command-error.ts';

const OUTPUT_BYTES_MAX = 256 * 1024 * 1024;
const NO_KUBECTL = 'Go templates need kubectl, which is not on the PATH: install it, or use -o jsonpath';

/** The manifests of a kustomization's folder or URL. */
export function buildKustomization(target: string): Buffer {
  const argument = target.startsWith('-') ? resolve(target) : target;
  const built = run('kustomize', ['build', argument]) ?? run('kubectl', ['kustomize', argument]);
  if (built === undefined) {
    throw new CommandError('-k needs kustomize or kubectl, and neither is on the PATH: install one');
  }
  return built;
}

export function goTemplate(template: string): (document: object) => string {
  if (findProgram('kubectl') === undefined) {
    throw new CommandError(NO_KUBECTL);
  }
  return (document) => fillGoTemplate(template, document);
}

/** Prints a document with `kubectl patch --local`. That would split a list, so the patch puts the items in place. */
function fillGoTemplate(template: string, document: object): string {
  const { items, ...rest } = document as { readonly items?: unknown };
  const patch = items === undefined ? [] : [{ op: 'move', from: '/listItems', path: '/items' }];
  const args = ['patch', '--local', '--filename=-', '--type=json', `--patch=${JSON.stringify(patch)}`];
  const text = run(
    'kubectl',
    [...args, `--output=go-template=${template}`],
    JSON.stringify({ ...rest, listItems: items }),
  );
  if (text === undefined) {
    throw new CommandError(NO_KUBECTL);
  }
  return text.toString('utf8');
}

/** @returns undefined if the program is not installed */
function run(program: string, args: readonly string[], input = ''): Buffer | undefined {
  const file = findProgram(program);
  if (file === undefined) {
    return undefined;
  }
  const { error, status, stdout, stderr } = spawnSync(file, args, { input, maxBuffer: OUTPUT_BYTES_MAX });
  if (status === 0) {
    return stdout;
  }
  const message = stderr
    ?.toString('utf8')
    .trim()
    .replace(/^error: /i, '');
  throw new CommandError(message || `${program} failed: ${error?.message ?? `exit code ${status}`}`);
}
