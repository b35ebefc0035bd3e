import { isIP } from 'node:net';
import { hostname } from 'node:os';
import type { CommandLine } from '@wherry/daemon';
import { familyOf } from '@wherry/formats';
import { proxyConfigFormat } from './config-format.ts';
import { cidrsOfWord, type Flags, fixedProxyFlags, PRIMARY, proxyFlags } from './flags.ts';
import { failureChoices } from './mitigations.ts';
import { cidrOf } from './plan/addresses.ts';

const UPSTREAM_SYNC_PERIOD_MS = 30_000;

export const proxyCommandLine: CommandLine<typeof proxyFlags> = {
  name: 'kube-proxy',
  standIn: {
    program: 'kube-proxy',
    defaults: () => ({
      'hostname-override': hostname().toLowerCase(),
      'proxy-mode': 'iptables',
      'iptables-sync-period': UPSTREAM_SYNC_PERIOD_MS,
      'nftables-sync-period': UPSTREAM_SYNC_PERIOD_MS,
      'ipvs-sync-period': UPSTREAM_SYNC_PERIOD_MS,
      'network-policy': false,
    }),
  },
  flags: proxyFlags,
  fixedFlags: fixedProxyFlags,
  configFormat: proxyConfigFormat,
  check,
};

function check(flags: Flags): readonly string[] {
  if (flags['proxy-mode'] === 'ipvs' && !/^[a-z]+$/.test(flags['ipvs-scheduler'])) {
    throw new Error(`--ipvs-scheduler is "${flags['ipvs-scheduler']}", which is not a name such as rr, lc or sh`);
  }
  if (!flags.services && !flags['network-policy']) {
    throw new Error('With --services=false and --network-policy=false there is nothing to do');
  }
  // This call throws if the request limit is not valid.
  failureChoices(flags, {});
  checkCidrs('cluster-cidr', flags['cluster-cidr']);
  checkCidrs(
    'nodeport-addresses',
    flags['nodeport-addresses'].filter((given) => given !== PRIMARY && !cidrsOfWord.has(given)),
  );
  return [];
}

function checkCidrs(flag: string, given: readonly string[]): void {
  const wrong = given.find((text) => cidrOf(familyOf(text), text) === undefined);
  if (wrong !== undefined) {
    throw new Error(`--${flag} contains "${wrong}", which is not a CIDR`);
  }
}

/** Fills in what depends on other flags. Upstream: cmd/kube-proxy/app, platformApplyDefaults. */
export function completeFlags(flags: Flags): Flags {
  // As in Go, `:10256` means all addresses. As upstream, an address alone has the default port.
  const withPort = (flag: 'healthz-bind-address' | 'metrics-bind-address'): string => {
    const given = flags[flag].replace(/^:(?=\d+$)/, '0.0.0.0:');
    const address = given.includes(':') ? `[${given}]` : given;
    return isIP(given) ? proxyFlags[flag].default.replace(/^[^:]+/, address) : given;
  };
  const isPrimaryOnly =
    flags['kube-rules'] && flags['proxy-mode'] === 'nftables' && flags['nodeport-addresses'].length === 0;
  return {
    ...flags,
    'healthz-bind-address': withPort('healthz-bind-address'),
    'metrics-bind-address': withPort('metrics-bind-address'),
    ...(isPrimaryOnly && { 'nodeport-addresses': [PRIMARY] }),
  };
}
