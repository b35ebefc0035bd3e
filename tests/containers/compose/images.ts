import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ensureImages } from '@wherry/images';
import Docker from 'dockerode';
import { hostImage } from '../../../packages/cli/src/container/host-image.ts';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';

export interface BaseImages {
  /** The base of the runtime image. */
  readonly base: string;
  /** The base of the build stage. */
  readonly build: string;
}

const BUILD = 'wherry-test/compiler';
/** Large modules that compiling does not use. The base has a Node.js already. */
const unused = /^node_modules\/(node-(bin-|linux-)|@(biomejs|typescript|rolldown)\/)/;

/**
 * Builds base images without a registry: one from this machine's programs, and one that adds this repository's modules.
 * @param scratch a folder for the build's Dockerfile
 */
export async function ensureBaseImages(scratch: string): Promise<BaseImages> {
  const host = hostImage({ environment: process.env, signal: AbortSignal.timeout(600_000) });
  if (host.lacking.length > 0) {
    throw new Error(`Cannot make a base image without ${host.lacking.join(', ')}`);
  }
  const source = await host.source(process.execPath);
  await ensureImages(new Docker(), [source]);
  const base = source.reference;
  const lock = readFileSync(join(repository, 'package-lock.json'), 'utf8');
  const inputs = base + lock + unused;
  const build = `${BUILD}:${createHash('sha256').update(inputs).digest('hex').slice(0, 16)}`;
  if ((await run('docker', ['image', 'inspect', build])).code !== 0) {
    await addModules({ base, build }, lock, scratch);
  }
  await removeOlder(build);
  return { base, build };
}

/** Adds the local node_modules, in place of `npm ci`. */
async function addModules({ base, build }: BaseImages, lock: string, scratch: string): Promise<void> {
  const modules = Object.keys(JSON.parse(lock).packages)
    .filter((path) => /^node_modules\/(@[^/]+\/)?[^/]+$/.test(path) && !unused.test(path))
    .filter((path) => existsSync(join(repository, path)));
  writeFileSync(join(scratch, 'Dockerfile'), `FROM ${base}\nCOPY node_modules /wherry/node_modules\n`);
  const context = ['-C', scratch, 'Dockerfile', '-C', repository, ...modules];
  const line = 'set -o pipefail; tar -c "$@" | docker build -q -t "$0" -';
  await succeed('bash', ['-c', line, build, ...context], { timeoutMs: 600_000 });
}

async function removeOlder(current: string): Promise<void> {
  const listed = await succeed('docker', ['images', '--format', '{{.Repository}}:{{.Tag}}', BUILD]);
  const others = listed.split('\n').filter((reference) => reference.startsWith(`${BUILD}:`) && reference !== current);
  if (others.length > 0) {
    await run('docker', ['rmi', ...others]);
  }
}
