import type { Context } from '@wherry/clusters/home';
import { ensureImages, type ImageSource } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { describeError } from '@wherry/kubectl/failure';
import { dockerAt } from '../engine/docker.ts';
import { dockerHost } from '../engine/provider.ts';
import { sampleSources } from './sample-sources.ts';

/** Builds the sample images. The cluster works without them, so a failure is only a warning. */
export async function ensureSampleImages(
  context: Context,
  progress: Progress,
  load = (sources: readonly ImageSource[]) => ensureImages(dockerAt(dockerHost(context)), sources),
): Promise<void> {
  try {
    await progress.step(
      'making sample images',
      async () => load(await sampleSources(context)),
      (built) => (built.length === 0 ? undefined : `images ${built.join(', ')} made from files on this machine`),
    );
  } catch (error) {
    context.terminal.err(`  ! no sample images (wherry/echo:1 and others): ${describeError(error)}`);
  }
}
