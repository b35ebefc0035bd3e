// Images and containers of the nodes' containerd daemons.
import { createWriteStream, existsSync, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import {
  type ClusterLayout,
  type Context,
  containerdFiles,
  identify,
  listProcesses,
  signalProcess,
  unlessCode,
} from '@wherry/clusters/home';
import { architectureOf, CONTENT_LABEL, type ImageSource, imageArchive } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { requestProbe } from '../daemons/health.ts';
import { lastLogMessage } from '../daemons/logs.ts';
import { findDaemon } from '../daemons/records.ts';
import { killProcess, waitForExit } from '../daemons/stop.ts';
import { waitWhileProgressing, watchedDaemons } from '../daemons/wait-for-progress.ts';
import { runProgram } from '../host/run-program.ts';
import { IMPORT_HELP, importArguments, importedNames } from './ctr-import.ts';

const START_IDLE_MS_MAX = 60_000;
/** How often to look again for the children of a shim, after killing those that were found. */
const KILL_ROUNDS_MAX = 10;

function ctr(context: Context, layout: ClusterLayout, node: string, ...args: readonly string[]): Promise<string> {
  return runProgram(
    'ctr',
    ['--address', containerdFiles(layout, node).socket, '--namespace', 'k8s.io', ...args],
    context,
  );
}

/** @throws Failure if it exits, or makes no progress */
export function waitForContainerd(context: Context, layout: ClusterLayout, node: string): Promise<void> {
  const name = `containerd-${node}`;
  const watched = watchedDaemons(layout, (spec) => spec.name === name);
  return waitWhileProgressing(context, { what: name, watched, idleMsMax: START_IDLE_MS_MAX }, async (signal) => {
    const daemon = findDaemon(layout, name);
    if (daemon === undefined || daemon.state === 'gone') {
      throw new Failure(`${name} does not start: ${await lastLogMessage(layout, name)}`);
    }
    // containerd opens its metrics port and its sockets last.
    const hasSocket = existsSync(containerdFiles(layout, node).socket);
    const done = hasSocket && (await requestProbe(daemon.record.spec.probe, '/', signal)) !== undefined;
    return { done, detail: 'it does not listen' };
  });
}

/**
 * Imports a `docker save` or OCI archive on each node.
 * @returns the names of its images
 */
export async function importArchive(
  context: Context,
  layout: ClusterLayout,
  nodes: readonly string[],
  archive: NodeJS.ReadableStream,
): Promise<readonly string[]> {
  // Nodes that start together import at the same time.
  const folder = await mkdtemp(join(layout.folder, 'images-'));
  const file = join(folder, 'images.tar');
  try {
    await pipeline(archive, createWriteStream(file, { mode: 0o600 }), { signal: context.signal });
    const args = importArguments(await runProgram('ctr', IMPORT_HELP, context), architectureOf(process.arch));
    const outputs = await Promise.all(nodes.map((node) => ctr(context, layout, node, ...args, file)));
    return importedNames(outputs[0] ?? '');
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Loads the images that a node lacks or has with other contents.
 * @returns their references
 */
export async function ensureNodeImages(
  context: Context,
  layout: ClusterLayout,
  nodes: readonly string[],
  sources: readonly ImageSource[],
): Promise<readonly string[]> {
  const isPresent = (listed: string, { contentKey, reference }: ImageSource) =>
    listed.split('\n').some((line) => line.includes(reference) && line.includes(`${CONTENT_LABEL}=${contentKey}`));
  const lists = await Promise.all(nodes.map((node) => ctr(context, layout, node, 'images', 'list')));
  const lacking = nodes.filter((_, index) => !sources.every((source) => isPresent(lists[index] ?? '', source)));
  if (lacking.length === 0) {
    return [];
  }
  const archive = Readable.from(await imageArchive(sources, architectureOf(process.arch)), { objectMode: false });
  await importArchive(context, layout, lacking, archive);
  for (const { reference, contentKey } of sources) {
    const label = ['images', 'label', fullName(reference), `${CONTENT_LABEL}=${contentKey}`];
    await Promise.all(lacking.map((node) => ctr(context, layout, node, ...label)));
  }
  return sources.map(({ reference }) => reference);
}

/** containerd stores `web:1` as `docker.io/library/web:1`. */
function fullName(reference: string): string {
  const tagged = /:[^/]*$/.test(reference) ? reference : `${reference}:latest`;
  if (/^(localhost|[^/]*[.:][^/]*)\//.test(tagged)) {
    return tagged;
  }
  return `docker.io/${tagged.includes('/') ? '' : 'library/'}${tagged}`;
}

/**
 * Ends a node's containers and their shims, which outlive containerd. Stop containerd first.
 * @param graceMs time between SIGTERM and SIGKILL; 0 sends only SIGKILL
 * @returns how many containers ran
 */
export async function endContainers(
  context: Context,
  layout: ClusterLayout,
  node: string,
  graceMs: number,
): Promise<number> {
  const { socket } = containerdFiles(layout, node);
  const shims = listProcesses().filter(
    ({ command }) => command[0]?.includes('containerd-shim') && command.includes(socket),
  );
  const children = () => {
    const parents = new Set(shims.map(({ pid }) => pid));
    return listProcesses().flatMap(({ pid }) => (parents.has(parentOf(pid)) ? (identify(pid) ?? []) : []));
  };
  const identities = shims.flatMap(({ pid }) => identify(pid) ?? []);
  const first = children();
  if (graceMs > 0) {
    for (const child of first) {
      signalProcess(child, 'SIGTERM');
    }
    await Promise.all(first.map((child) => waitForExit(context, child, graceMs)));
  }
  // In a pod with hostPID, the children of a killed process become the shim's.
  for (let round = 0; round < KILL_ROUNDS_MAX; round++) {
    const left = children();
    if (left.length === 0) {
      break;
    }
    await Promise.all(left.map((child) => killProcess(context, child)));
  }
  await Promise.all(identities.map((shim) => killProcess(context, shim)));
  return first.length;
}

function parentOf(pid: number): number {
  const status = unlessCode(['ENOENT', 'ESRCH'], () => readFileSync(`/proc/${pid}/status`, 'utf8'));
  return Number(/^PPid:\s*(\d+)/m.exec(status ?? '')?.[1]);
}
