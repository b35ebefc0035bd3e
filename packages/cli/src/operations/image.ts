import { randomUUID } from 'node:crypto';
import { createReadStream, existsSync, statSync } from 'node:fs';
import { lstat, readdir, readFile, readlink } from 'node:fs/promises';
import { join, relative, resolve } from 'node:path';
import { ensureImages, type ImageSource, type LayerEntry, readProgress } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type Docker from 'dockerode';
import { ClusterContainer } from '../container/cluster-container.ts';
import { dialIn } from '../container/exec.ts';
import { readContainerRecord } from '../container/record.ts';
import type { Context } from '../context/context.ts';
import { findDaemon } from '../daemons/records.ts';
import { connectEngine, dockerThrough, engineVersion, isLocalSocket, unlessMissing } from '../engine/docker.ts';
import { type Endpoint, findEndpoint } from '../engine/endpoint.ts';
import { sampleSources } from '../images/sample-sources.ts';
import { ensureNodeImages, importArchive } from '../nodes/containerd.ts';
import { nodeNames } from '../state/config.ts';
import { clusterLayout } from '../state/layout.ts';
import { isOwnCluster, readConfig } from '../state/stored-config.ts';

/** `wherry image samples`. */
export async function makeSamples(context: Context, cluster: string): Promise<void> {
  const load = await loaderOf(context, cluster);
  const sources = await sampleSources(context);
  const built = new Set(await load(sources));
  for (const { reference } of sources)
    context.terminal.out(`${reference} ${built.has(reference) ? 'made' : 'is there already'}`);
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
  const engine = await clusterEngine(context, cluster);
  const archive = isArchive ? createReadStream(source) : await savedImage(context, cluster, source);
  if (archive === undefined)
    return context.terminal.out(
      `${source} is there already for clusters on this host, whose nodes use the same engine`,
    );
  try {
    let isRenamed = false;
    await readProgress(await engine.loadImage(archive, { quiet: true }), ({ stream }) => {
      if (stream === undefined) return;
      context.terminal.out(stream.trim());
      isRenamed ||= stream.startsWith(`Loaded image: localhost/${source}`);
    });
    // Podman calls an image that it has built localhost/<name>, but a pod may give the name that the user knows.
    if (isRenamed && !isArchive) await engine.getImage(`localhost/${source}`).tag({ repo: source });
  } catch (cause) {
    throw new Failure(`Cannot load ${source}`, { cause });
  }
}

/**
 * Exports an image from the user's engine.
 * @returns undefined if the nodes share that engine
 */
async function savedImage(context: Context, cluster: string, name: string): Promise<NodeJS.ReadableStream | undefined> {
  const record = readContainerRecord(clusterLayout(context.home, cluster));
  const image = await engineImage(record?.engine ?? findEndpoint(context), name);
  return record && image.get();
}

export async function engineImage(endpoint: Endpoint, name: string): Promise<Docker.Image> {
  const image = connectEngine(endpoint).getImage(name);
  const isName = /^[a-z0-9][\w.:/@-]*$/i.test(name) && !name.includes('..');
  const found = isName ? await unlessMissing(image.inspect()) : undefined;
  if (found === undefined)
    throw new Failure(`Cannot load ${name}: it is neither a file nor an image of the Docker engine`);
  return image;
}

export interface ImportOptions {
  readonly entrypoint: readonly string[];
  readonly env: readonly string[];
}

/** Builds an image from a folder's contents. */
export async function importFolder(
  context: Context,
  cluster: string,
  folder: string,
  reference: string,
  options: ImportOptions,
): Promise<void> {
  const load = await loaderOf(context, cluster);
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
    if (found.isDirectory()) entries.push({ kind: 'folder', path, mode }, ...(await entriesBelow(root, from)));
    else if (found.isSymbolicLink()) entries.push({ kind: 'link', path, target: await readlink(from) });
    else if (found.isFile()) entries.push({ kind: 'file', path, mode, content: await readFile(from) });
    else throw new Failure(`Cannot import ${from}: it is neither a file, a folder nor a symbolic link`);
  }
  return entries;
}

/** The running nodes of a cluster on containerd, each of which has its own images; undefined for other clusters. */
function containerdCluster(context: Context, cluster: string) {
  const layout = clusterLayout(context.home, cluster);
  const config = isOwnCluster(layout) ? readConfig(layout) : undefined;
  if (config?.runtime !== 'containerd') return undefined;
  const all = nodeNames(config);
  const nodes = all.filter((node) => findDaemon(layout, `containerd-${node}`)?.state === 'running');
  if (nodes.length === 0)
    throw new Failure(`Cluster "${cluster}" is down: ${hintFor({ name: cluster }, 'up')} resumes it`);
  for (const node of all.filter((name) => !nodes.includes(name)))
    context.terminal.err(`Warning: ${node} gets no image, because its containerd is not running`);
  return { layout, nodes };
}

async function loaderOf(
  context: Context,
  cluster: string,
): Promise<(sources: readonly ImageSource[]) => Promise<readonly string[]>> {
  const own = containerdCluster(context, cluster);
  if (own !== undefined) return (sources) => ensureNodeImages(context, own.layout, own.nodes, sources);
  const engine = await clusterEngine(context, cluster);
  return (sources) => ensureImages(engine, sources);
}

/** The engine that runs the cluster's pods: the one inside its container, or the user's. */
async function clusterEngine(context: Context, cluster: string): Promise<Docker> {
  const layout = clusterLayout(context.home, cluster);
  const record = readContainerRecord(layout);
  if (record !== undefined) {
    const container = new ClusterContainer(context, layout, record);
    if (!(await container.isRunning()))
      throw new Failure(`Cluster "${cluster}" is down: ${hintFor({ name: cluster }, 'up')} resumes it`);
    return dockerThrough(() => dialIn(container.handle, '/var/run/docker.sock'));
  }
  const endpoint = findEndpoint(context);
  if (isLocalSocket(endpoint.host) && (await engineVersion(endpoint.host)) === undefined)
    throw new Failure(`No Docker engine answers at ${endpoint.host}: "wherry engine start" provides one`);
  return connectEngine(endpoint);
}
