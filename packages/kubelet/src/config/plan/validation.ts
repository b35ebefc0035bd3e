// Rules between settings. Upstream: pkg/kubelet/apis/config/validation/validation.go.
import { formatDuration, type Gated, isGateOn } from '@wherry/formats';
import { allowlistProblem, defaultVerification } from '../../images/plan/pull-verification.ts';
import type { KubeletConfig } from '../kubelet-config.ts';

export interface Settings
  extends Pick<KubeletConfig, 'imageGc' | 'shutdown' | 'pullVerification' | 'restartBackoffMsMax'> {
  readonly rotatesServerCertificates: boolean;
}

/** @returns upstream's messages */
export function configurationProblems(settings: Settings, gated: Gated): string[] {
  const { imageGc, shutdown, restartBackoffMsMax } = settings;
  const { ageMsMin, ageMsMax = 0 } = imageGc;
  const { policy, allowlist } = settings.pullVerification ?? defaultVerification;
  const rules = [
    imageGc.low >= imageGc.high &&
      `imageGCLowThresholdPercent (--image-gc-low-threshold) ${Math.round(imageGc.low * 100)} must be less than imageGCHighThresholdPercent (--image-gc-high-threshold) ${Math.round(imageGc.high * 100)}`,
    shutdown.criticalMs > shutdown.allMs &&
      `shutdownGracePeriodCriticalPods {${formatDuration(shutdown.criticalMs)}} must be <= shutdownGracePeriod {${formatDuration(shutdown.allMs)}}`,
    ageMsMax > 0 &&
      ageMsMax <= ageMsMin &&
      `imageMaximumGCAge ${formatDuration(ageMsMax)} must be greater than imageMinimumGCAge ${formatDuration(ageMsMin)}`,
    restartBackoffMsMax !== undefined &&
      (restartBackoffMsMax < 1_000 || restartBackoffMsMax > 300_000) &&
      `CrashLoopBackOff.MaxContainerRestartPeriod (got: ${restartBackoffMsMax / 1000} seconds) must be set between 1s and 300s`,
    allowlist.length > 0 &&
      policy !== 'NeverVerifyAllowlistedImages' &&
      'can\'t set `preloadedImagesVerificationAllowlist` if `imagePullCredentialsVerificationPolicy` is not "NeverVerifyAllowlistedImages"',
    ...allowlist
      .flatMap((pattern) => allowlistProblem(pattern) ?? [])
      .map((problem) => `invalid image pattern in \`preloadedImagesVerificationAllowlist\`: ${problem}`),
    !isGateOn(gated, 'GracefulNodeShutdown') &&
      shutdown.allMs + shutdown.criticalMs > 0 &&
      'specifying shutdownGracePeriod or shutdownGracePeriodCriticalPods requires feature gate GracefulNodeShutdown',
    !isGateOn(gated, 'RotateKubeletServerCertificate') &&
      settings.rotatesServerCertificates &&
      'serverTLSBootstrap true requires feature gate RotateKubeletServerCertificate',
  ];
  return rules.filter((rule) => rule !== false).map((rule) => `invalid configuration: ${rule}`);
}
