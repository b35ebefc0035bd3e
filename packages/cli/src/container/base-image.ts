// The base of an image that Wherry builds. It must have the engine's architecture, whatever DOCKER_DEFAULT_PLATFORM
// says, because Wherry adds programs for that architecture, and an emulated engine or containerd does not work.

import type { Context } from '@wherry/clusters/home';
import { findProgram } from '@wherry/daemon';
import { type Architecture, architectureOf, readProgress } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { connectEngine, unlessMissing } from '../engine/docker.ts';
import type { Endpoint } from '../engine/endpoint.ts';
import { runProgram } from '../host/run-program.ts';

export const engineArchitecture = async (docker: Docker): Promise<Architecture> =>
  architectureOf((await docker.version()).Arch);

export const enginePlatform = async (docker: Docker): Promise<string> => `linux/${await engineArchitecture(docker)}`;

/** Whether the engine has that image, and for its own architecture. */
export async function hasNativeImage(docker: Docker, reference: string): Promise<boolean> {
  const image = await unlessMissing(docker.getImage(reference).inspect());
  return image !== undefined && isNative(image, await engineArchitecture(docker));
}

/** An image that was imported from a tarball may name no architecture. */
const isNative = ({ Architecture: found }: Docker.ImageInspectInfo, architecture: Architecture): boolean =>
  !found || found === architecture;

/** @throws Failure if the engine has that image for another architecture */
export async function refuseForeignImage(docker: Docker, reference: string): Promise<void> {
  const image = await unlessMissing(docker.getImage(reference).inspect());
  const architecture = await engineArchitecture(docker);
  if (image === undefined || isNative(image, architecture)) {
    return;
  }
  throw new Failure(
    `${reference} is for ${image.Architecture}, and the engine needs ${architecture}: pull or build it with --platform linux/${architecture}`,
  );
}

/**
 * Pulls an image for the engine's platform.
 * @throws Failure if it has no variant for that
 */
export async function pullBase(context: Context, engine: Endpoint, image: string, progress: Progress): Promise<void> {
  const docker = connectEngine(engine);
  const platform = await enginePlatform(docker);
  // Only the `docker` command has the user's logins and credential helpers.
  if (findProgram('docker', context.environment) !== undefined) {
    const target = engine.context === undefined ? ['--host', engine.host] : ['--context', engine.context];
    const pull = [...target, 'pull', '--quiet', `--platform=${platform}`, '--', image];
    await runProgram('docker', pull, context).catch((error: unknown) => {
      if (!(error instanceof Failure)) {
        throw error;
      }
      progress.note(`${error.message}. Trying without credentials`);
    });
  }
  if (await hasNativeImage(docker, image)) {
    return;
  }
  await readProgress(await docker.pull(image, { platform, abortSignal: context.signal }));
  await refuseForeignImage(docker, image);
}
