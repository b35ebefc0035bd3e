// Measures the usage of a node, its pods and their containers. All statistics endpoints are built from this snapshot.
import type { BoundPod } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { type InterfaceCounters, type ResourceUsage, sumUsage } from '../cgroups/plan/resource-usage.ts';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { type RuntimeContainer, type RuntimeSandbox, readySandbox } from '../runtime/plan/runtime-state.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { CpuRates } from './cpu-rates.ts';
import type { Machine } from './machine.ts';

export interface Measured {
  readonly usage: ResourceUsage;
  /** Current CPU usage, in billionths of a core. */
  readonly nanoCores: number;
}

export interface MeasuredContainer extends Measured {
  readonly container: RuntimeContainer;
}

export interface MeasuredPod {
  readonly pod: BoundPod;
  readonly containers: readonly MeasuredContainer[];
  /** undefined while nothing runs in it. */
  readonly total: Measured | undefined;
  readonly interfaces: readonly InterfaceCounters[];
}

export interface MeasuredNode {
  readonly name: string;
  readonly startedAtMs: number;
  readonly memoryCapacityBytes: number;
  readonly total: Measured;
  /** The usage of all pods, and of the kubelet (absent on hollow nodes). */
  readonly parts: { readonly pods: Measured; readonly kubelet?: Measured };
  readonly interfaces: readonly InterfaceCounters[];
  readonly pods: readonly MeasuredPod[];
}

export interface NodeMeterOptions {
  readonly nodeName: string;
  readonly memoryCapacityBytes: number;
  readonly directory: PodDirectory;
  readonly runtime: Runtime;
  /** undefined on hollow nodes. */
  readonly machine: Machine | undefined;
  readonly clock: Clock;
}

export class NodeMeter {
  readonly #options: NodeMeterOptions;
  readonly #startedAtMs: number;
  readonly #rates = new CpuRates();
  /** CPU time by container at the last measurement. */
  #counted = new Map<string, number>();
  /** CPU time of all pods, including deleted ones, so that the counter never decreases. */
  #podNanos = 0;

  constructor(options: NodeMeterOptions) {
    this.#options = options;
    this.#startedAtMs = options.clock.now();
  }

  measure(): MeasuredNode {
    const { nodeName: name, memoryCapacityBytes, directory, machine, runtime, clock } = this.#options;
    const pods = directory.list().map((pod) => this.#pod(pod));
    const sum = sumUsage(pods.flatMap(({ containers }) => containers.map(({ usage }) => usage)));
    const podUsage = { ...sum, atMs: clock.now(), cpuNanos: this.#count(pods) };
    const kubelet = machine?.ownProcess();
    const total =
      runtime.ownsMachine && machine !== undefined
        ? machine.total()
        : sumUsage([podUsage, ...(kubelet ? [kubelet] : [])]);
    const measured: MeasuredNode = {
      name,
      startedAtMs: this.#startedAtMs,
      memoryCapacityBytes,
      total: this.#measured('node', total),
      parts: {
        pods: this.#measured('pods', podUsage),
        ...(kubelet !== undefined && { kubelet: this.#measured('kubelet', kubelet) }),
      },
      interfaces: machine?.interfaces() ?? [],
      pods,
    };
    this.#rates.forgetOthers();
    return measured;
  }

  #measured(key: string, usage: ResourceUsage, startedAtMs = this.#startedAtMs): Measured {
    return { usage, nanoCores: this.#rates.rate(key, usage, startedAtMs) };
  }

  #pod(pod: BoundPod): MeasuredPod {
    const { directory, runtime, machine } = this.#options;
    const { uid } = pod.metadata;
    const found = directory.runtimePod(uid);
    const containers = (found?.containers ?? []).flatMap((container) => {
      const usage = container.phase === 'running' ? runtime.usage(container.id) : undefined;
      if (usage === undefined) {
        return [];
      }
      return [{ container, ...this.#measured(container.id, usage, container.startedAtMs ?? container.createdAtMs) }];
    });
    const sandbox = found === undefined ? undefined : readySandbox(found);
    const pid = sandbox?.pid;
    return {
      pod,
      containers,
      total: containers.length === 0 ? undefined : this.#total(containers, sandbox),
      // Traffic on the host network cannot be attributed to a pod.
      interfaces: pid === undefined || pod.spec?.hostNetwork === true ? [] : (machine?.interfaces(pid) ?? []),
    };
  }

  /** Prefers the pod's cgroup, which also counts exited containers and memory-backed volumes. */
  #total(containers: readonly MeasuredContainer[], sandbox: RuntimeSandbox | undefined): Measured {
    const sum = sumUsage(containers.map(({ usage }) => usage));
    const whole = sandbox && this.#options.runtime.podUsage(sandbox.id);
    if (sandbox === undefined || whole === undefined) {
      return { usage: sum, nanoCores: containers.reduce((cores, { nanoCores }) => cores + nanoCores, 0) };
    }
    return this.#measured(sandbox.id, { ...whole, processes: sum.processes }, sandbox.createdAtMs);
  }

  #count(pods: readonly MeasuredPod[]): number {
    const counted = new Map<string, number>();
    for (const { containers } of pods) {
      for (const { container, usage } of containers) {
        this.#podNanos += Math.max(0, usage.cpuNanos - (this.#counted.get(container.id) ?? 0));
        counted.set(container.id, usage.cpuNanos);
      }
    }
    this.#counted = counted;
    return this.#podNanos;
  }
}
