import { stripVTControlCharacters } from 'node:util';
import type { Context } from '@wherry/clusters/home';
import { createRequest, type LayerEntry, readProgress } from '@wherry/images';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { enginePlatform } from '../container/base-image.ts';
import { tarStream } from '../container/image.ts';
import { hasStatus, unlessMissing } from '../engine/docker.ts';
import { SCRIPTS } from './installer/paths.ts';

export interface Build {
  readonly reference: string;
  /** The context of deploy/kubeadm/Dockerfile. */
  readonly files: readonly LayerEntry[];
  readonly args: Readonly<Record<string, string>>;
}

const SHOWN_LINES_MAX = 8;
const CONFLICT = 409;

/** Builds the Dockerfile, and unpacks the pods' images in the result. A failure removes the layers that it has made. */
export async function buildMachineImage(
  context: Context,
  docker: Docker,
  { reference, files, args }: Build,
  progress: Progress,
): Promise<void> {
  const before = await docker.listImages({ all: true });
  const log = new BuildLog(progress);
  try {
    const options = {
      dockerfile: 'release/deploy/kubeadm/Dockerfile',
      buildargs: args,
      platform: await enginePlatform(docker),
      forcerm: true,
      abortSignal: context.signal,
    };
    await readProgress(await docker.buildImage(await tarStream(files), options), ({ stream = '' }) => log.add(stream));
    progress.note("unpacking the pods' images");
    await unpackImages(context, docker, log.layers.at(-1) ?? '', reference);
  } catch (error) {
    // After an interruption, the engine is still removing the step's container, which holds the last layer.
    if (log.container !== undefined) {
      await unlessMissing(docker.getContainer(log.container).wait({ condition: 'removed' }));
    }
    const made = log.layers.filter((layer) => !before.some(({ Id }) => Id.startsWith(`sha256:${layer}`)));
    for (const layer of made.toReversed()) {
      await removeUnlessUsed(docker, layer);
    }
    for (const line of log.lastLines) {
      context.terminal.err(`    ${line}`);
    }
    throw error;
  }
}

/** Shows the builder's output as progress, and collects what it has made. */
class BuildLog {
  /** The ID of the image after each step. */
  readonly layers: string[] = [];
  /** The container of the latest build step. */
  container: string | undefined;
  lastLines: readonly string[] = [];
  readonly #progress: Progress;

  constructor(progress: Progress) {
    this.#progress = progress;
  }

  add(text: string): void {
    const lines = stripVTControlCharacters(text)
      .split(/[\r\n]+/)
      .map((line) => line.trim());
    for (const line of lines.filter((each) => each !== '')) {
      const layer = /^-+> ([0-9a-f]{12})$/.exec(line)?.[1];
      if (layer !== undefined) {
        this.layers.push(layer);
      }
      const container = /^-+> Running in ([0-9a-f]{12})$/.exec(line)?.[1];
      if (container !== undefined) {
        this.container = container;
        this.#announce(this.lastLines.at(-1) ?? '');
      }
      this.#progress.detail(line.slice(0, 70));
      this.lastLines = [...this.lastLines, line].slice(-SHOWN_LINES_MAX);
    }
  }

  /** Names the slow steps, unless they come from the cache. */
  #announce(step: string): void {
    if (step.includes('packages.sh')) {
      this.#progress.note('installing systemd, containerd and tools; this takes a few minutes, once');
    }
    if (step.includes('node install')) {
      this.#progress.note('installing the kubelet, kubeadm and the control plane');
    }
  }
}

/** containerd mounts layers to unpack them, which a step of a Dockerfile may not. */
async function unpackImages({ signal }: Context, docker: Docker, image: string, reference: string): Promise<void> {
  const container = await docker.createContainer(
    createRequest({
      Image: image,
      Entrypoint: [`${SCRIPTS}/container/unpack-images.sh`],
      Tty: true,
      HostConfig: {
        Privileged: true,
        UsernsMode: 'host',
        NetworkMode: 'none',
        Tmpfs: { '/run': 'exec' },
        Mounts: [{ Type: 'volume', Source: '', Target: '/mnt' }],
      },
    }),
  );
  try {
    await container.start();
    const { StatusCode: code } = await container.wait({ abortSignal: signal });
    if (code !== 0) {
      const output = await container.logs({ stdout: true, tail: SHOWN_LINES_MAX });
      throw new Failure(`containerd cannot unpack the pods' images: ${String(output).replaceAll('\r', '').trim()}`);
    }
    await container.commit({ repo: reference, changes: `ENTRYPOINT ["${SCRIPTS}/container/boot.sh"]` });
  } finally {
    await container.remove({ force: true, v: true });
  }
}

/** Another build may have taken the image from the cache. */
export async function removeUnlessUsed(docker: Docker, image: string): Promise<void> {
  await unlessMissing(docker.getImage(image).remove({ noprune: true })).catch((error: unknown) => {
    if (!hasStatus(error, CONFLICT)) {
      throw error;
    }
  });
}
