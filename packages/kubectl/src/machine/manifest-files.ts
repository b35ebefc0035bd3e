// Upstream: k8s.io/cli-runtime/pkg/resource/visitor.go.

import { existsSync, globSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { Source } from '@wherry/client';
import type { Context } from '../command-line/context.ts';
import type { ManifestSource } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import { describeError } from '../errors/failure.ts';
import { loadManifests, type Manifest } from '../objects/manifests.ts';
import { download } from './download.ts';
import { buildKustomization } from './installed-programs.ts';

const EXTENSIONS = new Set(['.yaml', '.yml', '.json']);

export const readManifests = (
  paths: readonly ManifestSource[],
  recursive = false,
  environment: Context['environment'] = {},
): Promise<readonly Manifest[]> => loadManifests({ readSource }, paths, recursive, environment);

export async function readSource(
  path: ManifestSource,
  recursive: boolean,
  environment: Context['environment'] = {},
): Promise<readonly (readonly [string, Source])[]> {
  if (typeof path !== 'string') {
    return [[path.kustomization, buildKustomization(path.kustomization)]];
  }
  if (path === '-') {
    return [['STDIN', await buffer(process.stdin)]];
  }
  if (/^https?:\/\//.test(path)) {
    return [[path, await download(path, environment)]];
  }
  const matches = existsSync(path) ? [] : globSync(path).sort();
  return (matches.length === 0 ? [path] : matches).flatMap((match) => readFiles(match, recursive));
}

function readFiles(path: string, recursive: boolean): readonly (readonly [string, Source])[] {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) {
    throw new CommandError(`the path "${path}" does not exist`);
  }
  try {
    if (!found.isDirectory()) {
      return [[path, readFileSync(path)]];
    }
    const files = manifestsIn(path, recursive);
    if (files.length === 0) {
      throw new CommandError(`error reading [${path}]: recognized file extensions are [.json .yaml .yml]`);
    }
    return files.map((file) => [file, readFileSync(file)] as const);
  } catch (cause) {
    if (cause instanceof CommandError) {
      throw cause;
    }
    throw new CommandError(`the path "${path}" cannot be read: ${describeError(cause)}`, { cause });
  }
}

/**
 * Lists the files in the order of Go's `filepath.Walk`. Symlinks to files are read; symlinks to directories are not
 * followed.
 */
function manifestsIn(folder: string, recursive: boolean): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => Buffer.compare(Buffer.from(a.name), Buffer.from(b.name)))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) {
        return recursive ? manifestsIn(path, true) : [];
      }
      return EXTENSIONS.has(extname(entry.name)) ? [path] : [];
    });
}
