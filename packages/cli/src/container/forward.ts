// Commands that work on a cluster's processes and files run inside its container, with the user's arguments unchanged.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { type ClusterLayout, type Context, clusterLayout, noteWriter, withLock } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { chooseApiserverPort } from '../specs/ports.ts';
import { exportKubeconfig } from '../state/kubeconfig-file.ts';
import { ClusterContainer } from './cluster-container.ts';
import { copyKubeconfig } from './lifecycle.ts';
import { type ContainerRecord, hostPorts, readContainerRecord } from './record.ts';
import { openTunnel } from './tunnel.ts';

/** How to run a command inside a cluster's container. */
export interface Forwarded {
  readonly words: readonly string[];
  /** `reads` is a host file to copy in first; `writes` is one to copy out afterwards. */
  readonly reads?: string;
  readonly writes?: string;
  /** What it `writes` is a kubeconfig, to which the user may have added. */
  readonly writesKubeconfig?: true;
  /** A host file of encryption keys. It is copied in, and out again if the command `writes`; either only if it exists. */
  readonly keysFile?: string;
  /** Other state to copy out afterwards. */
  readonly changes?: 'kubeconfig' | 'runs';
  /** The port on which the command serves a page; 0 for any free port. */
  readonly pagePort?: number;
  /** Receives its standard output, in place of the terminal. */
  readonly onOutput?: (bytes: Buffer) => Promise<void>;
  /** If the container is stopped, start it for this command, without its daemons. */
  readonly worksWhenDown?: true;
}

/** @returns the command's exit code */
export async function forward(
  context: Context,
  layout: ClusterLayout,
  record: ContainerRecord,
  command: Forwarded,
): Promise<number> {
  const container = new ClusterContainer(context, layout, record);
  const found = await container.inspect();
  if (found?.State.Running) {
    return run(context, container, command);
  }
  if (found === undefined || !command.worksWhenDown) {
    throw new Failure(`Cluster "${layout.name}" is down: ${hintFor(layout, 'up')} resumes it`);
  }
  return withLock(layout, context.pid, async () => {
    await container.start();
    return run(context, container, command).finally(() => container.stop());
  });
}

async function run(context: Context, container: ClusterContainer, command: Forwarded): Promise<number> {
  const reads = command.reads && resolve(command.reads);
  const writes = command.writes && resolve(command.writes);
  const keys = command.keysFile && resolve(command.keysFile);
  if (reads && !existsSync(reads)) {
    throw new Failure(`There is no file ${reads}`);
  }
  const { pagePort } = command;
  const port = pagePort === 0 ? await chooseApiserverPort(false, context.random) : pagePort;
  const closeTunnel = port === undefined ? undefined : await openTunnel(container, [port], context.terminal.err);
  try {
    if (reads) {
      await container.copyIn(reads);
    }
    if (keys && existsSync(keys)) {
      await container.copyIn(keys);
    }
    if (writes) {
      await container.shell('mkdir -p "$(dirname "$1")"', [writes]);
    }
    const words = [...command.words, ...(port === undefined ? [] : ['--port', String(port)])];
    const code = await container.wherry(words, command.onOutput);
    if (writes && code === 0) {
      if (keys && (await container.hasFile(keys))) {
        await container.copyOut(keys, keys);
      }
      if (command.writesKubeconfig) {
        await exportKubeconfig(writes, await container.shell('cat "$1"', [writes]), context.terminal.err);
      } else {
        await container.copyOut(writes, writes);
      }
    }
    if (command.changes === 'kubeconfig') {
      await copyKubeconfig(context, container);
    }
    if (command.changes === 'runs') {
      await copyRuns(context, container);
    }
    return code;
  } finally {
    closeTunnel?.();
    const copies = [reads, writes, keys].filter(
      (path): path is string => !!path && !path.startsWith(`${container.folder}/`),
    );
    if (copies.length > 0) {
      await container.shell('rm -f "$@"', copies);
    }
  }
}

/** Moves lab reports to the host, where a browser can open them and they outlive the cluster. */
async function copyRuns(context: Context, container: ClusterContainer): Promise<void> {
  const inside = join(container.record.home, '.lab');
  const runs = await container.shell('if [ -d "$1" ]; then ls "$1"; fi', [inside]);
  for (const run of runs.split('\n').filter((name) => name !== '')) {
    const outside = join(context.home, '.lab', run);
    await mkdir(outside, { recursive: true, mode: 0o700 });
    await noteWriter(outside, context.pid);
    for (const file of ['run.json', 'report.html']) {
      await container.copyOut(join(inside, run, file), join(outside, file));
    }
    await container.shell('rm -r "$1"', [join(inside, run)]);
  }
}

/** `wherry container tunnel`: forwards the ports until the process is stopped. */
export async function runTunnel(context: Context, name: string): Promise<void> {
  const layout = clusterLayout(context.home, name);
  const record = readContainerRecord(layout);
  if (record === undefined) {
    throw new Failure(`Cluster "${name}" does not run inside a container`);
  }
  let last = '';
  // Repeated errors are logged once.
  const close = await openTunnel(new ClusterContainer(context, layout, record), hostPorts(record), (problem) => {
    if (problem !== last) {
      context.terminal.err(problem);
    }
    last = problem;
  });
  await once(context.signal, 'abort').finally(close);
}
