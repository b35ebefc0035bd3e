// Upstream: k8s.io/kubectl/pkg/cmd/cp/cp.go.
import { stat } from 'node:fs/promises';
import { basename, posix } from 'node:path';
import { PassThrough } from 'node:stream';
import { type Pod, resources } from '@wherry/api';
import { objectPath } from '@wherry/client';
import { type Context, outcomeOf } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { chooseContainer } from '../../pods/choose-container.ts';
import { requireNotTerminal } from '../../pods/choose-pods.ts';
import { runWithStreams } from '../../pods/remote-command.ts';
import { type Session, withSession } from '../../session/session.ts';
import { packFiles, readArchive, unpackEntry } from './archive.ts';
import type { CopyFlags } from './command.ts';

/** A local path if `pod` is undefined, otherwise a path in a pod's container. */
interface FileSpec {
  readonly namespace: string | undefined;
  readonly pod: string | undefined;
  readonly path: string;
}

export function copy(context: Context, src: string, dest: string, flags: CopyFlags): Promise<void> {
  const source = parseFileSpec(src);
  const target = parseFileSpec(dest);
  if (source.pod !== undefined && target.pod !== undefined) {
    throw new CommandError('one of src or dest must be a local file specification');
  }
  if (source.path === '' || target.path === '') {
    throw new CommandError('filepath can not be empty');
  }
  return withSession(context, flags, async (session) => {
    if (target.pod !== undefined) {
      return copyToPod(session, source.path, target, flags);
    }
    if (source.pod !== undefined) {
      return copyFromPod(session, source, target.path, flags);
    }
    throw new CommandError('one of src or dest must be a remote file specification');
  });
}

/** Parses `[namespace/]pod:path`. An argument without a colon, or starting with `.` or `/`, is a local path. */
function parseFileSpec(text: string): FileSpec {
  const colon = text.indexOf(':');
  if (colon === -1 || /^[./]/.test(text)) {
    return { namespace: undefined, pod: undefined, path: text };
  }
  const [first = '', second, ...more] = text.slice(0, colon).split('/');
  if (first === '' || more.length > 0) {
    throw new CommandError(`source and destination are required: "${text}" is not of the form [namespace/]pod:path`);
  }
  return { namespace: second === undefined ? undefined : first, pod: second ?? first, path: text.slice(colon + 1) };
}

async function getPod(session: Session, { namespace = session.namespace, pod = '' }: FileSpec): Promise<Pod> {
  return requireNotTerminal(await session.client.get(resources.pods, pod, { namespace }), 'exec into');
}

function execPath(context: Context, pod: Pod, flags: CopyFlags, command: readonly string[], stdin: boolean): string {
  const container = chooseContainer(pod, flags.container, (text) => context.terminal.err(text));
  const query = new URLSearchParams({ container, stdout: 'true', stderr: 'true' });
  if (stdin) {
    query.set('stdin', 'true');
  }
  for (const arg of command) {
    query.append('command', arg);
  }
  return `${objectPath(resources.pods, pod.metadata?.name ?? '', pod.metadata?.namespace, 'exec')}?${query}`;
}

async function copyToPod(session: Session, src: string, spec: FileSpec, flags: CopyFlags): Promise<void> {
  await stat(src).catch((cause: unknown) => {
    throw new CommandError(`${src} doesn't exist in local filesystem`, { cause });
  });
  const pod = await getPod(session, spec);
  let path = posix.normalize(spec.path).replace(/(?<=.)\/$/, '');
  // If the destination is an existing directory, copy into it; otherwise it is the name of the copy.
  const isDirectory = (await execInPod(session, pod, flags, ['test', '-d', path])) === 0;
  if (isDirectory) {
    path = posix.join(path, basename(src));
  }
  const owner = flags.preserve ? [] : ['--no-same-permissions', '--no-same-owner'];
  const command = ['tar', ...owner, '-xmf', '-', '-C', posix.dirname(path)];
  const stdin = packFiles(src, posix.basename(path));
  const code = await execInPod(session, pod, flags, command, stdin);
  if (code === 0) {
    return;
  }
  session.terminal.err(`command terminated with exit code ${code}`);
  outcomeOf(session).exitCode = code;
}

async function execInPod(
  session: Session,
  pod: Pod,
  flags: CopyFlags,
  command: readonly string[],
  stdin?: NodeJS.ReadableStream,
): Promise<number> {
  const path = execPath(session, pod, flags, command, stdin !== undefined);
  return runWithStreams(session, path, { stdin, stdout: new PassThrough().resume() });
}

async function copyFromPod(session: Session, spec: FileSpec, dest: string, flags: CopyFlags): Promise<void> {
  const pod = await getPod(session, spec);
  const path = posix.normalize(spec.path).replace(/\/$/, '');
  const command = ['tar', 'cf', '-', path === '' ? '/' : path];
  const archive = new PassThrough();
  const streams = { stdin: undefined, stdout: archive };
  const isIntoFolder = (await stat(dest).catch(() => undefined))?.isDirectory() === true;
  const [ended, unpacked] = await Promise.allSettled([
    runWithStreams(session, execPath(session, pod, flags, command, false), streams).finally(() => archive.end()),
    unpack(session, archive, path.replace(/^(\/|\.\.\/)+/, ''), dest, isIntoFolder),
  ]);
  // If tar failed, that explains a truncated archive, so report it first.
  if (ended.status === 'rejected') {
    throw ended.reason;
  }
  if (ended.value !== 0) {
    throw new CommandError(`command terminated with exit code ${ended.value}`);
  }
  if (unpacked.status === 'rejected') {
    throw new CommandError(`cannot write ${dest}`, { cause: unpacked.reason });
  }
}

/** Entries have their full path in the container; `prefix`, the requested path, is mapped to `target`. A single file goes into `target` if that is a folder. */
async function unpack(
  context: Context,
  archive: AsyncIterable<Buffer>,
  prefix: string,
  target: string,
  isIntoFolder: boolean,
): Promise<void> {
  for await (const entry of readArchive(archive)) {
    const path = posix.normalize(entry.header.name).replace(/^\/+|\/+$/g, '');
    const isAll = prefix === '' || prefix === '.';
    const isRequested = isAll || path === prefix || path.startsWith(`${prefix}/`);
    const isSingleFile = path === prefix && entry.header.type !== 'directory';
    const belowPrefix = isAll ? path : path.slice(prefix.length + 1);
    const relative = isSingleFile && isIntoFolder ? posix.basename(path) : belowPrefix;
    const skipReason = isRequested ? await unpackEntry(target, relative, entry) : 'it is outside the requested path';
    if (skipReason !== undefined) {
      context.terminal.err(`warning: skipping ${entry.header.name}: ${skipReason}`);
    }
  }
}
