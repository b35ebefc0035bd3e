import { spawn } from 'node:child_process';
import { openSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster } from '../../harness/cluster.ts';
import { fetchOfficial } from '../../harness/official-programs.ts';
import { testFolder } from '../../harness/test-folder.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';
import { images } from './images.ts';
import { bootScript, inNewNamespaces, kubeletArguments, prepareSite, removeSite, type Site } from './node-site.ts';

export const place: Site = {
  name: 'the official node',
  namespace: 'wherry-official-node',
  controlGroup: '/wherry-official-node',
  number: 2,
  folder: testFolder('official-node'),
  link: 'wherry-official',
};
export const officialLogFile = join(place.folder, 'node.log');

/**
 * Starts the official kubelet on a containerd of its own, as a further node of the cluster. It has no default route.
 * @param peerAddress of the cluster's own node: the official one joins the same bridge
 * @param containerd2 use that of Debian testing in place of the machine's
 * @param flags more flags of the kubelet
 * @returns what to put before a command to run it on the node
 */
export async function startOfficialNode(
  cluster: Cluster,
  peerAddress: string,
  containerd2: boolean,
  flags: readonly string[] = [],
): Promise<string[]> {
  const newer = containerd2 ? [join(await unpackedPackage('containerd', 'testing'), 'usr/bin')] : [];
  const programs = await fetchOfficial(['kubelet']);
  const settings = { cgroupRoot: place.controlGroup };
  const address = await prepareSite(place, { cluster, peerAddress, images, settings });
  const log = openSync(officialLogFile, 'w');
  const kubelet = [join(programs, 'kubelet'), ...kubeletArguments(place, address), ...flags];
  const [program, ...args] = [
    ...inNewNamespaces(place),
    'sh',
    '-ec',
    `${bootScript(place)}exec "$@"`,
    'sh',
    ...kubelet,
  ];
  const env = { ...process.env, PATH: [...newer, process.env['PATH']].join(':') };
  const node = spawn(program, args, { cwd: place.folder, env, stdio: ['ignore', log, log], detached: true });
  node.unref();
  return ['nsenter', `--target=${node.pid}`, '--mount', '--net'];
}

export function removeOfficialNode(): Promise<void> {
  return removeSite(place);
}
