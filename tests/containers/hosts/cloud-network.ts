// Hosts as a cloud has them: in two subnets, whose network passes only the hosts' own addresses.
import { existsSync } from 'node:fs';
import { run, succeed } from '../../harness/run.ts';
import type { HostPlace } from './lan.ts';

const router = 'wherry-cloud';
/** This machine's link to the first subnet. */
const ownLink = 'wherry-cloud';
/** Less than Ethernet's, as on several clouds. */
export const LINK_MTU = 1460;
export const CLOUD_GROUP = '/wherry-cloud';

export const placeAt = (name: string, subnet: number, host: number): HostPlace => ({
  name,
  address: `10.213.${subnet}.${host}`,
  ipv6: `fd00:10:213:${subnet}::${host}`,
  namespace: `wherry-${name}`,
  parentGroup: CLOUD_GROUP,
});

export const cloudPlaces = [placeAt('vm-1', 81, 11), placeAt('vm-2', 81, 12), placeAt('vm-3', 82, 13)];
const subnetOf = ({ address }: HostPlace) => address.split('.')[2];

/** Fragments are dropped too, so that a wrong MTU shows. */
const rules = `table bridge cloud {
  chain blocked {}
  chain prerouting {
    type filter hook prerouting priority -300;
    ip saddr != 10.213.80.0/22 drop
    ip daddr != 10.213.80.0/22 drop
    ip6 saddr fd00:10:244::/56 drop
    ip6 daddr fd00:10:244::/56 drop
    ip frag-off & 0x3fff != 0 drop
    exthdr frag exists drop
    jump blocked
  }
}`;

const ip = (namespace: string, ...commands: string[]) =>
  succeed('ip', ['-n', namespace, '-batch', '-'], { input: commands.join('\n') });
export const inRouter = (...command: string[]) => succeed('ip', ['netns', 'exec', router, ...command]);

export async function buildCloud(): Promise<void> {
  await succeed('ip', ['netns', 'add', router]);
  await inRouter('sysctl', '-qw', 'net.ipv4.ip_forward=1', 'net.ipv6.conf.all.forwarding=1');
  await inRouter('nft', rules);
  for (const subnet of [81, 82]) {
    const addresses = [`10.213.${subnet}.254/24`, `fd00:10:213:${subnet}::fe/64 nodad`];
    const bridge = `subnet-${subnet}`;
    await ip(router, `link add ${bridge} up type bridge`, ...addresses.map((one) => `addr add ${one} dev ${bridge}`));
  }
  const own = [`link add ${ownLink} mtu ${LINK_MTU} up type veth peer own mtu ${LINK_MTU} netns ${router}`];
  await succeed('ip', ['-batch', '-'], { input: [...own, `addr add 10.213.81.1/24 dev ${ownLink}`].join('\n') });
  await ip(router, 'link set own master subnet-81 up');
  for (const place of cloudPlaces) {
    const { name, namespace } = place;
    await succeed('ip', ['netns', 'add', namespace]);
    await ip(router, `link add ${name} mtu ${LINK_MTU} type veth peer eth0 mtu ${LINK_MTU} netns ${namespace}`);
    await ip(router, `link set ${name} master subnet-${subnetOf(place)} up`);
    await ip(namespace, 'link set lo up', 'link set eth0 up');
    await setAddresses(place);
  }
}

export async function setAddresses(place: HostPlace): Promise<void> {
  await ip(
    place.namespace,
    'addr flush dev eth0 scope global',
    `addr add ${place.address}/24 dev eth0`,
    `addr add ${place.ipv6}/64 dev eth0 nodad`,
    `route replace default via 10.213.${subnetOf(place)}.254`,
    `route replace default via fd00:10:213:${subnetOf(place)}::fe`,
  );
}

/** Removes the network, even if it is incomplete. */
export async function removeCloud(): Promise<void> {
  if ((await run('ip', ['link', 'show', ownLink])).code === 0) {
    await succeed('ip', ['link', 'del', ownLink]);
  }
  for (const namespace of [router, ...cloudPlaces.map((place) => place.namespace)]) {
    if (existsSync(`/run/netns/${namespace}`)) {
      await succeed('ip', ['netns', 'del', namespace]);
    }
  }
}
