// What `up` does first in a folder that was copied or moved.

import { globSync, lstatSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import {
  type ClusterLayout,
  type Context,
  readRemains,
  shellWord,
  unlessCode,
  writeLocation,
} from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { commandFor } from '@wherry/presets';
import { findOrigin } from '../daemons/origin.ts';
import type { FindEngine } from '../engine/provider.ts';
import { portsIn } from '../host/port-reservations.ts';
import { readSurroundings, takenCidrs } from '../nodes/taken-ranges.ts';
import { chooseApiserverPort, choosePorts } from '../specs/ports.ts';
import { type ClusterConfig, nodeNetwork, type UpFlags } from '../state/config.ts';
import { readCheckedConfig } from '../state/config-schema.ts';
import { finishDataSwitch } from '../state/data-switch.ts';
import { removeFaultRecords } from '../state/fault-records.ts';
import { addFormerFolder, withMovedPaths } from '../state/former-place.ts';
import { reserveSubnet } from '../state/ranges/subnet.ts';
import { keepStoreToken } from '../state/store-token.ts';
import { writeConfig } from '../state/stored-config.ts';
import { down } from './down.ts';
import { dropCopiedKeys } from './origins/copied-credentials.ts';
import { acceptCopiedLogs } from './origins/copied-store.ts';
import { findStorageElsewhere } from './remove-folder.ts';

/**
 * Makes a copied or moved folder a cluster of this place. A moved one keeps its ports, and a copy gets new ones and
 * credentials of its own. The caller holds the cluster's lock.
 * @returns the flags to start the cluster with
 * @throws Failure for a copy that cannot run beside its original
 */
export async function takeOverFolder(
  context: Context,
  layout: ClusterLayout,
  flags: UpFlags,
  progress: Progress,
  findEngine: FindEngine,
): Promise<UpFlags> {
  await acceptCopiedLogs(layout);
  const origin = findOrigin(layout);
  if (origin === undefined) {
    return flags;
  }
  if (origin.kind !== 'moved') {
    rejectSharedFiles(layout, origin.layout);
  }
  if (origin.kind === 'copied') {
    checkCopy(layout, origin.layout, flags);
  }
  const before = readCheckedConfig(layout);
  // `down` needs the engine to remove the containers of the former place.
  if (before !== undefined && nodeNetwork(before) !== undefined) {
    await findEngine();
  }
  await down(context, layout, false, progress);
  await finishDataSwitch(layout);
  await keepStoreToken(layout, origin.layout.name);
  const recorded = readCheckedConfig(layout);
  const config = recorded && withMovedPaths(recorded, origin.layout.folder, layout.folder);
  if (config !== undefined) {
    await writeConfig(layout, config);
  }
  await addFormerFolder(layout, origin.layout.folder);
  const keepsPorts = origin.kind === 'moved' || (config !== undefined && hasFixedPorts(config));
  // A folder that came from another file system or computer takes its original's place by taking its port.
  const isSuccessor =
    origin.kind === 'moved' || keepsPorts || (flags.port !== undefined && flags.port === apiPort(layout));
  const isSeparate = origin.kind === 'copied' || !(isSuccessor || config?.etcd !== undefined);
  const port = keepsPorts ? flags.port : await replacePorts(context, layout, origin.layout, config, flags.port);
  if (origin.kind !== 'moved' && config?.etcd === undefined) {
    await separateStore(layout);
  }
  if (isSeparate) {
    await dropCopiedKeys(layout);
  }
  await rm(layout.run, { recursive: true, force: true });
  await removeFaultRecords(layout);
  await writeLocation(layout.folder);
  const what = origin.kind === 'moved' ? 'was moved here from' : 'is a copy of';
  const kept = keepsPorts ? 'keeps its ports' : `keeps its credentials, on port ${port}`;
  const outcome = isSeparate ? `starts as a cluster of its own, on port ${port} and with new credentials` : kept;
  progress.note(`this folder ${what} ${origin.layout.folder}, and ${outcome}`);
  return port === undefined ? flags : { ...flags, port };
}

/**
 * Members also dial the peer addresses in their data, where the original's members listen under the same IDs. So the
 * copy loses the store's CA, and `up` makes a new one that the original does not trust.
 */
async function separateStore(layout: ClusterLayout): Promise<void> {
  for (const name of ['etcd', 'apiserver-etcd-client.crt', 'apiserver-etcd-client.key']) {
    await rm(join(layout.pki, name), { recursive: true, force: true });
  }
}

/** etcd keeps the addresses of its members in its data. */
const hasFixedPorts = ({ official, stores }: ClusterConfig): boolean => official?.etcd !== undefined && stores > 1;

/** The folder of a cluster inside a container only points to its volumes, which know the cluster by its first name. */
export function checkContainerFolder(layout: ClusterLayout): void {
  const origin = findOrigin(layout);
  if (origin === undefined) {
    return;
  }
  const { folder, name } = origin.layout;
  if (origin.kind === 'copied') {
    throw cannotStart(layout, origin.layout, "its data is in the original's container");
  }
  if (origin.kind === 'restored' || name !== layout.name) {
    throw new Failure(`Cannot start ${layout.folder}: its container belongs to ${folder}. Move the folder back there`);
  }
}

function checkCopy(layout: ClusterLayout, original: ClusterLayout, flags: UpFlags): void {
  const obstacle = findObstacle(layout, readCheckedConfig(layout));
  if (obstacle !== undefined) {
    throw cannotStart(layout, original, obstacle);
  }
  if (flags.port !== undefined && flags.port === apiPort(original)) {
    throw new Failure(
      `Cannot start ${layout.folder} on port ${flags.port}: it is a copy of ${original.folder}, which has that port. Leave out --port, or give another`,
    );
  }
}

/** `cp -a` keeps symbolic links, and `cp -l` makes hard links. Through either, the copy would write to the original. */
function rejectSharedFiles(layout: ClusterLayout, original: ClusterLayout): void {
  const subject = `Cannot start ${layout.folder}, a copy of ${original.folder}`;
  const link = findStorageElsewhere(layout).find(({ kind }) => kind === 'link');
  if (link !== undefined) {
    throw new Failure(
      `${subject}: ${link.path} is a link to ${link.target}, which the original may use. Replace the link with a copy of that`,
    );
  }
  const logs = globSync('store-*/**/*.wal', { cwd: layout.data }).map((file) => join(layout.data, file));
  const shared = logs.find((file) => lstatSync(file).nlink > 1);
  if (shared !== undefined) {
    throw new Failure(`${subject}: ${shared} is a hard link, which the original may use. Copy the folder with "cp -a"`);
  }
}

function findObstacle(layout: ClusterLayout, config: ClusterConfig | undefined): string | undefined {
  if (config === undefined) {
    return readRemains(layout).isEtcdData ? 'the ports of its etcd are unknown' : undefined;
  }
  if (config.etcd !== undefined) {
    return 'both would keep their objects in the same etcd';
  }
  if (hasFixedPorts(config)) {
    return "its etcd members would call the original's";
  }
  if (nodeNetwork(config) !== undefined) {
    return "its pods would have the addresses and volumes of the original's";
  }
  return undefined;
}

function cannotStart(layout: ClusterLayout, original: ClusterLayout, reason: string): Failure {
  const save = `WHERRY_HOME=${shellWord(dirname(original.folder))} ${commandFor(original, 'store snapshot save <file>')}`;
  return new Failure(
    `Cannot start ${layout.folder}, a copy of ${original.folder}: ${reason}. For a cluster of its own, run "${save}", start a new cluster under another --name, and restore the file there. To go back to this copy, stop the original and put the copy in its place`,
  );
}

const apiPort = (layout: ClusterLayout): number | undefined => unlessCode(['EACCES'], () => readRemains(layout).port);

/**
 * Replaces the ports and addresses that a copy has from its original.
 * @param config undefined if cluster.json is lost
 * @param wanted the value of `--port`, if given
 * @returns the API's port
 */
async function replacePorts(
  context: Context,
  layout: ClusterLayout,
  original: ClusterLayout,
  config: ClusterConfig | undefined,
  wanted: number | undefined,
): Promise<number> {
  const { random } = context;
  const taken = portsIn([config?.ports, apiPort(layout), apiPort(original)]);
  let port = wanted ?? (await chooseApiserverPort(false, random));
  while (wanted === undefined && taken.includes(port)) {
    port = await chooseApiserverPort(false, random);
  }
  // First, so that no client is led to the original if `up` fails before it has written them anew.
  await rm(layout.kubeconfig, { force: true });
  await rm(layout.kubeconfigs, { recursive: true, force: true });
  if (config === undefined) {
    return port;
  }
  const ports = await choosePorts({
    ...config,
    apiserver: port,
    recorded: undefined,
    taken,
    held: new Set(),
    wereBalanced: false,
    dns: config.dns ?? 1,
    hollowNodes: config.nodes,
    hollowProcess: config.ports.hollowProcess !== undefined,
    verticalPodAutoscaler: config.ports.verticalPodAutoscaler !== undefined,
    published: config.ports.published ?? [],
    isDefault: false,
    random,
  });
  const serverSubnet = nodeNetwork(config) === undefined ? config.subnet : undefined;
  const subnet =
    serverSubnet &&
    (await reserveSubnet([serverSubnet.cidr, ...takenCidrs(await readSurroundings(context, layout, undefined))]));
  await writeConfig(layout, { ...config, name: layout.name, ports, ...(subnet && { subnet }) });
  return port;
}
