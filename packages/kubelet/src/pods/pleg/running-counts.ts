// The gauges kubelet_running_pods and kubelet_running_containers. They are updated by difference, since a process may
// have thousands of pods.
import type { Metrics } from '@wherry/daemon';
import type { ContainerPhase, RuntimePod } from '../../runtime/plan/runtime-state.ts';

export class RunningCounts {
  readonly #pods: ReturnType<Metrics['gauge']>;
  readonly #containers: ReturnType<Metrics['gauge']>;
  readonly #byPhase: Record<ContainerPhase, number> = { created: 0, running: 0, exited: 0, unknown: 0 };
  #running = 0;
  /** The gauges' current values. */
  readonly #published = new Map<string, number>();

  constructor(metrics: Metrics) {
    this.#pods = metrics.gauge('kubelet_running_pods', 'Number of pods that have a running pod sandbox');
    this.#containers = metrics.gauge('kubelet_running_containers', 'Number of containers currently running', [
      'container_state',
    ]);
    this.#publish();
  }

  replace(before: RuntimePod | undefined, after: RuntimePod | undefined): void {
    this.#add(before, -1);
    this.#add(after, 1);
    this.#publish();
  }

  #add(pod: RuntimePod | undefined, sign: 1 | -1): void {
    if (pod === undefined) {
      return;
    }
    if (pod.sandboxes.some(({ ready }) => ready)) {
      this.#running += sign;
    }
    for (const { phase } of pod.containers) {
      this.#byPhase[phase] += sign;
    }
  }

  #publish(): void {
    if (this.#published.get('pods') !== this.#running) {
      this.#pods.set(this.#running);
    }
    this.#published.set('pods', this.#running);
    for (const [phase, count] of Object.entries(this.#byPhase)) {
      if (this.#published.get(phase) !== count) {
        this.#containers.set({ container_state: phase }, count);
      }
      this.#published.set(phase, count);
    }
  }
}
