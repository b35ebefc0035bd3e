import { type ApiObject, type Pod, type Resource, resources } from '@wherry/api';
import type { SimulatedCluster, SimulatedProcess } from '@wherry/simulation';
import type { User } from './load/user.ts';
import type { Requests } from './requests.ts';
import type { StoredObjects } from './stored-objects.ts';

export type FaultKind = keyof Faults['kinds'];

export interface FaultParts {
  readonly cluster: SimulatedCluster;
  readonly stored: StoredObjects;
  readonly requests: Requests;
  readonly user: User;
  readonly weights: Readonly<Partial<Record<FaultKind, number>>>;
}

/** A dead process is started again within this time, as by systemd or `wherry daemon start`. */
const DOWN_MS_MAX = 8_000;
/** Longer than a leader's lease. */
const CUT_MS_MAX = 25_000;
const NODE_DOWN_MS_MAX = 60_000;
/** Longer than the nodes' grace period. */
const OUTAGE_MS_MIN = 18_000;
const OUTAGE_MS_MAX = 30_000;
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
  /** How to end each active fault, by what it affects. That is spared by other faults meanwhile. */
  readonly #active = new Map<string, () => void>();
  /** Machines that die after this many more writes. */
  readonly #writesLeft = new Map<string, number>();

  constructor(parts: FaultParts) {
    this.#parts = parts;
    parts.requests.onWrite = (machine) => {
      const left = this.#writesLeft.get(machine);
      if (left === undefined) {
        return;
      }
      this.#writesLeft.set(machine, left - 1);
      if (left === 1) {
        this.#kill(parts.cluster.process(machine));
      }
    };
  }

  readonly kinds = {
    killControllers: () => this.#kill(this.#pick('controller-manager')),
    killControllersInWrite: () => this.#killInWrite('controller-manager'),
    stopControllers: () => this.#stop(this.#pick('controller-manager')),
    killScheduler: () => this.#kill(this.#pick('scheduler')),
    killSchedulerInWrite: () => this.#killInWrite('scheduler'),
    killApiServer: () => this.#kill(this.#pick('apiserver')),
    killStore: () => this.#kill(this.#pick('store')),
    cutOff: () => this.#refuse(this.#pick('controller-manager', 'scheduler').machine),
    pause: () => this.#pause(this.#pick('controller-manager', 'scheduler', 'apiserver', 'store')),
    apiOutage: () => this.#outage(),
    touch: () => this.#touch(),
    killKubelet: () => this.#kill(this.#pick('kubelet')),
    pauseKubelet: () => this.#pause(this.#pick('kubelet')),
    killNode: () => this.#killNode(this.#pick('kubelet').machine),
    cutOffAllNodes: () => this.#cutOffAllNodes(),
    crash: () => this.#crash(),
    deletePod: () => this.#deletePod(),
  };

  inject(): void {
    const { random, trace } = this.#parts.cluster.world;
    const weights = Object.entries(this.#parts.weights) as [FaultKind, number][];
    let dice = random.next() * weights.reduce((sum, [, weight]) => sum + weight, 0);
    for (const [kind, weight] of weights) {
      dice -= weight;
      if (dice >= 0) {
        continue;
      }
      this.count++;
      trace.line(`fault: ${kind}`);
      this.kinds[kind]();
      return;
    }
  }

  /** Ends the active faults. */
  end(): void {
    this.#writesLeft.clear();
    for (const end of [...this.#active.values()]) {
      end();
    }
  }

  #during(target: string, ms: number, begin: () => void, undo: () => void): void {
    if (this.#active.has(target)) {
      return;
    }
    const end = (): void => {
      timer.cancel();
      this.#active.delete(target);
      undo();
    };
    const timer = this.#parts.cluster.world.timeline.after(ms, end);
    this.#active.set(target, end);
    begin();
  }

  /** One of the lab's faults. It is ended from here, so that the target is free for the next one at the same moment. */
  #ofLab(kind: 'kill' | 'pause' | 'kill-node', target: string, machine: string, ms: number): void {
    const { faults, world } = this.#parts.cluster;
    const fail = (error: unknown): void => world.timeline.fail(error);
    let begun: ReturnType<typeof faults.begin>;
    const begin = (): void => {
      begun = faults.begin({ kind, targets: [target], forMs: 2 * NODE_DOWN_MS_MAX });
      begun.catch(fail);
    };
    this.#during(machine, ms, begin, () => void begun.then(({ id }) => faults.end(id)).catch(fail));
  }

  #kill({ name, machine }: SimulatedProcess, ms = this.#between(0, DOWN_MS_MAX)): void {
    this.#ofLab('kill', name, machine, ms);
  }

  #stop(process: SimulatedProcess): void {
    const restart = (): void => {
      process.kill();
      process.start();
    };
    this.#during(process.machine, this.#between(0, DOWN_MS_MAX), () => void process.stop(), restart);
  }

  #pause({ name, machine }: SimulatedProcess, ms = this.#between(0, CUT_MS_MAX)): void {
    this.#ofLab('pause', name, machine, ms);
  }

  #refuse(machine: string, ms = this.#between(0, CUT_MS_MAX)): void {
    const { refused } = this.#parts.requests;
    this.#during(
      machine,
      ms,
      () => refused.add(machine),
      () => refused.delete(machine),
    );
  }

  /** Kills an instance after one of its next writes has taken effect, before it gets the response. */
  #killInWrite(kind: string): void {
    for (const { name } of this.#all(kind)) {
      this.#writesLeft.set(name, Math.ceil(this.#between(0, 6)));
    }
  }

  /** All API servers or all store members die, or stop responding. */
  #outage(): void {
    const { random } = this.#parts.cluster.world;
    const ms = this.#between(OUTAGE_MS_MIN, OUTAGE_MS_MAX);
    const isKill = random.next() < 0.5;
    for (const process of this.#all(random.next() < 0.5 ? 'apiserver' : 'store')) {
      if (isKill) {
        this.#kill(process, ms);
      } else {
        this.#pause(process, ms);
      }
    }
  }

  #killNode(node: string): void {
    this.#ofLab('kill-node', node, node, this.#between(0, NODE_DOWN_MS_MAX));
  }

  #cutOffAllNodes(): void {
    const ms = this.#between(OUTAGE_MS_MIN, OUTAGE_MS_MAX);
    for (const { machine } of this.#all('kubelet')) {
      this.#refuse(machine, ms);
    }
  }

  #touch(): void {
    const { stored, user } = this.#parts;
    const { random } = user;
    for (const [kind, resource] of Object.entries(TOUCHED)) {
      const objects = stored.list<ApiObject>(kind);
      const { name = '', namespace = '' } = objects[random.integer(objects.length)]?.metadata ?? {};
      if (name === '') {
        continue;
      }
      const patch = { metadata: { annotations: { touched: String(this.count) } } };
      void user.tryTo(`touch ${kind} ${name}`, (client) => client.patch(resource, name, patch, { namespace }));
    }
  }

  #crash(): void {
    const { stored, user } = this.#parts;
    void stored.pods().then((pods) => {
      const pod = pods[user.random.integer(pods.length)];
      const victim = pod?.containers.find(({ phase }) => phase === 'running');
      if (victim !== undefined) {
        pod?.runtime.exit(victim.id, 1);
      }
    });
  }

  #deletePod(): void {
    const { stored, user } = this.#parts;
    const { random } = user;
    const pods = stored.list<Pod>('Pod');
    const { name = '', namespace = '' } = pods[random.integer(pods.length)]?.metadata ?? {};
    if (name !== '') {
      void user.tryTo(`delete pod ${name}`, (client) => client.delete(resources.pods, name, { namespace }));
    }
  }

  #all(...kinds: readonly string[]): readonly SimulatedProcess[] {
    return [...this.#parts.cluster.processes.values()].filter(({ spec }) => kinds.includes(spec.kind));
  }

  #pick(...kinds: readonly string[]): SimulatedProcess {
    return this.#parts.user.pick(this.#all(...kinds));
  }

  #between(leastMs: number, mostMs: number): number {
    return leastMs + this.#parts.user.random.next() * (mostMs - leastMs);
  }
}
