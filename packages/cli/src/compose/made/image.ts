import type { Context } from '@wherry/clusters/home';
import { sha256 } from '@wherry/formats';
import { type LayerEntry, readProgress } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { releaseDigest } from '../../bundles/release.ts';
import { enginePlatform, hasNativeImage } from '../../container/base-image.ts';
import { ensureClusterImage, releaseEntries, tarStream } from '../../container/image.ts';
import { connectEngine } from '../../engine/docker.ts';
import type { Endpoint } from '../../engine/endpoint.ts';

/**
 * Builds what deploy/Dockerfile builds, but with this release's bundles, so that it needs no sources and no npm registry.
 * @returns the image's reference
 */
export async function ensureImage(context: Context, engine: Endpoint, progress: Progress): Promise<string> {
  const docker = connectEngine(engine);
  const base = await ensureClusterImage(context, engine, progress);
  const digest = await progress.step(
    'bundling the programs',
    () => releaseDigest(context.root),
    () => undefined,
  );
  const reference = `wherry/compose:${sha256(base + digest)
    .toString('hex')
    .slice(0, 16)}`;
  if (await hasNativeImage(docker, reference)) {
    return reference;
  }
  const build = async (): Promise<void> => {
    const content = Buffer.from(`FROM ${base}\nCOPY release /opt/wherry\n`);
    const files: LayerEntry[] = (await releaseEntries(context, docker)).map((entry) => ({
      ...entry,
      path: `release/${entry.path}`,
    }));
    const archive = await tarStream([{ kind: 'file', path: 'Dockerfile', mode: 0o644, content }, ...files]);
    const options = {
      t: reference,
      platform: await enginePlatform(docker),
      forcerm: true,
      abortSignal: context.signal,
    };
    await readProgress(await docker.buildImage(archive, options));
  };
  await progress.step('adding the programs to the image', build, () => `image ${reference} built`);
  return reference;
}
