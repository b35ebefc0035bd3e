// Whether the workloads of an application have their pods.
import { type ApiObject, type DaemonSet, type Deployment, type Pod, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { labelOf, workloadOf } from '../steps/workload-of.ts';
import { someOf } from './assumptions.ts';
import { countsAsReady } from './pod-templates.ts';
import { isLasting, setbacksOf, toleratedSeconds } from './setback.ts';

export interface ReadinessOptions {
  readonly client: ApiClient;
  readonly clock: Clock;
  /** In a simulation, the record tells whether a list would show anything new. */
  readonly record?: { readonly changes: { readonly hasChanged: ((sinceMs: number) => boolean) | undefined } };
}

interface Listed {
  readonly pods: readonly Pod[];
  readonly sets: readonly DaemonSet[];
}

interface Lack {
  /** Which workloads lack pods. */
  readonly text: string;
  /** Whether nothing is under way that would give them one. */
  readonly isLasting: boolean;
}

export class Readiness {
  /** How many pods each workload wants, by its label. */
  readonly wanted = new Map<string, number>();
  readonly #workloads: readonly ApiObject[];
  readonly #options: ReadinessOptions;
  /** The most ready pods that each workload has had. */
  readonly #best = new Map<string, number>();
  readonly #desired = new Map<string, number>();
  #latest: { readonly listed: Listed; readonly atMs: number } | undefined;

  constructor(workloads: readonly ApiObject[], options: ReadinessOptions) {
    this.#workloads = workloads;
    this.#options = options;
  }

  get hasLooked(): boolean {
    return this.#best.size > 0;
  }

  /**
   * `ready`: each workload has the ready pods that it wants. `recovered`: it need not have more than it ever had.
   * @param lost the nodes whose pods do not count, whatever the API still says of them
   * @returns undefined if the goal is reached
   */
  async lack(goal: 'ready' | 'recovered', lost: ReadonlySet<string>, signal: AbortSignal): Promise<Lack | undefined> {
    const { pods, sets } = await this.#list(signal);
    this.#noteWanted(sets);
    const byWorkload = Map.groupBy(pods, (pod) => workloadOf('Pod', pod));
    const lacking = [...this.wanted].flatMap(([label, wanted]) => {
      const own = byWorkload.get(label) ?? [];
      const isLost = ({ spec }: Pod) => lost.has(spec?.nodeName ?? '');
      const ready = own.filter((pod) => countsAsReady(pod) && !isLost(pod)).length;
      const best = Math.max(ready, this.#best.get(label) ?? 0);
      this.#best.set(label, best);
      const reachable = goal === 'ready' ? wanted : Math.min(wanted, best);
      // A DaemonSet has one pod for each node that is left.
      const needed = label.startsWith('DaemonSet ')
        ? Math.min(reachable, wanted - own.filter(isLost).length)
        : reachable;
      return ready < needed ? { own, text: `${label} has ${ready} of ${wanted} pods ready` } : [];
    });
    if (lacking.length === 0) {
      return undefined;
    }
    // What becomes of a pod on a dead node shows only after its eviction.
    const awaitsEviction = (pod: Pod) =>
      lost.has(pod.spec?.nodeName ?? '') && !pod.metadata?.deletionTimestamp && toleratedSeconds(pod) !== undefined;
    return {
      text: someOf(lacking.map(({ text }) => text)),
      isLasting: lacking.every(
        ({ own }) => !own.some(awaitsEviction) && setbacksOf(own, { pods, lost }).every(isLasting),
      ),
    };
  }

  async pods(signal: AbortSignal): Promise<readonly Pod[]> {
    return (await this.#list(signal)).pods;
  }

  async #list(signal: AbortSignal): Promise<Listed> {
    const { client, clock, record } = this.#options;
    const atMs = clock.now();
    const latest = this.#latest;
    if (latest !== undefined && record?.changes.hasChanged?.(latest.atMs) === false) {
      this.#latest = { ...latest, atMs };
      return latest.listed;
    }
    const hasSets = this.#workloads.some(({ kind }) => kind === 'DaemonSet');
    const listed = {
      pods: (await client.list(resources.pods, { signal })).items,
      sets: hasSets ? (await client.list(resources.daemonsets, { signal })).items : [],
    };
    this.#latest = { listed, atMs };
    return listed;
  }

  /** A DaemonSet wants fewer pods while nodes are away, so its most counts. */
  #noteWanted(sets: readonly DaemonSet[]): void {
    for (const workload of this.#workloads) {
      const label = labelOf(workload.kind, workload);
      const { status } = sets.find((set) => labelOf('DaemonSet', set) === label) ?? {};
      if (status?.observedGeneration !== undefined) {
        this.#desired.set(label, Math.max(status.desiredNumberScheduled, this.#desired.get(label) ?? 0));
      }
      this.wanted.set(label, this.#desired.get(label) ?? (workload as Deployment).spec?.replicas ?? 1);
    }
  }
}
