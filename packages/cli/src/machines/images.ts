// `wherry image` for machines. Each machine's containerd has its own images.
import { createReadStream } from 'node:fs';
import { Readable } from 'node:stream';
import { type ClusterLayout, type Context, hasRecord } from '@wherry/clusters/home';
import { imageArchive } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { engineArchitecture } from '../container/base-image.ts';
import { engineVersion } from '../engine/docker.ts';
import { IMPORT_HELP, importArguments, importedNames } from '../nodes/ctr-import.ts';
import { engineImage, folderImage, type ImportOptions, isArchiveFile } from '../operations/image.ts';
import { SCRIPTS } from './installer/paths.ts';
import type { Machine } from './machine.ts';
import { MachineCluster } from './machine-cluster.ts';

export async function hasRunningMachines(context: Context, layout: ClusterLayout): Promise<boolean> {
  if (!hasRecord(layout, 'machines')) {
    return false;
  }
  const cluster = new MachineCluster(context, layout);
  return (await engineVersion(cluster.record.engine.host)) !== undefined && (await cluster.running()).length > 0;
}

export async function makeSamples(cluster: MachineCluster): Promise<void> {
  const machines = await receivers(cluster);
  await Promise.all(machines.map((machine) => machine.run([`${SCRIPTS}/import-images.sh`])));
  cluster.context.terminal.out(`The sample images are on ${namesOf(machines)}`);
}

/** @param source a file path or, if there is no such file, an image name */
export async function loadImage(cluster: MachineCluster, source: string): Promise<void> {
  const image = isArchiveFile(source) ? undefined : await engineImage(cluster.record.engine, source);
  await load(cluster, source, async () =>
    image === undefined ? createReadStream(source) : Readable.from(await image.get()),
  );
}

export async function importFolder(
  cluster: MachineCluster,
  folder: string,
  reference: string,
  options: ImportOptions,
): Promise<void> {
  const architecture = await engineArchitecture(cluster.docker);
  const pieces = await imageArchive([folderImage(folder, reference, options)], architecture);
  await load(cluster, reference, async () => Readable.from(pieces));
}

/** gzip passes on an archive that is not compressed. */
const IMPORT = 'gzip --decompress --stdout --force | ctr --namespace k8s.io "$@" -';

async function load(cluster: MachineCluster, source: string, open: () => Promise<Readable>): Promise<void> {
  const machines = await receivers(cluster);
  const architecture = await engineArchitecture(cluster.docker);
  const imports = machines.map(async (machine) => {
    const args = importArguments(await machine.run(['ctr', ...IMPORT_HELP]), architecture);
    return machine.shell(IMPORT, args, { input: await open() });
  });
  const [output = ''] = await Promise.all(imports).catch((cause: unknown) => {
    throw new Failure(`Cannot load ${source}`, { cause });
  });
  cluster.context.terminal.out(`Loaded ${importedNames(output).join(', ') || source} on ${namesOf(machines)}`);
}

async function receivers(cluster: MachineCluster): Promise<readonly Machine[]> {
  const running = await cluster.running();
  if (running.length === 0) {
    throw new Failure(`Cluster "${cluster.layout.name}" is down: ${cluster.quote('up')} resumes it`);
  }
  for (const { name } of cluster.machines.filter((machine) => !running.includes(machine))) {
    cluster.context.terminal.err(`Warning: ${name} gets no image, because it is not running`);
  }
  return running;
}

const namesOf = (machines: readonly Machine[]): string => machines.map(({ name }) => name).join(', ');
