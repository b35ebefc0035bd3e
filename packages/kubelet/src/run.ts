// The kubelet, apart from its machine and sockets.

import { quantityToNumber } from '@wherry/api';
import { configurationOf, FlagError, type FlagValues, type Mitigated, tlsPolicyOf } from '@wherry/daemon';
import { type Gated, isGateOn, messageOf, pick } from '@wherry/formats';
import { ratesInForce } from './apiclient/request-limits.ts';
import type { KubeletAdapters } from './assembly/adapters.ts';
import { failureChoices } from './assembly/mitigations.ts';
import type { KubeletConfig } from './config/kubelet-config.ts';
import { configz } from './config/plan/configz.ts';
import {
  checkTaint,
  isExternalProvider,
  listOf,
  parseLabels,
  parseNodeIps,
  parseTaint,
} from './config/plan/node-flags.ts';
import { configurationProblems } from './config/plan/validation.ts';
import { pullLimitsOf, pullProblems, withPullDefaults } from './config/pull-flags.ts';
import { countCpus, parseReserved, type ReservedAmounts } from './config/reservation.ts';
import { kubeletConfigFormat } from './config-format.ts';
import { ignoredSignals, parseThresholds } from './eviction/plan/eviction.ts';
import { kubeletFlags } from './flags.ts';
import { verificationPolicyOf } from './images/plan/pull-verification.ts';
import { startKubelet } from './kubelet.ts';
import { checkAllowedSysctl } from './podspec/sysctls.ts';
import { accessWarnings, disabledEndpoints, kubeletAccess } from './server/authorize.ts';
import type { Serving } from './server/routes.ts';

export type Flags = FlagValues<typeof kubeletFlags>;

/** @param serve serves the kubelet's port and its health checks */
export async function runKubelet(
  flags: Flags,
  config: KubeletConfig,
  adapters: KubeletAdapters,
  serve: (serving: Serving) => Promise<void>,
): Promise<void> {
  const { client, runtime, clock, logger, metrics } = adapters;
  const { nodeName } = config;
  const { directory, stats, health } = await startKubelet(config, adapters);
  const { pulls, qps } = failureChoices(adapters);
  const inForce = { ...withPullDefaults(flags, pulls), ...ratesInForce(flags, qps) };
  const configuration = { ...configz(config), ...configurationOf(kubeletConfigFormat, kubeletFlags, inForce) };
  const isHollow = flags.runtime === 'hollow';
  const logFolder = isHollow ? undefined : flags['node-log-dir'];
  const servedAt = () => ({ nodeName, directory, runtime, stats, configuration, logFolder, isHollow });
  const access = kubeletAccess(client, clock, flags);
  const allowsAnonymous = flags['anonymous-auth'];
  await serve({
    servedAt,
    access,
    allowsAnonymous,
    disabled: disabledEndpoints(flags),
    health,
    metrics,
    clock,
    logger,
  });
  logger.info({ node: nodeName, ips: config.nodeIps, port: flags.port }, 'kubelet started');
}

/**
 * @returns warnings
 * @throws FlagError
 */
export function checkFlags(flags: Flags, gated: Gated = {}): readonly string[] {
  checkEach(flags);
  const settings = { ...configOf(flags), rotatesServerCertificates: flags['rotate-server-certificates'] };
  const problems = [...configurationProblems(settings, gated), ...pullProblems(flags)];
  if (flags['engine-missing'] && flags.runtime !== 'hollow') {
    problems.push('--engine-missing needs --runtime hollow');
  }
  if (problems.length > 0) {
    throw new FlagError(problems);
  }
  return [...accessWarnings(flags), ...thresholdWarnings(flags), ...certificateWarnings(flags)];
}

function certificateWarnings(flags: Flags): readonly string[] {
  const isHalfAPair = (flags['tls-cert-file'] === undefined) !== (flags['tls-private-key-file'] === undefined);
  if (!isHalfAPair || flags['rotate-server-certificates']) {
    return [];
  }
  return [
    'no serving certificate available for the kubelet, so logs and exec will fail: tlsCertFile (--tls-cert-file) and tlsPrivateKeyFile (--tls-private-key-file) must be given together',
  ];
}

function thresholdWarnings(flags: Flags): readonly string[] {
  const signals = [...flags['eviction-hard'], ...flags['eviction-soft']].map((threshold) => threshold.split('<')[0]);
  return ignoredSignals
    .filter((signal) => signals.includes(signal))
    .map((signal) => `the eviction threshold for ${signal} has no effect: that of nodefs applies`);
}

/** @throws FlagError that names each flag whose value cannot be parsed */
function checkEach(flags: Flags): void {
  const parsers = {
    'eviction-hard': () => parseThresholds(flags['eviction-hard']),
    'eviction-soft': () => parseThresholds(flags['eviction-soft']),
    'eviction-soft-grace-period': () => parseThresholds([], flags['eviction-soft-grace-period']),
    'register-with-taints': () => flags['register-with-taints'].map(parseTaint).map(checkTaint),
    'allowed-unsafe-sysctls': () => flags['allowed-unsafe-sysctls'].map(checkAllowedSysctl),
    'container-log-max-size': () => quantityToNumber(flags['container-log-max-size']),
    'reserved-cpus': () => flags['reserved-cpus'] && countCpus(flags['reserved-cpus']),
    'tls-min-version': () => tlsPolicyOf(pick(flags, 'tls-min-version')),
    'tls-cipher-suites': () => tlsPolicyOf(pick(flags, 'tls-cipher-suites')),
  };
  runParsers(parsers);
  // Each of the two is valid by itself.
  runParsers({ 'eviction-soft': () => parseThresholds(flags['eviction-soft'], flags['eviction-soft-grace-period']) });
}

function runParsers(parsers: Readonly<Record<string, () => unknown>>): void {
  const problems: string[] = [];
  for (const [name, parse] of Object.entries(parsers)) {
    try {
      parse();
    } catch (error) {
      problems.push(`--${name} is invalid: ${messageOf(error)}`);
    }
  }
  if (problems.length > 0) {
    throw new FlagError(problems);
  }
}

function reservedOf(flags: Flags): ReservedAmounts {
  const amounts = parseReserved(pick(flags, 'kube-reserved', 'system-reserved'));
  const cpus = flags['reserved-cpus'];
  return cpus ? { ...amounts, cpuMillis: 1000 * countCpus(cpus) } : amounts;
}

/** @param host its mitigations decide the defaults of some flags */
export function configOf(flags: Flags, host: Mitigated & Gated = {}): KubeletConfig {
  const defaults = failureChoices(host);
  const hardThresholds = parseThresholds(flags['eviction-hard']);
  return {
    nodeName: flags['hostname-override'].trim().toLowerCase(),
    nodeIps: parseNodeIps(flags['node-ip']),
    labels: parseLabels(flags['node-labels']),
    taints: flags['register-with-taints'].map(parseTaint),
    hasCloudProvider: isExternalProvider(flags['cloud-provider']),
    providerId: flags['provider-id'] ?? '',
    register: flags['register-node'],
    rootDirectory: flags['root-dir'],
    resolvConf: flags['resolv-conf'],
    clusterDns: flags['cluster-dns'],
    clusterDomain: flags['cluster-domain'],
    clusterCidrs: listOf(flags['cluster-cidr']),
    podCidrs: listOf(flags['pod-cidr']),
    asksForOverlay: flags['pod-network'] === 'vxlan',
    podsMax: flags['max-pods'],
    podsPerCore: flags['pods-per-core'],
    statusImagesMax: flags['node-status-max-images'],
    cpu: flags.cpu,
    memory: flags.memory,
    capacityDivisor: flags['capacity-divisor'],
    reserved: { amounts: reservedOf(flags), hardThresholds },
    port: flags.port,
    statusCheckMs: flags['node-status-update-frequency'],
    leaseSeconds: flags['node-lease-duration-seconds'],
    runtimeTimeoutMs: flags['runtime-request-timeout'],
    drainMs: flags['service-drain-period'] ?? defaults.drainMs,
    allowedUnsafeSysctls: flags['allowed-unsafe-sysctls'],
    manifestPath: flags['pod-manifest-path'],
    suggestsImageLoad: flags['suggest-image-load'],
    pulls: pullLimitsOf(withPullDefaults(flags, defaults.pulls)),
    imageGc: {
      high: flags['image-gc-high-threshold'] / 100,
      low: flags['image-gc-low-threshold'] / 100,
      ageMsMin: flags['minimum-image-ttl-duration'],
      ageMsMax: flags['image-maximum-gc-age'],
    },
    pullVerification: {
      policy: verificationPolicyOf(flags['image-pull-credentials-verification-policy']),
      allowlist: flags['preloaded-images-verification-allowlist'],
    },
    syncFrequencyMs: flags['sync-frequency'],
    restartBackoffMsMax: flags['max-container-restart-period'],
    hasSeccompDefault: flags['seccomp-default'],
    ignoresStopSignals: !isGateOn(host, 'ContainerStopSignals'),
    eviction: {
      thresholds: [...hardThresholds, ...parseThresholds(flags['eviction-soft'], flags['eviction-soft-grace-period'])],
      transitionMs: flags['eviction-pressure-transition-period'],
      softGraceMs: flags['eviction-max-pod-grace-period'] * 1000,
    },
    shutdown: { allMs: flags['shutdown-grace-period'], criticalMs: flags['shutdown-grace-period-critical-pods'] },
  };
}
