import { createHash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import type { Context } from '@wherry/clusters/home';
import { architectureOf, ensureImages, type LayerEntry, readProgress, tarPieces } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { releaseFiles } from '../bundles/release.ts';
import { connectEngine } from '../engine/docker.ts';
import { containerProxies, type Endpoint } from '../engine/endpoint.ts';
import { pinnedNodeVersion } from '../host/pinned-node.ts';
import { portableNodeIfAny } from '../images/portable-node.ts';
import { engineArchitecture, enginePlatform, hasNativeImage, pullBase, refuseForeignImage } from './base-image.ts';
import { type HostImage, hostImage } from './host-image.ts';

/** Debian with a Node.js for the engine's architecture. An engine would never pull a floating tag again. */
export const registryBase = (root: string): string => `node:${pinnedNodeVersion(root)}-trixie-slim`;

/**
 * Builds the image of a cluster's container: stage `base` of deploy/Dockerfile, which has an engine and the programs
 * that nodes need. The base is $WHERRY_BASE_IMAGE if set; else this machine's programs if it has them all; else an
 * image from the registry; and if that fails, whichever programs this machine has.
 * @returns the image's reference
 */
export async function ensureClusterImage(context: Context, engine: Endpoint, progress: Progress): Promise<string> {
  const docker = connectEngine(engine);
  const build = (base: string): Promise<string> => buildOn(context, engine, base, progress);
  const buildOnHost = async (host: HostImage): Promise<string> => {
    const source = await host.source((await portableNodeIfAny(context)) ?? context.node);
    await progress.step(
      "making an image of this machine's programs",
      () => ensureImages(docker, [source]),
      (built) => (built.length === 0 ? undefined : `image ${source.reference} made from programs on this machine`),
    );
    return build(source.reference);
  };
  const chosen = context.environment['WHERRY_BASE_IMAGE'];
  if (chosen) {
    await refuseForeignImage(docker, chosen);
    return build(chosen);
  }
  const host = (await canRunHostPrograms(context, docker)) ? hostImage(context) : undefined;
  if (host?.isComplete) {
    return buildOnHost(host);
  }
  try {
    return await build(registryBase(context.root));
  } catch (error) {
    context.signal.throwIfAborted();
    if (host?.lacking.length === 0) {
      progress.note(`${describeError(error)}. Using this machine's programs instead`);
      return buildOnHost(host);
    }
    const own = host === undefined ? 'cannot run on the engine' : `lack ${host.lacking.join(', ')}`;
    throw new Failure(
      `${describeError(error)}. This machine's own programs ${own}. Without a registry, load a base image and name it in WHERRY_BASE_IMAGE`,
    );
  }
}

/** Copies this release into a container before its first start. Images contain no release, so they survive upgrades. */
export async function copyRelease(context: Context, docker: Docker, container: Docker.Container): Promise<void> {
  await container.putArchive(await tarStream(await releaseEntries(context, docker)), { path: '/opt/wherry' });
}

/** What /opt/wherry holds besides the scripts of the image. */
export async function releaseEntries(context: Context, docker: Docker): Promise<readonly LayerEntry[]> {
  const entries: LayerEntry[] = (await releaseFiles(context.root)).map((file) => ({ kind: 'file', ...file }));
  entries.push({ kind: 'link', path: 'bin/wherry', target: '../wherry' });
  // A user-supplied base image may have no Node.js.
  if (context.environment['WHERRY_BASE_IMAGE'] && (await canRunHostPrograms(context, docker))) {
    const node = await portableNodeIfAny(context);
    if (node !== undefined) {
      entries.push({ kind: 'file', path: 'bin/node', mode: 0o755, content: await readFile(node) });
    }
  }
  return entries;
}

export async function canRunHostPrograms({ platform }: Context, docker: Docker): Promise<boolean> {
  return platform === 'linux' && (await engineArchitecture(docker)) === architectureOf(process.arch);
}

export const tarStream = async (entries: readonly LayerEntry[]): Promise<Readable> =>
  Readable.from(await tarPieces(entries), { objectMode: false });

async function buildOn(context: Context, engine: Endpoint, base: string, progress: Progress): Promise<string> {
  const docker = connectEngine(engine);
  const hash = createHash('sha256').update(base);
  const files: LayerEntry[] = [];
  for (const path of ['deploy/Dockerfile', 'deploy/entrypoint.sh', 'deploy/keep.sh', 'deploy/worker.sh']) {
    const content = await readFile(join(context.root, path));
    hash.update(content);
    files.push({ kind: 'file', path, mode: 0o755, content });
  }
  const reference = `wherry/cluster:${hash.digest('hex').slice(0, 16)}`;
  if (await hasNativeImage(docker, reference)) {
    return reference;
  }
  const platform = await enginePlatform(docker);
  const options = { t: reference, platform, dockerfile: 'deploy/Dockerfile', target: 'base', forcerm: true };
  const build = async (): Promise<void> => {
    if (!(await hasNativeImage(docker, base))) {
      await pullBase(context, engine, base, progress);
    }
    const buildargs = { ...containerProxies(context, engine.host), BASE_IMAGE: base };
    const output = await docker.buildImage(await tarStream(files), {
      ...options,
      buildargs,
      abortSignal: context.signal,
    });
    await readProgress(output, ({ stream, status }) => {
      const line = (stream ?? status ?? '').replace(/\p{Cc}+/gu, ' ').trim();
      if (line !== '') {
        progress.detail(line.slice(0, 70));
      }
    });
  };
  try {
    await progress.step(`building an image on ${base}`, build, () => `image ${reference} built on ${base}`);
  } catch (cause) {
    throw new Failure(`Cannot build the cluster's image on ${base}`, { cause });
  }
  return reference;
}
