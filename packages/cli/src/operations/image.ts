import { randomUUID } from 'node:crypto';
import { createReadStream, existsSync, statSync } from 'node:fs';
import { lstat, readdir, readFile, readlink } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { type Context, clusterLayout } from '@wherry/clusters/home';
import { ensureImages, type ImageSource, type LayerEntry, readProgress } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type Docker from 'dockerode';
import { findDaemon } from '../daemons/records.ts';
import { connectEngine, engineVersion, isLocalSocket, unlessMissing } from '../engine/docker.ts';
import { type Endpoint, findEndpoint } from '../engine/endpoint.ts';
import { sampleSources } from '../images/sample-sources.ts';
import { ensureNodeImages, importArchive } from '../nodes/containerd.ts';
import { nodeNames } from '../state/config.ts';
import { isOwnCluster, readConfig } from '../state/stored-config.ts';

/** Implements `wherry image samples`. */
export async function makeSamples(context: Context, cluster: string): Promise<void> {
  const load = await loaderOf(context, cluster);
  const sources = await sampleSources(context);
  const built = new Set(await load(sources));
  for (const { reference } of sources) {
    context.terminal.out(`${reference} ${built.has(reference) ? 'made' : 'is there already'}`);
  }
}

/** An image is often named like the folder that it was built from. */
export const isArchiveFile = (source: string): boolean => existsSync(source) && !statSync(source).isDirectory();

/**
 * Loads a `docker save` archive, or an image from the user's engine, into the nodes' engine.
 * @param source a file path or, if there is no such file, an image name
 */
export async function loadImage(context: Context, cluster: string, source: string): Promise<void> {
  const isArchive = isArchiveFile(source);
  const own = containerdCluster(context, cluster);
  if (own !== undefined) {
    const archive = isArchive
      ? createReadStream(source)
      : await (await engineImage(findEndpoint(context), source)).get();
    const names = await importArchive(context, own.layout, own.nodes, archive).catch((cause: unknown) => {
      throw new Failure(`Cannot load ${source}`, { cause });
    });
    return context.terminal.out(`Loaded ${names.join(', ') || source} on ${own.nodes.join(', ')}`);
  }
  const engine = await sharedEngine(context);
  if (isArchive) {
    return loadArchive(context, engine, source, createReadStream(source));
  }
  await engineImage(findEndpoint(context), source);
  context.terminal.out(`${source} is there already for clusters on this host, whose nodes use the same engine`);
}

export async function loadArchive(context: Context, engine: Docker, source: string, archive: NodeJS.ReadableStream) {
  try {
    let isRenamed = false;
    await readProgress(await engine.loadImage(archive, { quiet: true }), ({ stream }) => {
      if (stream === undefined) {
        return;
      }
      context.terminal.out(stream.trim());
      isRenamed ||= stream.startsWith(`Loaded image: localhost/${source}`);
    });
    // Podman calls an image that it has built localhost/<name>, but a pod may give the name that the user knows.
    if (isRenamed && !isArchiveFile(source)) {
      await engine.getImage(`localhost/${source}`).tag({ repo: source });
    }
  } catch (cause) {
    throw new Failure(`Cannot load ${source}`, { cause });
  }
}

export async function engineImage(endpoint: Endpoint, name: string): Promise<Docker.Image> {
  const image = connectEngine(endpoint).getImage(name);
  const isName = /^[a-z0-9][\w.:/@-]*$/i.test(name) && !name.includes('..');
  const found = isName ? await unlessMissing(image.inspect()) : undefined;
  if (found === undefined) {
    throw new Failure(`Cannot load ${name}: it is neither a file nor an image of the Docker engine`);
  }
  return image;
}

export interface ImportOptions {
  readonly entrypoint: readonly string[];
  readonly env: readonly string[];
}

/** Resolves to the references of the images that were missing. */
type Loader = (sources: readonly ImageSource[]) => Promise<readonly string[]>;
type FolderImage = Parameters<typeof folderImage>;

/** Builds an image from a folder's contents. */
export async function importFolder(context: Context, cluster: string, ...image: FolderImage): Promise<void> {
  await importWith(context, await loaderOf(context, cluster), ...image);
}

export async function importWith(context: Context, load: Loader, ...[folder, reference, options]: FolderImage) {
  await load([folderImage(folder, reference, options)]);
  context.terminal.out(`${reference} imported from ${resolve(folder)}`);
}

export function folderImage(folder: string, reference: string, options: ImportOptions): ImageSource {
  const root = resolve(folder);
  return {
    reference,
    // A folder has no cheap fingerprint, so always rebuild.
    contentKey: randomUUID(),
    config: {
      Env: ['PATH=/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin', ...options.env],
      Entrypoint: options.entrypoint,
    },
    layers: async () => [await entriesBelow(root, root)],
  };
}

async function entriesBelow(root: string, folder: string): Promise<readonly LayerEntry[]> {
  const entries: LayerEntry[] = [];
  for (const name of (await readdir(folder)).sort()) {
    const from = join(folder, name);
    const path = relative(root, from);
    const found = await lstat(from);
    const mode = found.mode & 0o7777;
    if (found.isDirectory()) {
      entries.push({ kind: 'folder', path, mode }, ...(await entriesBelow(root, from)));
    } else if (found.isSymbolicLink()) {
      entries.push({ kind: 'link', path, target: await readlink(from) });
    } else if (found.isFile()) {
      entries.push({ kind: 'file', path, mode, content: await readFile(from) });
    } else {
      throw new Failure(`Cannot import ${from}: it is neither a file, a folder nor a symbolic link`);
    }
  }
  return entries;
}

/** The running nodes of a cluster on containerd, each of which has its own images; undefined for other clusters. */
function containerdCluster(context: Context, cluster: string) {
  const layout = clusterLayout(context.home, cluster);
  const config = isOwnCluster(layout) ? readConfig(layout) : undefined;
  if (config?.runtime !== 'containerd') {
    return undefined;
  }
  const all = nodeNames(config);
  const nodes = all.filter((node) => findDaemon(layout, `containerd-${node}`)?.state === 'running');
  if (nodes.length === 0) {
    throw new Failure(`Cluster "${cluster}" is down: ${hintFor({ name: cluster }, 'up')} resumes it`);
  }
  for (const node of all.filter((name) => !nodes.includes(name))) {
    context.terminal.err(`Warning: ${node} gets no image, because its containerd is not running`);
  }
  return { layout, nodes };
}

async function loaderOf(context: Context, cluster: string): Promise<Loader> {
  const own = containerdCluster(context, cluster);
  if (own !== undefined) {
    return (sources) => ensureNodeImages(context, own.layout, own.nodes, sources);
  }
  const engine = await sharedEngine(context);
  return (sources) => ensureImages(engine, sources);
}

async function sharedEngine(context: Context): Promise<Docker> {
  const endpoint = findEndpoint(context);
  if (isLocalSocket(endpoint.host) && (await engineVersion(endpoint.host)) === undefined) {
    throw new Failure(`No Docker engine answers at ${endpoint.host}: "wherry engine start" provides one`);
  }
  return connectEngine(endpoint);
}
