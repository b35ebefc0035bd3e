// Connects to a CRI runtime and sets up the node's cgroups. Loaded only when needed, since it brings protobufjs.
import { readFileSync } from 'node:fs';
import { messageOf } from '@wherry/formats';
import { prepareNodeCgroups } from '../../cgroups/node-cgroups.ts';
import { cgroupMounts } from '../../cgroups/plan/resource-usage.ts';
import { cgroupVersion } from '../../cgroups/pod-cgroups.ts';
import { runCommand } from '../../host/commands.ts';
import type { ConnectOptions } from '../docker/connect.ts';
import { CriClient, unlessUnimplemented } from './cri-client.ts';
import { CriRuntime, type CriRuntimeOptions } from './cri-runtime.ts';
import { runningPodUids } from './statuses.ts';

export interface CriOptions
  extends ConnectOptions,
    Pick<CriRuntimeOptions, 'podLogsDirectory' | 'logLimits' | 'logCheckMs' | 'adoptsPods'> {
  readonly requestMs: number;
  /** Applies if the runtime does not report its own. */
  readonly cgroupDriver: string;
}

/** The value of SYSTEMD in CRI's CgroupDriver enum. */
const SYSTEMD = 0;

/** @throws when the runtime does not answer */
export async function connectCri(options: CriOptions): Promise<CriRuntime> {
  const { endpoint, owner, nodeContainer, podPidsMax, logger } = options;
  const client = new CriClient(endpoint.replace(/^unix:\/\//, ''), options.requestMs, options.clock, options.logger);
  try {
    const { name, version } = await client.call('Version');
    const { features } = await client.call('Status');
    const isSystemd = await usesSystemd(client, options.cgroupDriver);
    const mounts = cgroupMounts(readFileSync('/proc/self/mountinfo', 'utf8'));
    const groups = await prepareNodeCgroups({
      mounts,
      podPidsMax,
      node: options.podLimits,
      isSystemd,
      ancestors: [],
      virtualNode: nodeContainer === undefined ? undefined : owner,
      run: runCommand,
      logger,
    }).catch((error: unknown) => {
      const why = messageOf(error);
      logger.warn({ why }, 'pods get no cgroups of their own: pod limits apply to each container separately');
      return undefined;
    });
    const runtime = new CriRuntime({
      ...options,
      client,
      name,
      groups,
      hasGroupsPolicy: features?.supplementalGroupsPolicy === true,
      ownsMachine: nodeContainer === undefined,
      isCgroupV2: cgroupVersion(mounts) === 2,
    });
    await runtime.checkNetwork();
    const running = await runningPodUids(client);
    await groups?.removeOrphans((uid) => running.has(uid));
    logger.info({ endpoint, runtime: name, version }, 'using a CRI runtime');
    return runtime;
  } catch (error) {
    client[Symbol.dispose]();
    throw error;
  }
}

/** The runtime's cgroup driver wins over the configured one, which is for runtimes that do not tell theirs. */
export async function usesSystemd(client: Pick<CriClient, 'call'>, configured: string | undefined): Promise<boolean> {
  const driver = (await client.call('RuntimeConfig').catch(unlessUnimplemented))?.linux?.value;
  return driver === undefined ? configured === 'systemd' : driver === SYSTEMD;
}
