import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { repository } from '../../harness/repository.ts';
import { run, succeed } from '../../harness/run.ts';

/**
 * A LAN on this machine: each host is a network namespace, connected by a bridge in another namespace, so that this
 * machine's firewall neither sees their traffic nor changes. Names are fixed, so that the leftovers of an earlier run
 * can be found.
 */
export interface HostPlace {
  readonly name: string;
  readonly address: string;
  readonly ipv6: string;
  readonly namespace: string;
  /** The parent of its cgroup, for a host of another network than this LAN. */
  readonly parentGroup?: string;
}

const switchNamespace = 'wherry-lan';
/** This machine's link to the bridge, through which it reaches the hosts. */
const ownLink = 'wherry-lan';
const network = '10.213.77';
/** An unused address: Services need a default route, but it must lead nowhere. */
const gateway = `${network}.254`;
const ipv6Network = 'fd00:10:213:77::';
const ipv6Gateway = `${ipv6Network}fe`;

export const places: readonly HostPlace[] = [1, 2, 3].map((number) => ({
  name: `host-${number}`,
  address: `${network}.${10 + number}`,
  ipv6: `${ipv6Network}${10 + number}`,
  namespace: `wherry-host-${number}`,
}));

/** A fourth host, for a load balancer. */
export const balancerPlace: HostPlace = {
  name: 'balancer',
  address: `${network}.10`,
  ipv6: `${ipv6Network}10`,
  namespace: 'wherry-balancer',
};

/** A command prefix that runs a program on a host. */
export const onHost = ({ namespace }: HostPlace): readonly string[] => [
  'nsenter',
  `--net=/run/netns/${namespace}`,
  '--',
];

export async function buildLan(): Promise<void> {
  await ip(['netns', 'add', switchNamespace]);
  await ip(['-n', switchNamespace, 'link', 'add', 'lan', 'type', 'bridge']);
  await ip(['-n', switchNamespace, 'link', 'set', 'lan', 'up']);
  await ip(['link', 'add', ownLink, 'type', 'veth', 'peer', 'name', 'own', 'netns', switchNamespace]);
  await ip(['-n', switchNamespace, 'link', 'set', 'own', 'master', 'lan', 'up']);
  await ip(['addr', 'add', `${network}.1/24`, 'dev', ownLink]);
  await ip(['link', 'set', ownLink, 'up']);
  for (const place of [...places, balancerPlace]) {
    await plugIn(place);
  }
}

async function plugIn({ name, namespace, address, ipv6 }: HostPlace): Promise<void> {
  await ip(['netns', 'add', namespace]);
  await ip(['link', 'add', 'eth0', 'netns', namespace, 'type', 'veth', 'peer', name, 'netns', switchNamespace]);
  await ip(['-n', switchNamespace, 'link', 'set', name, 'master', 'lan', 'up']);
  await ip(['-n', namespace, 'addr', 'add', `${address}/24`, 'dev', 'eth0']);
  await ip(['-n', namespace, 'addr', 'add', `${ipv6}/64`, 'dev', 'eth0', 'nodad']);
  for (const link of ['lo', 'eth0']) {
    await ip(['-n', namespace, 'link', 'set', link, 'up']);
  }
  for (const way of [gateway, ipv6Gateway]) {
    await ip(['-n', namespace, 'route', 'add', 'default', 'via', way]);
  }
  for (const [key, value] of shippedSettings()) {
    const path = `/proc/sys/${key.replaceAll('.', '/')}`;
    await succeed('nsenter', [`--net=/run/netns/${namespace}`, '--', 'sh', '-c', `echo ${value} > ${path}`]);
  }
}

/** Sets the bridge side of a host's only link down or up. The host's processes keep running and are not notified. */
export async function setCable({ name }: HostPlace, state: 'up' | 'down'): Promise<void> {
  await ip(['-n', switchNamespace, 'link', 'set', name, state]);
}

/** The settings of the file that real hosts install in /etc/sysctl.d. */
function shippedSettings(): readonly (readonly [key: string, value: string])[] {
  const text = readFileSync(join(repository, 'deploy/systemd/90-wherry.conf'), 'utf8');
  return [...text.matchAll(/^([a-z0-9_.]+) = (\d+)$/gm)].map(([, key = '', value = '']) => [key, value]);
}

/** Removes the LAN, even if it is incomplete. */
export async function removeLan(): Promise<void> {
  if ((await run('ip', ['link', 'show', ownLink])).code === 0) {
    await ip(['link', 'del', ownLink]);
  }
  const present = (await succeed('ip', ['netns', 'list'])).split('\n').map((line) => line.split(' ')[0]);
  for (const namespace of [switchNamespace, ...[...places, balancerPlace].map((place) => place.namespace)]) {
    if (present.includes(namespace)) {
      await ip(['netns', 'del', namespace]);
    }
  }
}

async function ip(args: readonly string[]): Promise<void> {
  await succeed('ip', args);
}
