// The operations on a cluster inside a container that run on the user's host.
import { createReadStream } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { ensureImages } from '@wherry/images';
import { Exit, Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type Docker from 'dockerode';
import { type Check, ok } from '../checks/check.ts';
import { checkLoopback } from '../checks/machine-checks.ts';
import type { ClusterContainer } from '../container/cluster-container.ts';
import { dialIn } from '../container/exec.ts';
import { hostPorts } from '../container/record.ts';
import { printWrapped } from '../context/columns.ts';
import { dockerThrough, type EngineInfo } from '../engine/docker.ts';
import { acceptsAnyClient } from '../engine/loopback-ports.ts';
import * as checks from '../operations/doctor.ts';
import { engineImage, type ImportOptions, importWith, isArchiveFile, loadArchive } from '../operations/image.ts';
import { LOOPBACK } from '../specs/addresses.ts';

/** @throws Exit after `status` has run in the container, unless that is stopped */
export async function forwardStatus(
  context: Context,
  container: ClusterContainer,
  output: 'json' | undefined,
): Promise<void> {
  if (!(await container.isRunning())) {
    return;
  }
  const { record } = container;
  const code = await container.wherry(['status', ...(output === undefined ? [] : ['-o', output])]);
  const published = hostPorts(record).map((port) => `${LOOPBACK}:${port}`);
  const note = `These are processes and addresses inside container ${record.container}. Published: ${published.join(', ')}`;
  if (output === undefined) {
    printWrapped(context, `\n${note}`);
  }
  throw new Exit(code);
}

export async function doctor(context: Context, container: ClusterContainer, output: 'json' | undefined): Promise<void> {
  const { layout, record } = container;
  const { info, where, check } = await checks.examineEngine(context, layout, record.engine, true);
  if (info !== undefined && (await container.isRunning())) {
    return checks.showChecks(context, await checkInside(container, info, where), output);
  }
  const ports = checkLoopback(await checks.checkPorts(layout, hostPorts(record), false), info, false);
  const machine = [check, ...checks.checksFromEngineInfo(info), ports, ...checks.checkDiskAndNodeJs(context, layout)];
  checks.showChecks(context, [...machine, checks.clusterIsDown(layout)], output);
}

/** Runs the checks inside the container, and substitutes the host's results for the engine and the ports. */
async function checkInside(container: ClusterContainer, info: EngineInfo, engine: string): Promise<readonly Check[]> {
  const output: Buffer[] = [];
  const code = await container.wherry(['doctor', '-o', 'json'], (bytes) => {
    output.push(bytes);
  });
  if (code !== 0 && code !== checks.FAILED) {
    throw new Exit(code);
  }
  const inside: readonly Check[] = JSON.parse(Buffer.concat(output).toString()).checks;
  const listening = await checks.checkPorts(container.layout, hostPorts(container.record), true);
  const ports = checkLoopback(listening, info, await acceptsAnyClient(container.handle), container.layout);
  const runs = ok('engine', `${engine}; the cluster runs inside container ${container.record.container}`);
  return inside.map(
    (check) => (check.verdict === 'ok' && [runs, ports].find(({ name }) => name === check.name)) || check,
  );
}

export async function loadImage(context: Context, container: ClusterContainer, name: string, source: string) {
  const engine = await innerEngine(container, name);
  const image = isArchiveFile(source) ? undefined : await engineImage(container.record.engine, source);
  await loadArchive(context, engine, source, image === undefined ? createReadStream(source) : await image.get());
}

export async function importFolder(
  context: Context,
  container: ClusterContainer,
  name: string,
  ...image: [folder: string, reference: string, options: ImportOptions]
): Promise<void> {
  const engine = await innerEngine(container, name);
  await importWith(context, (sources) => ensureImages(engine, sources), ...image);
}

async function innerEngine(container: ClusterContainer, name: string): Promise<Docker> {
  if (await container.isRunning()) {
    return dockerThrough(() => dialIn(container.handle, '/var/run/docker.sock'));
  }
  throw new Failure(`Cluster "${name}" is down: ${hintFor({ name }, 'up')} resumes it`);
}

export async function copyLogs(container: ClusterContainer, folder: string): Promise<void> {
  const logs = join(container.folder, 'logs');
  const names = (await container.shell('ls "$1"', [logs])).split('\n').filter((name) => /^[\w.-]+$/.test(name));
  await mkdir(folder, { recursive: true });
  for (const name of names) {
    await container.copyOut(join(logs, name), join(folder, name));
  }
}
