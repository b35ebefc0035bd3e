// Rules for configuration files that the flags do not have, mostly between fields that this kubelet does not act on.
// Upstream: pkg/kubelet/apis/config/validation/validation.go, and ParseThresholdConfig in pkg/kubelet/eviction.
import {
  type Gated,
  isGateOn,
  isList,
  isObject,
  type Json,
  type JsonObject,
  parseDuration,
  parseIp,
} from '@wherry/formats';
import { isKnownSignal } from '../../eviction/plan/eviction.ts';

/** Go's HTTP/2 server needs one of them. */
const HTTP2_SUITE = /TLS_ECDHE_(RSA|ECDSA)_WITH_AES_128_GCM_SHA256/;

const keysOf = (map: Json | undefined): readonly string[] => (map && isObject(map) ? Object.keys(map) : []);
const millisecondsOf = (field: Json | undefined): number | undefined =>
  typeof field === 'string' ? parseDuration(field) : undefined;

/**
 * @param file the merged files, whose fields have the right types
 * @param flags those of the command line
 * @returns upstream's messages
 */
export function fileProblems(
  file: JsonObject,
  flags: Readonly<Record<string, unknown>>,
  gated: Gated,
): readonly string[] {
  const { enforceNodeAllocatable = null, shutdownGracePeriodByPodPriority: byPriority = null } = file;
  const enforced = isList(enforceNodeAllocatable) ? enforceNodeAllocatable : ['pods'];
  const periods = ['shutdownGracePeriod', 'shutdownGracePeriodCriticalPods'].map((name) => ({
    name,
    ms: millisecondsOf(file[name]) ?? 0,
  }));
  const gracesOfFlag = (flags['eviction-soft-grace-period'] ?? []) as readonly string[];
  const graces = [
    ...keysOf(file['evictionSoftGracePeriod']),
    ...gracesOfFlag.map((item) => item.split('=')[0]?.trim()),
  ];
  const quotaPeriodMs = millisecondsOf(file['cpuCFSQuotaPeriod']) ?? 100;
  const suites = String(file['tlsCipherSuites'] ?? '');
  const rules = [
    Boolean(file['address']) && parseIp(String(file['address'])) === undefined && 'address must be an IP address',
    suites !== '' &&
      !HTTP2_SUITE.test(suites) &&
      (flags['tls-min-version'] ?? file['tlsMinVersion']) !== 'VersionTLS13' &&
      'tlsCipherSuites needs TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 or TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, unless tlsMinVersion is VersionTLS13',
    ...keysOf(file['evictionMinimumReclaim']).map(
      (signal) => !isKnownSignal(signal) && `evictionMinimumReclaim has the unsupported eviction signal ${signal}`,
    ),
    file['cgroupsPerQOS'] === false &&
      flags['enforce-node-allocatable'] === undefined &&
      enforced.includes('pods') &&
      'cgroupsPerQOS (--cgroups-per-qos) must be set to true when "pods" contained in enforceNodeAllocatable (--enforce-node-allocatable)',
    enforced.includes('none') &&
      enforced.length > 1 &&
      'enforceNodeAllocatable (--enforce-node-allocatable) may not contain additional enforcements when "none" is specified',
    new Set(enforced).size < enforced.length &&
      'duplicated enforcements in enforceNodeAllocatable (--enforce-node-allocatable)',
    Boolean(file['systemCgroups']) &&
      !file['cgroupRoot'] &&
      !flags['cgroup-root'] &&
      'systemCgroups (--system-cgroups) was specified and cgroupRoot (--cgroup-root) was not specified',
    quotaPeriodMs !== 100 &&
      !isGateOn(gated, 'CustomCPUCFSQuotaPeriod') &&
      'cpuCFSQuotaPeriod (--cpu-cfs-quota-period) requires feature gate CustomCPUCFSQuotaPeriod',
    (quotaPeriodMs < 1 || quotaPeriodMs > 1_000) &&
      'cpuCFSQuotaPeriod (--cpu-cfs-quota-period) must be between 1ms and 1sec, inclusive',
    file['enableSystemLogQuery'] === true &&
      !isGateOn(gated, 'NodeLogQuery') &&
      'NodeLogQuery feature gate is required for enableSystemLogQuery',
    file['enableSystemLogQuery'] === true &&
      file['enableSystemLogHandler'] === false &&
      'enableSystemLogHandler is required for enableSystemLogQuery',
    (millisecondsOf(file['containerLogMonitorInterval']) ?? 3_000) < 3_000 &&
      'containerLogMonitorInterval must be a positive time duration greater than or equal to 3s',
    ...periods.map(({ name, ms }) => ms !== 0 && ms < 1_000 && `${name} must be either zero or otherwise >= 1 sec`),
    isList(byPriority) &&
      byPriority.length > 0 &&
      periods.some(({ ms }) => ms > 0) &&
      'Cannot specify both shutdownGracePeriodByPodPriority and shutdownGracePeriod at the same time',
    ...keysOf(file['evictionSoft']).map(
      (signal) =>
        !graces.includes(signal) &&
        !['0%', '100%'].includes(String((file['evictionSoft'] as JsonObject)[signal])) &&
        `evictionSoft: grace period must be specified for the soft eviction threshold ${signal}, in evictionSoftGracePeriod`,
    ),
  ];
  return rules.filter((rule) => rule !== false).map((rule) => `invalid configuration: ${rule}`);
}
