// Rules for the configuration file that the flags do not have. Upstream: pkg/proxy/apis/config/validation/validation.go.
import { familyOf, type Json, type JsonObject, parseDuration, parseHostPort, parseIp } from '@wherry/formats';
import { cidrOf } from './addresses.ts';

/** Upstream's defaults. */
const SYNC_PERIOD_MS = 30_000;
const minSyncPeriodsMs: Readonly<Record<string, number>> = { iptables: 1_000, nftables: 1_000, ipvs: 0 };

function isBindAddress(text: string): boolean {
  if (parseIp(text) !== undefined) {
    return true;
  }
  const address = parseHostPort(text, 0);
  return address !== undefined && address.port > 0 && parseIp(address.host) !== undefined;
}

/**
 * @param file its fields have the right types
 * @returns problems, each of which names its field
 */
export function fileProblems(file: JsonObject): readonly string[] {
  const at = (path: string): Json =>
    path.split('.').reduce<Json>((object, key) => (object as JsonObject | null)?.[key] ?? null, file);
  const text = (path: string): string => String(at(path) ?? '');
  const list = (path: string): readonly string[] => (text(path) === '' ? [] : text(path).split(','));
  const mode = text('mode') || 'iptables';
  const syncMs = parseDuration(text(`${mode}.syncPeriod`)) || SYNC_PERIOD_MS;
  const minSyncMs = parseDuration(text(`${mode}.minSyncPeriod`)) || (minSyncPeriodsMs[mode] ?? 0);
  const detectedBy = { BridgeInterface: 'bridgeInterface', InterfaceNamePrefix: 'interfaceNamePrefix' }[
    text('detectLocalMode')
  ];
  const rules = [
    text('bindAddress') !== '' && parseIp(text('bindAddress')) === undefined && 'bindAddress must be an IP address',
    ...['healthzBindAddress', 'metricsBindAddress'].map(
      (path) => text(path) !== '' && !isBindAddress(text(path)) && `${path} "${text(path)}" must be IP:port`,
    ),
    minSyncMs < 0 && `${mode}.minSyncPeriod must be greater than or equal to 0`,
    minSyncMs > syncMs && `${mode}.syncPeriod must be greater than or equal to ${mode}.minSyncPeriod`,
    new Set(list('clusterCIDR').map(familyOf)).size < list('clusterCIDR').length &&
      'clusterCIDR must be either a single CIDR or a dual-stack pair of CIDRs',
    list('nodePortAddresses').some((each, index, all) => !each.includes('/') && all.indexOf(each) < index) &&
      'nodePortAddresses has a keyword twice',
    detectedBy !== undefined &&
      text(`detectLocal.${detectedBy}`) === '' &&
      `detectLocalMode ${text('detectLocalMode')} needs detectLocal.${detectedBy}`,
    mode === 'ipvs' &&
      list('ipvs.excludeCIDRs').some((range) => cidrOf(familyOf(range), range) === undefined) &&
      'ipvs.excludeCIDRs must be valid CIDRs',
  ];
  return rules.filter((rule) => rule !== false).map((rule) => `invalid configuration: ${rule}`);
}
