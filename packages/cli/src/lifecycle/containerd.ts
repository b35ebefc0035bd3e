// Starts and stops the nodes of `--runtime containerd`.

import { existsSync, globSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { type ClusterLayout, type Context, containerdFiles } from '@wherry/clusters/home';
import { findSystemProgram, nodeFolderOf, prepareNodeFolder } from '@wherry/daemon';
import { architectureOf, type ImageSource, sandboxImage } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { holdOn, timings } from '@wherry/presets';
import { missingCapabilities } from '../engine/capabilities.ts';
import { runtimeWrapper } from '../engine/runtime-wrapper.ts';
import { type Say, writeGenerated } from '../host/generated-file.ts';
import { runProgram } from '../host/run-program.ts';
import { endContainers, ensureNodeImages, waitForContainerd } from '../nodes/containerd.ts';
import { containerdConfigFiles } from '../specs/containerd.ts';
import { containerdScript, containerdScriptPath, hasNodeRoots } from '../specs/node-root.ts';
import { officialKubeletFiles, officialKubeletPaths } from '../specs/official-kubelet.ts';
import { type ClusterConfig, nodeAddresses, nodeNames, nodeNetwork } from '../state/config.ts';
import { faultsInForce } from '../state/fault-records.ts';
import { cniFolderWith } from './node-programs.ts';
import { readUsersKubeletFiles, usersKubeletPaths } from './official-kubelet-files.ts';
import { removeFolder } from './remove-folder.ts';

/** containerd's limit for a socket's path, less the ".ttrpc" of its second socket. */
const SOCKET_BYTES_MAX = 104 - 6;

const runtimePrograms = ['containerd', 'containerd-shim-runc-v2', 'runc'];

/** containerd puts its paths into URLs, and into the options of overlay mounts. */
const UNUSABLE_FOR_CONTAINERD = /[,:]|%(?![0-9a-f]{2})/i;
/** Upstream's kubelet reads the path of containerd's socket as a URL, and takes only ASCII for `podLogsDir`. */
const UNUSABLE_FOR_OFFICIAL_KUBELET = /[#?%]|\P{ASCII}/u;

/** @throws Failure if the folder's path has a character with which no pod could start */
export function checkContainerdFolder({ folder }: ClusterLayout, config: ClusterConfig): void {
  const patterns = [UNUSABLE_FOR_CONTAINERD, ...(config.official?.kubelet ? [UNUSABLE_FOR_OFFICIAL_KUBELET] : [])];
  const character = patterns.map((pattern) => pattern.exec(folder)?.[0]).find((found) => found !== undefined);
  if (character !== undefined) {
    throw new Failure(
      `Cannot run pods on containerd in ${folder}, whose path has "${character}". Use another WHERRY_HOME`,
    );
  }
}

/** @throws Failure if the cluster's folder is too deep for a socket */
export async function writeContainerdFiles(
  context: Context,
  layout: ClusterLayout,
  config: ClusterConfig,
  say: Say,
): Promise<void> {
  const missing = missingCapabilities(readFileSync('/proc/self/status', 'utf8'));
  const runc = missing.length === 0 ? undefined : runtimeWrapper(missing);
  const program = config.official?.kubelet?.path;
  const plugins = program === undefined ? undefined : cniFolderWith('ptp');
  const user = program === undefined ? undefined : await readUsersKubeletFiles(config);
  const readable = program === undefined ? [] : [program, ...(await usersKubeletPaths(config))];
  const runtime = runtimePrograms.flatMap((name) => findSystemProgram(name, context.environment) ?? []);
  for (const [index, node] of nodeNames(config).entries()) {
    const { socket } = containerdFiles(layout, node);
    if (Buffer.byteLength(socket) > SOCKET_BYTES_MAX) {
      throw new Failure(
        `Cannot start containerd: ${socket} is too long for a socket. Use a shorter WHERRY_HOME or --name`,
      );
    }
    const files = [...containerdConfigFiles(layout, node, nodeAddresses(config, index)[0] ?? '', runc, plugins)];
    if (program !== undefined) {
      const inputs = { program, readable: withRealPaths(readable), timings: timings[config.profile].kubelet, user };
      files.push(...officialKubeletFiles(config, layout, node, inputs));
    }
    if (hasNodeRoots(config)) {
      await prepareNodeFolder(join(layout.data, node), node);
      // A folder that is made later would not appear in the node.
      await mkdir(containerdFiles(layout, node).registries, { recursive: true });
      const programs = withRealPaths([...runtime, ...(plugins === undefined ? [] : [plugins])]);
      files.push([containerdScriptPath(layout, node), containerdScript(config, layout, node, programs)]);
    }
    await rm(officialKubeletPaths(layout, node).dropIns, { recursive: true, force: true });
    for (const [path, text] of files) {
      await mkdir(dirname(path), { recursive: true });
      await writeGenerated(path, text, text.startsWith('#!') ? 0o700 : 0o600, say);
    }
  }
}

/** A link is of no use in the node without its target. */
const withRealPaths = (paths: readonly string[]): readonly string[] =>
  paths.filter((path) => existsSync(path)).flatMap((path) => [path, realpathSync(path)]);

/**
 * Readies a started containerd for its kubelet.
 * @param anchor PID of the node's anchor
 */
export async function prepareContainerd(
  context: Context,
  layout: ClusterLayout,
  config: ClusterConfig,
  node: string,
  anchor: number,
): Promise<void> {
  if (isContainerdHeld(context, layout, node)) {
    return;
  }
  await waitForContainerd(context, layout, node);
  await ensureNodeImages(context, layout, [node], [sandboxImage(architectureOf(process.arch))]);
  // containerd reads the host's resolv.conf, and a resolver on the host's loopback is out of a node's reach. The
  // cluster's DNS forwards to it.
  if (!existsSync('/etc/resolv.conf') || !/^nameserver\s+127\./m.test(readFileSync('/etc/resolv.conf', 'utf8'))) {
    return;
  }
  const gateway = nodeNetwork(config)?.gateway;
  const rules = `table ip wherry-resolver; delete table ip wherry-resolver; table ip wherry-resolver {
    chain output { type nat hook output priority -110; ip daddr 127.0.0.0/8 meta l4proto { tcp, udp } th dport 53 dnat to ${gateway}:${config.ports.dns}; }
    chain postrouting { type nat hook postrouting priority 100; ip saddr 127.0.0.0/8 ip daddr ${gateway} masquerade; }
  }`;
  await runProgram('nsenter', [`--net=/proc/${anchor}/ns/net`, 'nft', rules], context).catch((error: Error) =>
    context.terminal.err(`  ! ${node} cannot resolve the names of registries: ${error.message}`),
  );
}

function isContainerdHeld({ clock }: Context, layout: ClusterLayout, node: string): boolean {
  const daemon = { name: `containerd-${node}`, kind: 'containerd', node };
  return holdOn(faultsInForce(layout, clock.now()), daemon) !== undefined;
}

/** Loads built images on all nodes whose containerd no fault holds; undefined if they run on Docker. */
export function imageLoader(context: Context, layout: ClusterLayout, config: ClusterConfig) {
  if (config.runtime !== 'containerd') {
    return undefined;
  }
  return (sources: readonly ImageSource[]) =>
    ensureNodeImages(
      context,
      layout,
      nodeNames(config).filter((node) => !isContainerdHeld(context, layout, node)),
      sources,
    );
}

/**
 * Leaves a node as a reboot would: without containers, mounts or containerd's state. Its images and the records of its
 * containers stay. Stop containerd first.
 * @returns how many containers ran
 */
export async function powerOff(
  context: Context,
  layout: ClusterLayout,
  node: string,
  graceMs: number,
): Promise<number> {
  const count = await endContainers(context, layout, node, graceMs);
  const { state } = containerdFiles(layout, node);
  // Shims always put their sockets in /run, which is the computer's or the node's.
  for (const file of globSync('io.containerd.runtime.v2.task/k8s.io/*/{address,bootstrap.json}', { cwd: state })) {
    const socket = /\/run\/containerd\/s\/[0-9a-f]+/.exec(readFileSync(join(state, file), 'utf8'))?.[0];
    if (socket === undefined) {
      continue;
    }
    await rm(socket, { force: true });
    await rm(join(nodeFolderOf(join(layout.data, node)), socket), { force: true });
  }
  await removeFolder(context, state);
  return count;
}

/** The nodes that have a containerd folder. It needs no cluster.json, which may be damaged. */
export function containerdNodes(layout: ClusterLayout): readonly string[] {
  const folder = dirname(containerdFiles(layout, 'node').folder);
  return existsSync(folder) ? readdirSync(folder).filter((name) => /^node-\d+$/.test(name)) : [];
}
