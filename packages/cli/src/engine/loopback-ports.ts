// Before version 28, Docker lets other hosts on its link reach a port that it publishes on 127.0.0.1.
// Without root on that host, only the container can refuse them.
import { assert } from '@wherry/formats';
import type Docker from 'dockerode';
import { type EngineInfo, readEngineInfo, unlessMissing } from './docker.ts';
import { isRootless, productOf } from './products.ts';

const CLIENTS = 'WHERRY_CLIENTS';

/** A rootless engine and those of desktops publish ports through a process, and their clients can have any source address. */
export function exposesLoopbackPorts(info: EngineInfo): boolean {
  const isForwarded = isRootless(info) || /Desktop|OrbStack/.test(info.OperatingSystem);
  return productOf(info) === 'Docker' && !isForwarded && Number.parseInt(info.ServerVersion, 10) < 28;
}

/** The variable with which a container accepts only clients of its own network, if the engine needs that. */
export async function clientsSetting(docker: Docker, network: string): Promise<readonly string[]> {
  if (!exposesLoopbackPorts(await readEngineInfo(docker))) {
    return [];
  }
  const { IPAM } = await docker.getNetwork(network).inspect();
  const subnet = IPAM?.Config?.find(({ Subnet }) => Subnet?.includes('.'))?.Subnet;
  assert(subnet !== undefined, () => `the network ${network} has no IPv4 subnet`);
  return [`${CLIENTS}=${subnet}`];
}

/** Whether the container runs without that variable, as one of an earlier release does. */
export async function acceptsAnyClient(container: Docker.Container): Promise<boolean> {
  const found = await unlessMissing(container.inspect());
  return found?.State.Running === true && !found.Config.Env.some((variable) => variable.startsWith(`${CLIENTS}=`));
}
