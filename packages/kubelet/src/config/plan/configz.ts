// The response of /configz: the fields of upstream's KubeletConfiguration that this kubelet has.
import { quantityOf } from '@wherry/api';
import { formatDuration } from '@wherry/formats';
import type { Threshold } from '../../eviction/plan/eviction.ts';
import type { KubeletConfig } from '../kubelet-config.ts';

function thresholdText({ min }: Threshold): string {
  return 'share' in min ? `${Number((min.share * 100).toFixed(3))}%` : quantityOf(min.amount, 'binarySI');
}

function textsBySignal(thresholds: readonly Threshold[], text: (threshold: Threshold) => string): object {
  return Object.fromEntries(thresholds.map((threshold) => [threshold.alias ?? threshold.signal, text(threshold)]));
}

export function configz(config: KubeletConfig): object {
  const { eviction, imageGc, manifestPath, podCidrs, shutdown } = config;
  const soft = eviction.thresholds.filter(({ graceMs }) => graceMs > 0);
  return {
    ...(manifestPath !== undefined && { staticPodPath: manifestPath }),
    port: config.port,
    clusterDomain: config.clusterDomain,
    clusterDNS: config.clusterDns,
    resolvConf: config.resolvConf,
    ...(podCidrs.length > 0 && { podCIDR: podCidrs.join() }),
    maxPods: config.podsMax,
    registerNode: config.register,
    nodeStatusUpdateFrequency: formatDuration(config.statusCheckMs),
    nodeLeaseDurationSeconds: config.leaseSeconds,
    allowedUnsafeSysctls: config.allowedUnsafeSysctls,
    imageGCHighThresholdPercent: Math.round(imageGc.high * 100),
    imageGCLowThresholdPercent: Math.round(imageGc.low * 100),
    imageMinimumGCAge: formatDuration(imageGc.ageMsMin),
    evictionHard: textsBySignal(
      eviction.thresholds.filter(({ graceMs }) => graceMs === 0),
      thresholdText,
    ),
    evictionSoft: textsBySignal(soft, thresholdText),
    evictionSoftGracePeriod: textsBySignal(soft, ({ graceMs }) => formatDuration(graceMs)),
    evictionPressureTransitionPeriod: formatDuration(eviction.transitionMs),
    evictionMaxPodGracePeriod: eviction.softGraceMs / 1000,
    shutdownGracePeriod: formatDuration(shutdown.allMs),
    shutdownGracePeriodCriticalPods: formatDuration(shutdown.criticalMs),
  };
}
