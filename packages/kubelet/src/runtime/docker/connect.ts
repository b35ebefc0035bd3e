// Connects to the Docker engine and, on a virtual node, finds the anchor container that holds the node's network
// namespace.

import { globSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { Agent } from 'node:http';
import { type Clock, type FaultInjector, type Logger, shortSocketPath } from '@wherry/daemon';
import { SANDBOX_IMAGE_REFERENCE } from '@wherry/images';
import Docker from 'dockerode';
import type { CgroupTimer } from '../../cgroups/cgroup-timer.ts';
import type { CgroupUpdate } from '../../cgroups/plan/pod-cgroup.ts';
import { runCommand } from '../../host/commands.ts';
import type { LogLimits } from '../runtime.ts';
import { DockerRuntime } from './docker-runtime.ts';
import type { Ownership } from './labels.ts';

export interface ConnectOptions {
  /** `unix:///path` or `tcp://host:port`. */
  readonly endpoint: string;
  readonly owner: Ownership;
  readonly nodeContainer: string | undefined;
  readonly podPidsMax: number;
  /** What all pods of the node may use together. */
  readonly podLimits: CgroupUpdate;
  readonly logLimits: LogLimits;
  readonly timeCgroups?: CgroupTimer;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Lets the failure lab break connections to the engine's socket. */
  readonly faults?: FaultInjector | undefined;
}

function engineAt({ endpoint, faults }: ConnectOptions): Docker {
  const url = new URL(endpoint);
  if (url.protocol === 'unix:') {
    // Used for the life of the process. The URL's `pathname` would be percent-encoded.
    const { path } = shortSocketPath(endpoint.replace(/^unix:(\/\/)?/, ''));
    const agent = faults && Object.assign(new Agent(), { createConnection: () => faults.connect({ path }) });
    return new Docker({ socketPath: path, ...(agent && { agent }) });
  }
  if (url.protocol !== 'tcp:' && url.protocol !== 'http:') {
    throw new Error(`Cannot use container runtime endpoint "${endpoint}": only unix:// and tcp:// are supported`);
  }
  return new Docker({ protocol: 'http', host: url.hostname, port: Number(url.port || 2375) });
}

/** Bit of CAP_SYS_RESOURCE in a capability mask (linux/capability.h). */
const SYS_RESOURCE_BIT = 24n;

/**
 * Whether this process may lower an OOM score. The engine on the same machine is assumed to have the same capabilities.
 */
async function mayLowerOomScores(): Promise<boolean> {
  const status = await readFile('/proc/self/status', 'utf8');
  const mask = BigInt(`0x${/^CapBnd:\s*([0-9a-f]+)/m.exec(status)?.[1] ?? '0'}`);
  return ((mask >> SYS_RESOURCE_BIT) & 1n) === 1n;
}

async function findAnchor(docker: Docker, options: ConnectOptions): Promise<string | undefined> {
  const { owner, nodeContainer } = options;
  if (nodeContainer !== undefined) {
    return (await docker.getContainer(nodeContainer).inspect()).Id;
  }
  const label = [`io.wherry.cluster=${owner.cluster}`, `io.wherry.node=${owner.node}`, 'io.wherry.role=anchor'];
  return (await docker.listContainers({ filters: { label } }))[0]?.Id;
}

/** @throws when the engine does not answer */
export async function connectDocker(options: ConnectOptions): Promise<DockerRuntime> {
  const docker = engineAt(options);
  const negativeOomScores = await mayLowerOomScores();
  if (!negativeOomScores) {
    options.logger.warn(
      {},
      'no CAP_SYS_RESOURCE here: containers run without OOM scores below 0, so sandboxes and guaranteed pods are not protected from the kernel',
    );
  }
  const anchor = await findAnchor(docker, options);
  options.logger.info({ anchor, endpoint: options.endpoint }, 'using the Docker engine');
  const [major = 0, minor = 0] = (await docker.version()).ApiVersion.split('.').map(Number);
  const runtime = new DockerRuntime({
    docker,
    clock: options.clock,
    logger: options.logger,
    owner: options.owner,
    anchor,
    anchorPid: anchor === undefined ? undefined : (await docker.getContainer(anchor).inspect()).State.Pid,
    sandboxImage: SANDBOX_IMAGE_REFERENCE,
    negativeOomScores,
    readOnlyIsRecursive: major > 1 || minor >= 44,
    hostMaskedPaths: globSync('/sys/devices/system/cpu/cpu[0-9]*/thermal_throttle'),
    dataRoot: (await docker.info()).DockerRootDir,
    podPidsMax: options.podPidsMax,
    podLimits: options.podLimits,
    logLimits: options.logLimits,
    timeCgroups: options.timeCgroups,
    run: runCommand,
  });
  await runtime.prepare();
  return runtime;
}
