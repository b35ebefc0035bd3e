import { findIptables, type IptablesVariant, removeIptablesChains } from '@wherry/daemon';
import { IP_FAMILIES } from '@wherry/formats';
import type { Dataplane, ProxyMode } from '../dataplane/dataplane.ts';
import { type IptablesOptions, IptablesRules } from '../dataplane/iptables/iptables-rules.ts';
import { IpvsRules, probeIpvs, removeIpvsRules } from '../dataplane/ipvs/ipvs-rules.ts';
import { KernelDataplane } from '../dataplane/kernel-dataplane.ts';
import { NftablesRules, probeNftables, removeNftablesRules } from '../dataplane/nftables/nftables-rules.ts';
import { LoopbackAddresses } from '../dataplane/userspace/loopback-addresses.ts';
import { UserspaceDataplane, type UserspaceDataplaneOptions } from '../dataplane/userspace/userspace-dataplane.ts';
import { familiesOf } from '../plan/addresses.ts';
import { CHAIN_PREFIX, ownLayout, sampleRules } from '../plan/iptables-rules.ts';

export type DataplaneOptions = IptablesOptions &
  UserspaceDataplaneOptions & { readonly ipvsScheduler: string; readonly hasStrictArp?: boolean };

/** Upstream's words. */
const IPVS_DEPRECATION =
  "The ipvs proxier has been deprecated and will be disabled by default in Kubernetes 1.40 and removed in Kubernetes 1.43. Migrate to the 'nftables' proxier instead.";

/**
 * Creates the requested data plane. `auto` takes the first of nftables, iptables and userspace that works on this
 * machine. Rules that an earlier run left in another mode are removed.
 * @throws when an explicitly requested mode cannot work; no rule is changed then
 */
export async function chooseDataplane(wanted: ProxyMode | 'auto', options: DataplaneOptions): Promise<Dataplane> {
  const { logger } = options;
  const { dataplane, iptables, passedOver } = await probe(wanted, options);
  const fields = { mode: dataplane.mode, program: iptables, passedOver };
  logger[passedOver.length === 0 ? 'info' : 'warn'](fields, `using proxy mode ${dataplane.mode}`);
  if (dataplane.mode === 'ipvs') {
    logger.warn({ scheduler: options.ipvsScheduler }, IPVS_DEPRECATION);
  }
  for (const error of await removeRules(options, dataplane.mode, iptables)) {
    logger.warn({ err: error }, 'cannot remove the rules of another proxy mode');
  }
  return dataplane;
}

interface Choice {
  readonly dataplane: Dataplane;
  readonly iptables?: IptablesVariant;
  /** Why each preferred mode was rejected. */
  readonly passedOver: readonly string[];
}

async function probe(wanted: ProxyMode | 'auto', options: DataplaneOptions): Promise<Choice> {
  const { run, ranges, localAddresses } = options;
  const podFamilies = familiesOf(ranges.clusterCidrs);
  const nodeFamilies = familiesOf(localAddresses());
  const common = IP_FAMILIES.filter((family) => podFamilies.has(family) && nodeFamilies.has(family));
  const families = common.length > 0 ? common : (['IPv4'] as const);
  const passedOver: string[] = [];
  if (wanted === 'auto' || wanted === 'nftables') {
    const found = await probeNftables(run, families);
    if (typeof found === 'string') {
      return { dataplane: new KernelDataplane(new NftablesRules(options, found), options), passedOver };
    }
    passedOver.push(found.reason);
  }
  if (wanted === 'ipvs') {
    const found = (await probeIpvs(run, options.ipvsScheduler)) ?? (await probeNftables(run, families));
    if (typeof found === 'string') {
      const rules = new IpvsRules(
        options,
        new NftablesRules(options, found),
        options.ipvsScheduler,
        options.hasStrictArp,
      );
      return { dataplane: new KernelDataplane(rules, options), passedOver };
    }
    passedOver.push(found.reason);
  }
  if (wanted === 'auto' || wanted === 'iptables') {
    const withAffinity = await findIptables(run, families, CHAIN_PREFIX, sampleRules({ hasAffinity: true }));
    const hasAffinity = typeof withAffinity === 'string';
    const found = hasAffinity
      ? withAffinity
      : await findIptables(run, families, CHAIN_PREFIX, sampleRules({ hasAffinity }));
    if (typeof found === 'string') {
      if (!hasAffinity) {
        options.logger.warn(
          { reason: withAffinity.reason },
          'session affinity has no effect: the kernel lacks xt_recent',
        );
      }
      const dataplane = new KernelDataplane(new IptablesRules(options, found, hasAffinity), options);
      return { dataplane, iptables: found, passedOver };
    }
    passedOver.push(found.reason);
  }
  if (wanted === 'auto' || wanted === 'userspace') {
    return { dataplane: new UserspaceDataplane(options), passedOver };
  }
  throw new Error(`Cannot use --proxy-mode=${wanted}: ${passedOver.join()}. --proxy-mode=auto chooses one that works`);
}

/**
 * Removes the rules and addresses of all modes except the one in use.
 * @returns the errors; one does not stop the others
 */
export async function removeRules(
  { run, layout = ownLayout }: Pick<IptablesOptions, 'run' | 'layout'>,
  inUse?: ProxyMode,
  iptables?: IptablesVariant,
): Promise<Error[]> {
  const removals: Promise<unknown>[] = [];
  // IPVS mode uses the nftables table too.
  if (inUse !== 'nftables' && inUse !== 'ipvs') {
    removals.push(removeNftablesRules(run));
  }
  if (inUse !== 'ipvs') {
    removals.push(removeIpvsRules(run));
  }
  removals.push(removeIptablesChains(run, layout.prefixes, iptables));
  if (inUse !== 'userspace') {
    removals.push(new LoopbackAddresses(run).removeAll());
  }
  const outcomes = await Promise.allSettled(removals);
  return outcomes.flatMap((outcome) => (outcome.status === 'rejected' ? [outcome.reason] : []));
}
