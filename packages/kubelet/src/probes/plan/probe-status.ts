// The status of each probe after its thresholds are applied.
// Upstream: pkg/kubelet/prober/results/results_manager.go.

export type ProbeKind = 'startup' | 'readiness' | 'liveness';
export const probeKinds: readonly ProbeKind[] = ['startup', 'readiness', 'liveness'];
export type ProbeStatus = 'success' | 'failure';

/** Each method returns undefined if the container has no such probe, or its status is not known yet. */
export interface ProbeStatuses {
  startup(containerId: string): ProbeStatus | undefined;
  readiness(containerId: string): ProbeStatus | undefined;
  liveness(containerId: string): ProbeStatus | undefined;
}

export const noProbeStatuses: ProbeStatuses = {
  startup: () => undefined,
  readiness: () => undefined,
  liveness: () => undefined,
};
