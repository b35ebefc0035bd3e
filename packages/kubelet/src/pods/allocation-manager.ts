// How the room of a node is shared out: who may come, who gets more, and who has to go for a pod of the system.
import type { Pod } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { isCriticalPod } from '../podspec/pod-kind.ts';
import { type Claim, claimOf } from './plan/admission.ts';
import { refusedStatus } from './plan/pod-status.ts';
import { podsToPreempt } from './plan/preemption.ts';
import { allocatedPod, decideResize, knownAllocation } from './plan/resize.ts';
import { isOver, type PodEnvironment, type PodState, type PodVerdict } from './pod-environment.ts';

export interface RoomHooks {
  readonly wake: (podUid: string) => void;
  readonly evict: (podUid: string, verdict: PodVerdict) => void;
}

const preempted: PodVerdict = {
  reason: 'Preempting',
  message: 'Preempted in order to admit critical pod',
  disruption: {
    reason: 'TerminationByKubelet',
    message: 'Pod was preempted by Kubelet to accommodate a critical pod.',
  },
};
const noClaim: Claim = { requests: {}, hostPorts: [] };

export class NodeRoom {
  readonly #states: ReadonlyMap<string, PodState>;
  readonly #environment: PodEnvironment;
  readonly #hooks: RoomHooks;

  /** @param states of all pods here, as they change */
  constructor(states: ReadonlyMap<string, PodState>, environment: PodEnvironment, hooks: RoomHooks) {
    this.#states = states;
    this.#environment = environment;
    this.#hooks = hooks;
  }

  /** A pod that was here before this kubelet was needs no admission. */
  found(state: PodState, pod: Pod): void {
    const runtime = this.#environment.cache.get(state.identity.uid);
    if (pod.status?.startTime !== undefined || runtime !== undefined) state.claim = this.#claimOf(pod);
  }

  /** Where nobody counts, thousands of pods need no claims. */
  #claimOf(pod: Pod): Claim {
    return this.#environment.admission === undefined ? noClaim : claimOf(pod);
  }

  #claims(but?: PodState): readonly Claim[] {
    const here = [...this.#states.values()].filter((state) => state !== but && state.phase !== 'ended');
    return here.flatMap(({ claim }) => claim ?? []);
  }

  /** The pod with the resources that it has been granted. What it asks for is granted as soon as there is room. */
  allocated(state: PodState, pod: Pod): Pod {
    const { admission, events } = this.#environment;
    if (admission === undefined) return pod;
    state.allocation ??= knownAllocation(pod);
    const before = state.pendingResize;
    const outcome = decideResize(pod, state.allocation, () => this.#claims(state), admission.node);
    state.pendingResize = outcome?.pending;
    if (outcome === undefined) return pod;
    for (const [name, resources] of outcome.allocation) {
      if (!jsonEqual(resources, state.allocation.get(name))) state.resized.add(name);
    }
    state.allocation = outcome.allocation;
    state.claim = outcome.claim;
    const { pending } = outcome;
    if (pending !== undefined && !jsonEqual(pending, before)) {
      events.pod(pod, 'Warning', `Resize${pending.reason}`, pending.message);
    }
    // What it gives back may be what others wait for.
    if (pending === undefined) this.left(state);
    return allocatedPod(pod, state.allocation);
  }

  /** A pod has ended or needs less: those whose resize waits for room are looked at again. */
  left(but: PodState): void {
    for (const state of this.#states.values()) {
      if (state !== but && state.pendingResize?.reason === 'Deferred') this.#hooks.wake(state.identity.uid);
    }
  }

  /** Asked once in a pod's life: a node that changes later does not send away what runs. */
  async admit(state: PodState, pod: Pod): Promise<'yes' | 'no' | 'when there is room'> {
    if (state.claim !== undefined) return 'yes';
    const { admission, events, status, clock, logger } = this.#environment;
    const take = (claim: Claim) => {
      state.claim = claim;
    };
    if (admission === undefined) take(this.#claimOf(pod));
    const refusal = await admission?.admit(pod, () => this.#claims(), take);
    if (refusal === undefined) return 'yes';
    if (refusal.reason.startsWith('OutOf') && isCriticalPod(pod) && this.#makeRoom(pod)) return 'when there is room';
    logger.info({ pod: state.identity, ...refusal }, 'the node does not admit a pod');
    events.pod(pod, 'Warning', refusal.reason, refusal.message);
    status.set(pod, refusedStatus(pod, refusal, clock.now()));
    return 'no';
  }

  /** Ends pods that the node can do without in favour of one of the system. @returns whether there will be room */
  #makeRoom(critical: Pod): boolean {
    const { admission } = this.#environment;
    if (admission === undefined) return false;
    // Who is to end already makes room without being asked.
    const tenants = [...this.#states.values()].flatMap(({ phase, pod, claim, verdict }) =>
      phase === 'running' && pod !== undefined && claim !== undefined && verdict === undefined && !isOver(pod)
        ? [{ pod, claim }]
        : [],
    );
    const victims = podsToPreempt(claimOf(critical), tenants, admission.node);
    for (const victim of victims ?? []) this.#hooks.evict(victim.metadata?.uid ?? '', preempted);
    return victims !== undefined;
  }
}
