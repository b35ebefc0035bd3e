import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { findSystemProgram } from '@wherry/daemon';
import { architectureOf, type ImageSource, type Layer, type LayerEntry } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { applets, samples } from '@wherry/presets';
import { libraryPathInImage, linkedLibraries } from './linked-libraries.ts';
import { portableNodeIfAny } from './portable-node.ts';

/**
 * The sample images, built from this machine's Node.js and its libraries, busybox if present, and
 * their programs. They share a layer of 130 MB, once per engine. In return each program is one readable page of JavaScript.
 */
export async function sampleSources(context: Context): Promise<readonly ImageSource[]> {
  const files = await filesToPack(context);
  const stamps = await Promise.all(
    files.map(async ({ from }) => `${from} ${(await stat(from)).size} ${(await stat(from)).mtimeMs}`),
  );
  let base: Promise<Layer> | undefined;
  return Promise.all(
    samples.map(async ({ name, version, program, port }): Promise<ImageSource> => {
      const content = await readFile(join(context.root, 'examples', name, program));
      return {
        reference: `wherry/${name}:${version}`,
        contentKey: createHash('sha256').update(content).update(stamps.join('\n')).digest('hex').slice(0, 32),
        architecture: architectureOf(process.arch),
        config: {
          Entrypoint: ['/bin/node', `/app/${program}`],
          Env: ['PATH=/bin', `VERSION=${version}`],
          WorkingDir: '/app',
          User: '65534:65534',
          ExposedPorts: { [`${port}/tcp`]: {} },
        },
        layers: async () => {
          base ??= baseLayer(files);
          return [await base, [{ kind: 'file', path: `app/${program}`, mode: 0o644, content }]];
        },
      };
    }),
  );
}

interface FileToPack {
  readonly from: string;
  /** The file's path in the image. */
  readonly to: string;
}

async function filesToPack(context: Context): Promise<readonly FileToPack[]> {
  if (context.platform !== 'linux') {
    throw new Failure(`this is ${context.platform}, and the image needs a Node for Linux`);
  }
  const busybox = findSystemProgram('busybox', context.environment);
  const node = { from: (await portableNodeIfAny(context)) ?? context.node, to: 'bin/node' };
  const programs = [node, ...(busybox === undefined ? [] : [{ from: busybox, to: 'bin/busybox' }])];
  const libraries = await linkedLibraries(
    context,
    programs.map(({ from }) => from),
  );
  const files = [...programs, ...libraries.map((from) => ({ from, to: libraryPathInImage(from, node) }))];
  // An engine refuses a layer that has a path twice.
  return [...new Map(files.map((file) => [file.to, file])).values()];
}

async function baseLayer(files: readonly FileToPack[]): Promise<Layer> {
  const packed = await Promise.all(
    files.map(
      async ({ from, to }): Promise<LayerEntry> => ({
        kind: 'file',
        path: to,
        mode: 0o755,
        content: await readFile(from),
      }),
    ),
  );
  const hasBusybox = files.some(({ to }) => to === 'bin/busybox');
  const links: readonly LayerEntry[] = hasBusybox
    ? applets.map((name) => ({ kind: 'link', path: `bin/${name}`, target: 'busybox' }))
    : [];
  const passwords = 'root:x:0:0:root:/:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/sh\n';
  return [
    ...packed,
    ...links,
    { kind: 'file', path: 'etc/passwd', mode: 0o644, content: Buffer.from(passwords) },
    { kind: 'folder', path: 'tmp', mode: 0o1777 },
  ];
}
