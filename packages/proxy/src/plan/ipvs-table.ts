// Upstream: pkg/proxy/ipvs/proxier.go (syncService, syncEndpoint) and graceful_termination.go.
import { familyOf, formatHostPort, isInCidr } from '@wherry/formats';
import { cidrsOf } from './addresses.ts';
import { endpointsOf } from './difference.ts';
import { endpointKey } from './endpoints.ts';
import { externalAddresses, type ServiceRule, type Target } from './service-rules.ts';
import type { Ranges } from './skeleton.ts';

/** IPVS sees only packets for local addresses, so those of Services are bound to this dummy device. */
export const IPVS_DEVICE = 'kube-ipvs0';

/**
 * The scheduler flag that tells the proxy's virtual servers from those of other programs. No scheduler reads flag-3,
 * but ipvsadm does not print it for those that hash. They need a fallback anyway, for endpoints with weight 0.
 */
const ownFlag = (scheduler: string): string => (['sh', 'mh'].includes(scheduler) ? `${scheduler}-fallback` : 'flag-3');

/** Virtual servers are keyed as ipvsadm names them: `--tcp-service 10.96.0.1:443`. */
export type IpvsTable<Server> = ReadonlyMap<string, Server>;

interface Settings {
  readonly scheduler: string;
  /** The timeout is 0 without session affinity. */
  readonly affinitySeconds: number;
}

export interface WantedServer extends Settings {
  /** The weight of each endpoint. An endpoint with weight 0 keeps its flows, and gets no new ones. */
  readonly weights: ReadonlyMap<string, number>;
}

export interface PresentServer extends Settings {
  readonly isOwn: boolean;
  readonly endpoints: Map<string, { readonly weight: number; readonly connections: number }>;
}

/** The addresses of a rule that belong on the dummy device. */
export function boundAddresses(rule: ServiceRule, nodeAddresses: ReadonlySet<string>): readonly string[] {
  return [rule.clusterIp, ...externalAddresses(rule)].filter((ip) => !nodeAddresses.has(ip));
}

/** The node's addresses, without loopback, link-local ones and those towards pods, which come and go with them. */
export function stableAddresses(local: Iterable<string>, { clusterCidrs }: Ranges): ReadonlySet<string> {
  const others = ['127.0.0.0/8', '::1/128', 'fe80::/10', ...clusterCidrs];
  return new Set([...local].filter((ip) => !others.some((cidr) => isInCidr(ip, cidr))));
}

/** One virtual server for each frontend. Of rules that share one, the first by key wins, as in nftables mode. */
export function virtualServers(
  rules: Iterable<ServiceRule>,
  scheduler: string,
  nodeAddresses: ReadonlySet<string>,
  { nodePortCidrs }: Ranges,
): IpvsTable<WantedServer> {
  const servers = new Map<string, WantedServer>();
  for (const rule of [...rules].sort((a, b) => (a.key < b.key ? -1 : 1))) {
    const { protocol, affinitySeconds, serving = [] } = rule;
    const add = (ip: string, port: number, target: Target): void => {
      const weights = new Map(serving.map((endpoint) => [endpointKey(endpoint), 0]));
      for (const endpoint of endpointsOf(target)) {
        weights.set(endpointKey(endpoint), 1);
      }
      const name = `--${protocol}-service ${formatHostPort(ip, port)}`;
      if (!servers.has(name)) {
        servers.set(name, { scheduler, affinitySeconds, weights });
      }
    };
    add(rule.clusterIp, rule.port, rule.internal);
    for (const ip of externalAddresses(rule)) {
      add(ip, rule.port, rule.external);
    }
    if (rule.nodePort === 0) {
      continue;
    }
    const family = familyOf(rule.clusterIp);
    const chosen = cidrsOf(family, nodePortCidrs);
    for (const ip of nodeAddresses) {
      const isChosen = chosen.length === 0 || chosen.some((cidr) => isInCidr(ip, cidr));
      if (familyOf(ip) === family && isChosen) {
        add(ip, rule.nodePort, rule.external);
      }
    }
  }
  return servers;
}

/** @param text the output of `ipvsadm --list --numeric` */
export function parseIpvs(text: string): IpvsTable<PresentServer> {
  const servers = new Map<string, PresentServer>();
  let endpoints: PresentServer['endpoints'] = new Map();
  for (const line of text.split('\n')) {
    const [kind = '', address = '', ...rest] = line.trim().split(/\s+/);
    if (kind === '->') {
      const [, weight = 0, active = 0, inactive = 0] = rest.map(Number);
      endpoints.set(address, { weight, connections: active + inactive });
      continue;
    }
    endpoints = new Map();
    if (!['TCP', 'UDP', 'SCTP'].includes(kind)) {
      continue;
    }
    const affinitySeconds = Number(/ persistent (\d+)/.exec(line)?.[1] ?? 0);
    const [scheduler = '', flags] = rest;
    const server = { scheduler, affinitySeconds, isOwn: flags === `(${ownFlag(scheduler)})`, endpoints };
    servers.set(`--${kind.toLowerCase()}-service ${address}`, server);
  }
  return servers;
}

/** The options of ipvsadm for a virtual server. */
export function serverOptions({ scheduler, affinitySeconds }: Settings): readonly string[] {
  const options = ['-s', scheduler, '-b', ownFlag(scheduler)];
  if (affinitySeconds > 0) {
    options.push('-p', String(affinitySeconds));
  }
  return options;
}

/**
 * Input for `ipvsadm --restore`. A removed TCP endpoint stays with weight 0 until its last connection has ended.
 * @returns `changes`, in which additions come first so that no server is ever empty, and `drained`, which deletes the
 * removed endpoints that have weight 0 and need not stay any longer
 */
export function ipvsChanges(
  present: IpvsTable<PresentServer>,
  wanted: IpvsTable<WantedServer>,
): { readonly changes: readonly string[]; readonly drained: readonly string[] } {
  const additions: string[] = [];
  const removals: string[] = [];
  const drained: string[] = [];
  for (const [name, { isOwn }] of present) {
    if (isOwn && !wanted.has(name)) {
      removals.push(`-D ${name}`);
    }
  }
  for (const [name, server] of wanted) {
    const old = present.get(name);
    const options = serverOptions(server).join(' ');
    if (old === undefined) {
      additions.push(`-A ${name} ${options}`);
    } else if (!old.isOwn || !hasSameSettings(old, server)) {
      additions.push(`-E ${name} ${options}`);
    }

    for (const [endpoint, weight] of server.weights) {
      const before = old?.endpoints.get(endpoint)?.weight;
      if (before === weight) {
        continue;
      }
      const command = `${before === undefined ? '-a' : '-e'} ${name} -r ${endpoint} -m -w ${weight}`;
      if (weight === 0) {
        removals.push(command);
      } else {
        additions.push(command);
      }
    }

    for (const [endpoint, { weight, connections }] of old?.endpoints ?? []) {
      if (server.weights.has(endpoint)) {
        continue;
      }
      const mustStay = connections !== 0 && name.startsWith('--tcp');
      if (mustStay) {
        if (weight > 0) {
          removals.push(`-e ${name} -r ${endpoint} -m -w 0`);
        }
      } else if (weight === 0) {
        drained.push(`-d ${name} -r ${endpoint}`);
      } else {
        removals.push(`-d ${name} -r ${endpoint}`);
      }
    }
  }
  return { changes: [...additions, ...removals], drained };
}

function hasSameSettings(left: Settings, right: Settings): boolean {
  return left.scheduler === right.scheduler && left.affinitySeconds === right.affinitySeconds;
}
