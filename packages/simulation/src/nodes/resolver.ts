// A pod's stub resolver, which works as glibc's does: /etc/hosts, then each name of the search path.
import { parseResolvConf } from '@wherry/kubelet';
import { decode, encode, RECURSION_DESIRED } from 'dns-packet';
import type { Network, NetworkHost } from '../network/network.ts';

export interface ResolverFiles {
  readonly etcHosts: string;
  readonly resolvConf: string;
}

/** What a simulated name server listens with. */
export type DnsService = (request: Buffer) => Promise<Buffer | undefined>;

/** UDP has ports of its own. */
export const udpAddress = (address: string): string => `${address}/udp`;

/** The bits of a response's flags that hold its code. */
const RCODE_MASK = 0xf;
const NOERROR = 0;
const NXDOMAIN = 3;
/** glibc's defaults and limit for the options of resolv.conf. */
const DEFAULT_TIMEOUT_SECONDS = 5;
const DEFAULT_ATTEMPTS = 2;
const ATTEMPTS_MAX = 5;

/**
 * @param routeTo the way to a name server: a string if it refuses, undefined if packets are lost
 * @returns the name that was found, and its IPv4 addresses
 * @throws Error with the code ENOTFOUND or EAI_AGAIN
 */
export async function lookUp(
  name: string,
  files: ResolverFiles,
  network: Network,
  client: NetworkHost,
  routeTo: (server: string) => { readonly from: NetworkHost; readonly address: string } | string | undefined,
): Promise<{ readonly name: string; readonly addresses: readonly string[] }> {
  const lines = files.etcHosts.split('\n').map((line) => line.replace(/#.*/, '').split(/\s+/));
  const [known] = lines.find((words) => words.includes(name, 1)) ?? [];
  if (known !== undefined) {
    return { name, addresses: [known] };
  }
  const { nameservers, searches, options } = parseResolvConf(files.resolvConf);
  const option = (key: string, fallback: number): number =>
    Number(options.findLast((text) => text.startsWith(`${key}:`))?.split(':')[1] ?? fallback);
  const timeoutMs = option('timeout', DEFAULT_TIMEOUT_SECONDS) * 1_000;
  const attempts = Math.min(ATTEMPTS_MAX, option('attempts', DEFAULT_ATTEMPTS));
  const ask = async (candidate: string) => {
    const query = encode({ type: 'query', flags: RECURSION_DESIRED, questions: [{ type: 'A', name: candidate }] });
    for (let attempt = 0; attempt < attempts; attempt++) {
      for (const server of nameservers) {
        const route = routeTo(server);
        if (route === undefined) {
          await client.life.sleep(timeoutMs);
        }
        if (typeof route !== 'object') {
          continue;
        }
        const response = await exchange(network, route.from, route.address, query, timeoutMs);
        if (response === undefined) {
          continue;
        }
        const { flags, answers = [] } = decode(response);
        if (flags !== undefined && [NOERROR, NXDOMAIN].includes(flags & RCODE_MASK)) {
          return answers;
        }
      }
    }
    return undefined;
  };
  const searched = name.endsWith('.') ? [] : searches.map((domain) => `${name}.${domain}`);
  const isQualified = name.split('.').length > option('ndots', 1);
  let code = 'ENOTFOUND';
  for (const candidate of isQualified ? [name, ...searched] : [...searched, name]) {
    const answers = await ask(candidate);
    if (answers === undefined) {
      code = 'EAI_AGAIN';
    }
    const addresses = (answers ?? []).flatMap((answer) => (answer.type === 'A' ? answer.data : []));
    if (addresses.length > 0) {
      return { name: candidate, addresses };
    }
  }
  throw Object.assign(new Error(`getaddrinfo ${code} ${name}`), { code });
}

/**
 * Sends one query over UDP.
 * @returns undefined if nothing listens, or the answer does not come in time
 */
export function exchange(
  network: Network,
  client: NetworkHost,
  address: string,
  query: Buffer,
  timeoutMs: number,
): Promise<Buffer | undefined> {
  if (!network.acknowledges(client, udpAddress(address))) {
    // Nothing sends a lost datagram again.
    return client.life.sleep(timeoutMs).then(() => undefined);
  }
  return new Promise((resolve) => {
    const connection = network.connect<DnsService>(client, udpAddress(address));
    const end = (response?: Buffer): void => {
      timer.cancel();
      connection.close('client');
      resolve(response);
    };
    const timer = client.life.setTimer(timeoutMs, end);
    connection.onClientReset = () => end();
    connection.toServer((service) => {
      void service(query).then((response) => connection.toClient(() => end(response)));
    });
  });
}
