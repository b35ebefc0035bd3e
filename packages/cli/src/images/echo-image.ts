import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { architectureOf, type ImageSource, type Layer, type LayerEntry } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import { findProgram } from '../engine/host-facts.ts';
import { linkedLibraries } from './linked-libraries.ts';

/** Two versions to demonstrate a rollout. They differ only in their response. */
const versions = ['1', '2'] as const;

/** The busybox applets to link, if this machine has busybox: enough to debug a pod. */
const applets = [
  'sh',
  'ls',
  'cat',
  'ps',
  'env',
  'ip',
  'wget',
  'nslookup',
  'ping',
  'sleep',
  'hostname',
  'id',
  'kill',
  'mount',
  'vi',
];

/**
 * The sample images, built from this machine's Node.js and its libraries, busybox if present, and
 * examples/echo/server.mjs. They take 130 MB once per engine. In return the server is one readable page of JavaScript
 * with keep-alive and graceful shutdown, which no small ready-made server offers.
 */
export async function echoImages(context: Context): Promise<readonly ImageSource[]> {
  const server = await readFile(join(context.root, 'examples/echo/server.mjs'));
  const files = await filesToPack(context);
  const stamps = await Promise.all(
    files.map(async ({ from }) => `${from} ${(await stat(from)).size} ${(await stat(from)).mtimeMs}`),
  );
  const contentKey = createHash('sha256').update(server).update(stamps.join('\n')).digest('hex').slice(0, 32);
  let base: Promise<Layer> | undefined;
  const application: Layer = [{ kind: 'file', path: 'app/server.mjs', mode: 0o644, content: server }];
  return versions.map((version) => ({
    reference: `wherry/echo:${version}`,
    contentKey,
    architecture: architectureOf(process.arch),
    config: {
      Entrypoint: ['/bin/node', '/app/server.mjs'],
      Env: ['PATH=/bin', `VERSION=${version}`],
      WorkingDir: '/app',
      User: '65534:65534',
      ExposedPorts: { '8080/tcp': {} },
    },
    layers: async () => {
      base ??= baseLayer(files);
      return [await base, application];
    },
  }));
}

interface FileToPack {
  readonly from: string;
  /** Path in the image. */
  readonly to: string;
}

async function filesToPack(context: Context): Promise<readonly FileToPack[]> {
  if (context.platform !== 'linux')
    throw new Failure(`this is ${context.platform}, and the image needs a Node for Linux`);
  const busybox = findProgram('busybox', context.environment['PATH']);
  const libraries = await linkedLibraries(context, [context.node, ...(busybox === undefined ? [] : [busybox])]);
  return [
    { from: context.node, to: 'bin/node' },
    ...(busybox === undefined ? [] : [{ from: busybox, to: 'bin/busybox' }]),
    ...libraries.map((path) => ({ from: path, to: path.slice(1) })),
  ];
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
