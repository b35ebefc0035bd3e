import { type ApiObject, type Pod, type Resource, resources } from '@wherry/api';
import type { Random } from '@wherry/daemon';
import type { Timeline, Trace } from '@wherry/simulation';
import { HollowRuntime } from '../../packages/kubelet/src/hollow/runtime/hollow-runtime.ts';
import type { User } from './load/user.ts';
import type { Cluster } from './world/cluster.ts';
import type { SimulatedProcess } from './world/process.ts';

export type FaultKind = keyof Faults['kinds'];

export interface FaultParts {
  readonly timeline: Timeline;
  readonly random: Random;
  readonly trace: Trace;
  readonly cluster: Cluster;
  readonly user: User;
  readonly weights: Readonly<Record<FaultKind, number>>;
}

/** Longer than a leader election lease. */
const CUT_MS_MAX = 25_000;
const NODE_DOWN_MS_MAX = 60_000;
/** Resources that get concurrent writes, which cause conflicts for controllers. */
const TOUCHED: Readonly<Record<string, Resource>> = {
  Deployment: resources.deployments,
  ReplicaSet: resources.replicasets,
  StatefulSet: resources.statefulsets,
  Job: resources.jobs,
  DaemonSet: resources.daemonsets,
  Pod: resources.pods,
  Node: resources.nodes,
  PersistentVolumeClaim: resources.persistentvolumeclaims,
  PersistentVolume: resources.persistentvolumes,
  EndpointSlice: resources.endpointslices,
  PodDisruptionBudget: resources.poddisruptionbudgets,
};

/** Injects the faults that the seed selects. */
export class Faults {
  count = 0;
  readonly #parts: FaultParts;
  readonly #sum: number;
  readonly #cut = new Set<string>();

  constructor(parts: FaultParts) {
    this.#parts = parts;
    this.#sum = Object.values(parts.weights).reduce((sum, weight) => sum + weight, 0);
  }

  readonly kinds = {
    killControllers: () => this.#pick(this.#parts.cluster.controllerManagers).kill(),
    killControllersInWrite: () => this.#killInWrite(this.#parts.cluster.controllerManagers),
    stopControllers: () => this.#pick(this.#parts.cluster.controllerManagers).stop(),
    killScheduler: () => this.#pick(this.#parts.cluster.schedulers).kill(),
    killSchedulerInWrite: () => this.#killInWrite(this.#parts.cluster.schedulers),
    killApiServer: () => this.#pick(this.#parts.cluster.apiServers).kill(),
    cutOff: () => this.#cutOff(),
    touch: () => this.#touch(),
    killNode: () => this.#pick(this.#parts.cluster.nodes).kill(NODE_DOWN_MS_MAX),
    crash: () => this.#crash(),
    deletePod: () => this.#deletePod(),
  };

  inject(): void {
    const { random, weights, trace } = this.#parts;
    let dice = random.next() * this.#sum;
    for (const [kind, weight] of Object.entries(weights) as [FaultKind, number][]) {
      dice -= weight;
      if (dice >= 0) continue;
      this.count++;
      trace.note([8], () => `      ${kind}`);
      this.kinds[kind]();
      return;
    }
  }

  /** Stops injecting faults and ends the active ones. */
  end(): void {
    const { cluster } = this.#parts;
    for (const name of this.#cut) cluster.network.heal(name);
    cluster.network.killAfterWrite.clear();
    for (const process of cluster.processes) process.start();
  }

  /** Kills an instance after one of its next writes has taken effect, before it gets the response. */
  #killInWrite(instances: readonly SimulatedProcess[]): void {
    const { cluster, random } = this.#parts;
    for (const process of instances) {
      cluster.network.killAfterWrite.set(process.name, { writes: 1 + random.integer(6), kill: () => process.kill() });
    }
  }

  #cutOff(): void {
    const { cluster, timeline, random } = this.#parts;
    const { controllerManagers, schedulers } = cluster;
    const { name } = this.#pick([...controllerManagers, ...schedulers]);
    cluster.network.cutOff(name);
    this.#cut.add(name);
    timeline.after(random.next() * CUT_MS_MAX, () => cluster.network.heal(name));
  }

  #touch(): void {
    const { cluster, random, user } = this.#parts;
    for (const [kind, resource] of Object.entries(TOUCHED)) {
      const objects = cluster.truth.list<ApiObject>(kind);
      const { name = '', namespace = '' } = objects[random.integer(objects.length)]?.metadata ?? {};
      if (name === '') continue;
      const patch = { metadata: { annotations: { touched: String(this.count) } } };
      void user.tryTo(`touch ${kind} ${name}`, (client) => client.patch(resource, name, patch, { namespace }));
    }
  }

  #crash(): void {
    const { cluster, random } = this.#parts;
    void cluster.running().then((pods) => {
      const pod = pods[random.integer(pods.length)];
      const victim = pod?.containers.find(({ phase }) => phase === 'running');
      if (victim !== undefined && pod?.runtime instanceof HollowRuntime) pod.runtime.exit(victim.id, 1);
    });
  }

  #deletePod(): void {
    const { cluster, random, user } = this.#parts;
    const pods = cluster.truth.list<Pod>('Pod');
    const { name = '', namespace = '' } = pods[random.integer(pods.length)]?.metadata ?? {};
    if (name !== '')
      void user.tryTo(`delete pod ${name}`, (client) => client.delete(resources.pods, name, { namespace }));
  }

  #pick(processes: readonly SimulatedProcess[]): SimulatedProcess {
    return processes[this.#parts.random.integer(processes.length)] as SimulatedProcess;
  }
}
