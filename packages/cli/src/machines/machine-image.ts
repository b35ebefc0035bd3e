import { createHash } from 'node:crypto';
import { createReadStream, statSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Context, UpstreamProgram } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { type Architecture, type LayerEntry, readProgress } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { releaseFiles } from '../bundles/release.ts';
import { engineArchitecture, hasNativeImage, pullBase, refuseForeignImage } from '../container/base-image.ts';
import { canRunHostPrograms, registryBase } from '../container/image.ts';
import { connectEngine, unlessMissing } from '../engine/docker.ts';
import { containerProxies, type Endpoint } from '../engine/endpoint.ts';
import { runProgram } from '../host/run-program.ts';
import { portableNodeIfAny } from '../images/portable-node.ts';
import { readEntries } from '../images/program-files.ts';
import {
  formatOfficial,
  isOfEtcd,
  neededPrograms,
  nextPrograms,
  optionalPrograms,
} from '../official/outside-programs.ts';
import { buildMachineImage, removeUnlessUsed } from './build-image.ts';
import { findOutsidePrograms } from './installer/find-programs.ts';
import { controlPlaneOf } from './installer/suitable-versions.ts';

export interface ImageOptions {
  readonly official: readonly UpstreamProgram[];
  readonly upgradable?: true | undefined;
  readonly officialDir?: string | undefined;
  readonly yes?: boolean | undefined;
}

/** A change of any other file of the release, such as a page of the manual, needs no new image. */
const usedByMachines = /^(deploy\/(addons|kubeadm)|examples|lib\/programs)\//;

/** The base that deploy/kubeadm/bootstrap.sh makes. */
const BOOTSTRAP_IMAGE = 'wherry/debian:13';
const DEBIAN_MIRROR = 'http://deb.debian.org/debian';

/**
 * Builds the image of deploy/kubeadm/Dockerfile, unless the engine has it for this release and these programs.
 * @returns its reference
 */
export async function ensureMachineImage(
  context: Context,
  engine: Endpoint,
  { official, upgradable, officialDir, yes }: ImageOptions,
  progress: Progress,
): Promise<string> {
  const docker = connectEngine(engine);
  const architecture = await engineArchitecture(docker);
  // Debian 13 has etcd's programs.
  const accepted = neededPrograms(official).filter(isOfEtcd);
  const needed = neededPrograms(official).filter((program) => !isOfEtcd(program));
  const wanted = [...optionalPrograms, ...(upgradable ? nextPrograms : [])];
  const controlPlane = controlPlaneOf(official, upgradable);
  const search = { architecture, controlPlane, needed, wanted, accepted, officialDir, yes };
  const found = await findOutsidePrograms(context, search, progress);
  const programs = new Map([...found].map(([name, file]) => [`programs/${name}`, file]));
  // Without one, the machines get the Node.js of the base image.
  const node = (await canRunHostPrograms(context, docker)) ? await portableNodeIfAny(context) : undefined;
  if (node !== undefined) {
    programs.set('programs/node', node);
  }

  const stamps = [...programs].map(([name, file]) => [name, statSync(file).size, statSync(file).mtimeMs]);
  const hash = createHash('sha256').update(
    JSON.stringify([context.environment['WHERRY_BASE_IMAGE'], official, upgradable, stamps]),
  );
  const released = await releaseFiles(context.root);
  for (const { path, content } of released.filter((file) => usedByMachines.test(file.path))) {
    hash.update(path).update(content);
  }
  const reference = `wherry/machine:${hash.digest('hex').slice(0, 16)}`;
  if (await hasNativeImage(docker, reference)) {
    return reference;
  }

  const base = await ensureBase(context, engine, architecture, progress);
  // The drills' files have their solutions, which a student's search of a machine must not find.
  const release = released
    .filter(({ path }) => !path.startsWith('packages/lab/drills/'))
    .map((file): LayerEntry => ({ kind: 'file', ...file, path: `release/${file.path}` }));
  const files = [...release, ...(await readEntries(programs))];
  const args = {
    ...containerProxies(context, engine.host),
    BASE_IMAGE: base.image,
    OFFICIAL: formatOfficial(official),
    UPGRADABLE: upgradable ? 'true' : '',
  };
  try {
    await progress.step(
      "building the machines' image",
      () => buildMachineImage(context, docker, { reference, files, args }, progress),
      () => `image ${reference} built on ${base.image}`,
    );
  } catch (cause) {
    if (base.isNew) {
      await removeUnlessUsed(docker, base.image);
    }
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
  if (chosen) {
    await refuseForeignImage(docker, chosen);
  }
  for (const image of chosen ? [chosen] : [fromRegistry, BOOTSTRAP_IMAGE]) {
    if (await hasNativeImage(docker, image)) {
      return { image, isNew: false };
    }
  }

  const hasApt = findSystemProgram('apt-get', context.environment) !== undefined;
  const canBootstrap = !chosen && hasApt && (await canRunHostPrograms(context, docker));
  if (!canBootstrap || !mirror) {
    const pull = (): Promise<void> => pullBase(context, engine, fromRegistry, progress);
    try {
      await progress.step(`pulling ${fromRegistry}`, pull, () => `image ${fromRegistry} pulled`);
      return { image: fromRegistry, isNew: true };
    } catch (cause) {
      context.signal.throwIfAborted();
      if (!canBootstrap) {
        throw new Failure(`Cannot pull ${fromRegistry} (WHERRY_BASE_IMAGE can name another Debian)`, { cause });
      }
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
