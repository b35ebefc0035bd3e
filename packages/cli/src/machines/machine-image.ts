import { createHash } from 'node:crypto';
import { createReadStream, statSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { findSystemProgram } from '@wherry/daemon';
import { type Architecture, architectureOf, type LayerEntry, readProgress } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { releaseDigest, releaseFiles } from '../bundles/release.ts';
import { canRunHostPrograms, pullAsUser, registryBase, tarStream } from '../container/image.ts';
import type { Context } from '../context/context.ts';
import type { UpstreamProgram } from '../daemons/stand-ins.ts';
import { connectEngine, hasStatus, unlessMissing } from '../engine/docker.ts';
import { containerProxies, type Endpoint } from '../engine/endpoint.ts';
import { nodeForImages } from '../host/pinned-node.ts';
import { runProgram } from '../host/run-program.ts';
import { readEntries } from '../images/program-files.ts';
import { findOutsidePrograms } from './installer/find-programs.ts';
import { formatOfficial, isOfEtcd, neededPrograms } from './installer/outside-programs.ts';

export interface ImageOptions {
  readonly official: readonly UpstreamProgram[];
  readonly officialDir?: string | undefined;
  readonly yes?: boolean | undefined;
}

/** The base that deploy/kubeadm/bootstrap.sh makes. */
const BOOTSTRAP_IMAGE = 'wherry/debian:13';
const DEBIAN_MIRROR = 'http://deb.debian.org/debian';
const SHOWN_LINES_MAX = 8;
const CONFLICT = 409;

/**
 * Builds the image of deploy/kubeadm/Dockerfile, unless the engine has it for this release and these programs.
 * @returns its reference
 */
export async function ensureMachineImage(
  context: Context,
  engine: Endpoint,
  { official, officialDir, yes }: ImageOptions,
  progress: Progress,
): Promise<string> {
  const docker = connectEngine(engine);
  const architecture = architectureOf((await docker.version()).Arch);
  // Debian 13 has etcd's programs.
  const accepted = neededPrograms(official).filter(isOfEtcd);
  const needed = neededPrograms(official).filter((program) => !isOfEtcd(program));
  const search = { architecture, needed, wanted: ['crictl'] as const, accepted, officialDir, yes };
  const found = await findOutsidePrograms(context, search, progress);
  const programs = new Map([...found].map(([name, file]) => [`programs/${name}`, file]));
  if (await canRunHostPrograms(context, docker)) programs.set('programs/node', nodeForImages(context));

  const stamps = [...programs].map(([name, file]) => [name, statSync(file).size, statSync(file).mtimeMs]);
  const contents = [await releaseDigest(context.root), context.environment['WHERRY_BASE_IMAGE'], official, stamps];
  const reference = `wherry/machine:${createHash('sha256').update(JSON.stringify(contents)).digest('hex').slice(0, 16)}`;
  if (await hasImage(docker, reference)) return reference;

  const base = await ensureBase(context, engine, architecture, progress);
  const release = (await releaseFiles(context.root)).map(
    (file): LayerEntry => ({ kind: 'file', ...file, path: `release/${file.path}` }),
  );
  const files = [...release, ...(await readEntries(programs))];
  const args = {
    ...containerProxies(context, engine.host),
    BASE_IMAGE: base.image,
    OFFICIAL: formatOfficial(official),
  };
  try {
    await progress.step(
      "building the machines' image",
      () => build(context, docker, files, { t: reference, buildargs: args }, progress),
      () => `image ${reference} built on ${base.image}`,
    );
  } catch (cause) {
    if (base.isNew) await removeUnlessUsed(docker, base.image);
    throw new Failure(`Cannot build the machines' image on ${base.image}`, { cause });
  }
  return reference;
}

export async function hasImage(docker: Docker, reference: string): Promise<boolean> {
  return (await unlessMissing(docker.getImage(reference).inspect())) !== undefined;
}

/** $WHERRY_BASE_IMAGE; or Debian from a registry; or, without one or with $WHERRY_DEBIAN_MIRROR, from its packages. */
async function ensureBase(
  context: Context,
  engine: Endpoint,
  architecture: Architecture,
  progress: Progress,
): Promise<{ readonly image: string; readonly isNew: boolean }> {
  const docker = connectEngine(engine);
  const { WHERRY_BASE_IMAGE: chosen, WHERRY_DEBIAN_MIRROR: mirror } = context.environment;
  const fromRegistry = chosen || registryBase(context.root);
  for (const image of chosen ? [chosen] : [fromRegistry, BOOTSTRAP_IMAGE]) {
    if (await hasImage(docker, image)) return { image, isNew: false };
  }

  const hasApt = findSystemProgram('apt-get', context.environment) !== undefined;
  const canBootstrap = !chosen && hasApt && (await canRunHostPrograms(context, docker));
  if (!canBootstrap || !mirror) {
    const pull = async (): Promise<void> => {
      await pullAsUser(context, engine, fromRegistry, progress);
      if (await hasImage(docker, fromRegistry)) return;
      await readProgress(await docker.pull(fromRegistry, { abortSignal: context.signal }));
    };
    try {
      await progress.step(`pulling ${fromRegistry}`, pull, () => `image ${fromRegistry} pulled`);
      return { image: fromRegistry, isNew: true };
    } catch (cause) {
      context.signal.throwIfAborted();
      if (!canBootstrap)
        throw new Failure(`Cannot pull ${fromRegistry} (WHERRY_BASE_IMAGE can name another Debian)`, { cause });
      progress.note(`cannot pull ${fromRegistry}, so Debian's packages are used instead: ${describeError(cause)}`);
    }
  }
  await progress.step(
    "downloading Debian's essential packages",
    () => bootstrap(context, docker, mirror || DEBIAN_MIRROR, architecture),
    () => `image ${BOOTSTRAP_IMAGE} made from Debian's packages`,
  );
  return { image: BOOTSTRAP_IMAGE, isNew: true };
}

async function bootstrap(context: Context, docker: Docker, mirror: string, architecture: Architecture): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'wherry-bootstrap-'));
  try {
    await runProgram('sh', [join(context.root, 'deploy/kubeadm/bootstrap.sh'), folder, mirror, architecture], context);
    await readProgress(await docker.importImage(createReadStream(join(folder, 'root.tar')), { repo: BOOTSTRAP_IMAGE }));
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** What the two slow steps of the Dockerfile do. */
const stepTitles: readonly (readonly [RegExp, string])[] = [
  [
    /^step .* RUN .*packages\.sh/i,
    'installing systemd, containerd and tools into the image; a first build takes minutes',
  ],
  [/^step .* RUN .* node install/i, 'installing the kubelet, kubeadm and the images of the control plane'],
];

/** A failed build removes the layers that it has made. */
async function build(
  context: Context,
  docker: Docker,
  files: readonly LayerEntry[],
  options: Docker.ImageBuildOptions,
  progress: Progress,
): Promise<void> {
  const known = new Set((await docker.listImages({ all: true })).map(({ Id }) => Id.slice('sha256:'.length, 19)));
  const made: string[] = [];
  let container: string | undefined;
  let lastLines: readonly string[] = [];
  const onLine = (line: string): void => {
    const layer = /^-+> ([0-9a-f]{12})$/.exec(line)?.[1];
    if (layer !== undefined && !known.has(layer)) made.push(layer);
    container = /^-+> Running in ([0-9a-f]{12})$/.exec(line)?.[1] ?? container;
    const title = stepTitles.find(([pattern]) => pattern.test(line))?.[1];
    if (title !== undefined) progress.note(title);
    progress.detail(line.slice(0, 70));
    lastLines = [...lastLines, line].slice(-SHOWN_LINES_MAX);
  };
  try {
    const fixed = { dockerfile: 'release/deploy/kubeadm/Dockerfile', forcerm: true, abortSignal: context.signal };
    await readProgress(await docker.buildImage(tarStream(files), { ...options, ...fixed }), ({ stream = '' }) => {
      for (const line of stripVTControlCharacters(stream).split(/[\r\n]+/)) {
        if (line.trim() !== '') onLine(line.trim());
      }
    });
  } catch (error) {
    // After an interruption, the engine is still removing the step's container, which holds the last layer.
    if (container !== undefined) await unlessMissing(docker.getContainer(container).wait({ condition: 'removed' }));
    for (const layer of made.toReversed()) await removeUnlessUsed(docker, layer);
    for (const line of lastLines) context.terminal.err(`    ${line}`);
    throw error;
  }
}

/** Another build may have taken the image from the cache. */
async function removeUnlessUsed(docker: Docker, image: string): Promise<void> {
  await unlessMissing(docker.getImage(image).remove({ noprune: true })).catch((error: unknown) => {
    if (!hasStatus(error, CONFLICT)) throw error;
  });
}
