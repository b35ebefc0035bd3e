import { lookup } from 'node:dns/promises';
import { existsSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { SocketAddress } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { Logger } from '@wherry/daemon';
import { familyOf } from '@wherry/formats';
import { unlessMissing } from './errors.ts';
import { chooseNodeAddress } from './plan/node-address.ts';

const unspecified = { IPv4: '0.0.0.0', IPv6: '::' };

/** Replaces an address that the host does not have with the unspecified one. Upstream too logs it, and runs on. */
export function withoutForeignAddresses(given: readonly string[], logger: Logger): readonly string[] {
  const own = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));
  return given.map((ip) => {
    const any = unspecified[familyOf(ip)];
    if (ip === any || own.includes(ip) || isOnLinkWithoutCarrier(ip)) {
      return ip;
    }
    const err = `failed to validate nodeIP: node IP: "${ip}" not found in the host's network interfaces`;
    logger.error({ err }, 'Failed to set some node status fields');
    return any;
  });
}

/** Go lists the addresses of such a link, and Node.js does not. A kubelet that starts without its cable must run. */
function isOnLinkWithoutCarrier(ip: string): boolean {
  const table = (name: string) => (existsSync(`/proc/net/${name}`) ? readFileSync(`/proc/net/${name}`, 'utf8') : '');
  if (familyOf(ip) === 'IPv4') {
    return [...table('fib_trie').matchAll(/-- (\S+)\n +\/32 host LOCAL/g)].some(([, address]) => address === ip);
  }
  const canonical = (address: string) => new SocketAddress({ address, family: 'ipv6' }).address;
  const own = table('if_inet6').match(/^[\da-f]{32}/gm) ?? [];
  return own.some((digits) => canonical(digits.replace(/.{4}(?!$)/g, '$&:')) === canonical(ip));
}

/**
 * @param given an address of --node-ip. `0.0.0.0` and `::` stand for the host's own, preferably of that family.
 * @throws Error when the host has none
 */
export async function nodeAddress(given: string, nodeName: string): Promise<string> {
  if (given !== unspecified[familyOf(given)]) {
    return given;
  }
  // The name of a node need not resolve.
  const resolved = await lookup(nodeName, { all: true }).catch(() => []);
  const ofName = resolved.map(({ address }) => address);
  const ofInterfaces = new Map(
    Object.entries(networkInterfaces()).map(([name, all = []]) => [name, all.map(({ address }) => address)]),
  );
  const routes = { IPv4: await routeTable('route'), IPv6: await routeTable('ipv6_route') };
  const address = chooseNodeAddress({ ofName, ofInterfaces, routes }, familyOf(given));
  if (address !== undefined) {
    return address;
  }
  throw new Error(`can't get ip address of node ${nodeName}: no default routes found. Give it with --node-ip`);
}

async function routeTable(name: string): Promise<string> {
  return (await readFile(`/proc/net/${name}`, 'utf8').catch(unlessMissing)) ?? '';
}
