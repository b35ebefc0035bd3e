// Grace periods, and the order in which a pod's containers stop.
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_container.go, killContainer.
import type { Container, Pod, Probe } from '@wherry/api';
import { isSidecar } from '@wherry/api';
import type { RuntimeContainer, RuntimePod } from '../../runtime/plan/runtime-state.ts';

/** Upstream's minimumGracePeriodInSeconds: SIGKILL never follows SIGTERM sooner, whatever the grace period is. */
export const GRACE_AFTER_HOOK_MS_MIN = 2_000;

/** The pod's grace period, taken from its deletion if it is being deleted. At least 1. */
export function podGraceSeconds(pod: Pod): number {
  const given = pod.metadata?.deletionGracePeriodSeconds ?? pod.spec?.terminationGracePeriodSeconds ?? 30;
  return Math.max(1, Number(given));
}

/** Grace of one container that is killed because of a probe, which may have a grace period of its own. */
export function probeGraceSeconds(pod: Pod, probe: Probe | undefined): number {
  return Math.max(1, Number(probe?.terminationGracePeriodSeconds ?? pod.spec?.terminationGracePeriodSeconds ?? 30));
}

/** Milliseconds that remain for SIGTERM once the preStop hook has taken `hookMs`. */
export function graceAfterHookMs(graceMs: number, hookMs: number): number {
  return Math.max(GRACE_AFTER_HOOK_MS_MIN, graceMs - hookMs);
}

/**
 * Containers to stop, in waves: all of one wave together, then the next. Sidecars stop after everything that was
 * started after them, last first (KEP-753).
 */
export function terminationWaves(pod: Pod | undefined, runtime: RuntimePod): readonly (readonly RuntimeContainer[])[] {
  const running = runtime.containers.filter((container) => container.phase !== 'exited');
  const sidecars = (pod?.spec?.initContainers ?? []).filter(isSidecar).map((container: Container) => container.name);
  const waves: RuntimeContainer[][] = [running.filter((container) => !sidecars.includes(container.name))];
  for (const name of sidecars.toReversed()) {
    waves.push(running.filter((container) => container.name === name));
  }
  return waves.filter((wave) => wave.length > 0);
}

export interface DrainInputs {
  readonly ready: boolean;
  /** Whether a Service selects the pod. */
  readonly selected: boolean;
  readonly graceMs: number;
  readonly drainMs: number;
}

/**
 * How long SIGTERM is delayed, so that proxies stop sending new connections first. Upstream leaves this to a preStop
 * sleep in each pod. The delay applies to pods that serve traffic and counts towards their grace period.
 */
export function drainDelayMs(inputs: DrainInputs): number {
  if (!inputs.ready || !inputs.selected) {
    return 0;
  }
  return Math.min(inputs.drainMs, Math.floor(inputs.graceMs / 3));
}
