// `wherry image` for machines, with the signatures of operations/image.ts. Each machine's containerd has its own images.
import { createReadStream, existsSync, statSync } from 'node:fs';
import { Readable } from 'node:stream';
import { architectureOf, imageArchive } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import { engineVersion } from '../engine/docker.ts';
import { engineImage, folderImage, type ImportOptions } from '../operations/image.ts';
import { hasRecord } from '../state/folder-contents.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { SCRIPTS } from './installer/paths.ts';
import type { Machine } from './machine.ts';
import { MachineCluster } from './machine-cluster.ts';

export async function hasRunningMachines(context: Context, layout: ClusterLayout): Promise<boolean> {
  if (!hasRecord(layout, 'machines')) return false;
  const cluster = new MachineCluster(context, layout);
  return (await engineVersion(cluster.record.engine.host)) !== undefined && (await cluster.running()).length > 0;
}

export async function makeSamples(context: Context, name: string): Promise<void> {
  const machines = await receivers(new MachineCluster(context, clusterLayout(context.home, name)));
  await Promise.all(machines.map((machine) => machine.run([`${SCRIPTS}/import-images.sh`])));
  context.terminal.out(`The sample images are on ${namesOf(machines)}`);
}

/** @param source a file path or, if there is no such file, an image name */
export async function loadImage(context: Context, name: string, source: string): Promise<void> {
  const cluster = new MachineCluster(context, clusterLayout(context.home, name));
  const isArchive = existsSync(source) && !statSync(source).isDirectory();
  const image = isArchive ? undefined : await engineImage(cluster.record.engine, source);
  await load(cluster, source, async () =>
    image === undefined ? createReadStream(source) : Readable.from(await image.get()),
  );
}

export async function importFolder(
  context: Context,
  name: string,
  folder: string,
  reference: string,
  options: ImportOptions,
): Promise<void> {
  const cluster = new MachineCluster(context, clusterLayout(context.home, name));
  const architecture = architectureOf((await cluster.docker.version()).Arch);
  const pieces = await imageArchive([folderImage(folder, reference, options)], architecture);
  await load(cluster, reference, async () => Readable.from(pieces));
}

/** gzip passes on an archive that is not compressed. */
const IMPORT = 'gzip --decompress --stdout --force | ctr --namespace k8s.io images import -';

async function load(cluster: MachineCluster, source: string, open: () => Promise<Readable>): Promise<void> {
  const machines = await receivers(cluster);
  const imports = machines.map(async (machine) => machine.shell(IMPORT, [], { input: await open() }));
  const [output = ''] = await Promise.all(imports).catch((cause: unknown) => {
    throw new Failure(`Cannot load ${source}`, { cause });
  });
  const names = output.match(/(?<=^unpacking )\S+/gm) ?? [source];
  cluster.context.terminal.out(`Loaded ${names.join(', ')} on ${namesOf(machines)}`);
}

async function receivers(cluster: MachineCluster): Promise<readonly Machine[]> {
  const running = await cluster.running();
  if (running.length === 0)
    throw new Failure(`Cluster "${cluster.layout.name}" is down: ${cluster.quote('up')} resumes it`);
  for (const { name } of cluster.machines.filter((machine) => !running.includes(machine)))
    cluster.context.terminal.err(`Warning: ${name} gets no image, because it is not running`);
  return running;
}

const namesOf = (machines: readonly Machine[]): string => machines.map(({ name }) => name).join(', ');
