// One mailbox for each pod: only the latest state counts, and nobody works on a pod twice at once. Wakes come from the
// API, the runtime, probes and timers; all they say is "look again".
import type { Pod } from '@wherry/api';
import { pause, type Scope } from '@wherry/daemon';
import { jsonEqual } from '@wherry/formats';
import type { PodSource } from '../apiclient/pod-source.ts';
import { isStaticPod } from '../podspec/pod-kind.ts';
import type { RuntimePod } from '../runtime/plan/runtime-state.ts';
import type { PodIdentity } from '../runtime/runtime.ts';
import { NodeRoom } from './allocation-manager.ts';
import { removeLeftVolumes } from './orphaned-volumes.ts';
import { isOver, newPodState, type PodEnvironment, type PodState, type PodVerdict } from './pod-environment.ts';
import {
  currentGraceMs,
  endPod,
  releaseVolumes,
  removeContainers,
  removePod,
  reportEnding,
} from './pod-termination.ts';
import type { StaticPods } from './static-pods.ts';
import { syncPod } from './sync-pod.ts';
import { PodMailboxes } from './sync-queue.ts';

export interface PodWorkersOptions {
  readonly pods: PodSource;
  readonly statics?: StaticPods | undefined;
  /** Resolves once pods of the API can be given what they need. */
  readonly apiReady?: (signal: AbortSignal) => Promise<void>;
  readonly scope: Scope;
  /** Pods that this node may have; as many again may be ending at the same time. */
  readonly podsMax: number;
}

/** Between two tries to list what runs already. */
const listRetryMs = 500;
const reportDelayMs = 100;
const roomCheckMs = 500;
const predecessorCheckMs = 500;

export class PodWorkers {
  readonly #options: PodWorkersOptions;
  readonly #environment: PodEnvironment;
  readonly #states = new Map<string, PodState>();
  readonly #mailboxes: PodMailboxes;
  readonly #room: NodeRoom;
  /** Whether the API has said which pods there are: only then can one be an orphan. */
  #knowsAll = false;

  constructor(options: PodWorkersOptions, environment: PodEnvironment) {
    this.#options = options;
    this.#environment = environment;
    this.#room = new NodeRoom(this.#states, environment, {
      wake: (uid) => this.wake(uid),
      evict: (uid, verdict) => this.evict(uid, verdict, Number.POSITIVE_INFINITY),
    });
    const { clock, logger } = environment;
    this.#mailboxes = new PodMailboxes({
      clock,
      logger,
      scope: options.scope,
      atOnceMax: options.podsMax * 2,
      look: (uid, stop) => this.#look(uid, stop),
    });
  }

  /** Looks at the pod again soon. Unknown pods are looked up in the runtime. */
  wake(podUid: string): void {
    const state = this.#states.get(podUid);
    // Whoever ends it is busy with that until the last container has stopped.
    if (state?.phase === 'ending' && !state.isReporting) this.#report(state);
    this.#mailboxes.wake(podUid);
  }

  #report(state: PodState): void {
    state.isReporting = true;
    this.#options.scope.run('report a pod that ends', async () => {
      // Several containers may end at the same time.
      await this.#environment.clock.sleep(reportDelayMs);
      state.isReporting = false;
      await reportEnding(state, this.#environment);
    });
  }

  wakeAll(): void {
    for (const uid of this.#states.keys()) this.wake(uid);
  }

  /** Ends a pod for good; its reason shows in its status. */
  evict(podUid: string, verdict: PodVerdict, graceMs: number): void {
    const state = this.#states.get(podUid);
    if (state?.pod === undefined || state.phase !== 'running') return;
    this.#environment.events.pod(state.pod, 'Warning', verdict.reason, verdict.message);
    state.verdict = verdict;
    state.graceMsMax = graceMs;
    // Whatever is still being done to start it is in vain.
    state.stopStarting.abort();
    this.wake(podUid);
  }

  /** Whether nothing of the pod runs any more. */
  isOver(podUid: string): boolean {
    const phase = this.#states.get(podUid)?.phase;
    return phase === undefined || phase === 'ended';
  }

  /** Removes the containers of pods that have ended, logs and all. @returns whether there were any */
  async removeEnded(): Promise<boolean> {
    const ended = [...this.#states.values()].filter(({ phase, removed }) => phase === 'ended' && !removed);
    const removed = await Promise.all(ended.map((state) => removeContainers(state, this.#environment)));
    return removed.includes(true);
  }

  /** Pods that run here or are about to. */
  active(): readonly Pod[] {
    return [...this.#states.values()].flatMap(({ phase, claim, pod }) =>
      phase === 'running' && claim !== undefined && pod !== undefined ? [pod] : [],
    );
  }

  /** Pods of this node as last known from the API. */
  list(): readonly Pod[] {
    return [...this.#states.values()].flatMap((state) => (state.pod === undefined ? [] : [state.pod]));
  }

  find(namespace: string, name: string): Pod | undefined {
    return this.list().find((pod) => pod.metadata?.namespace === namespace && pod.metadata.name === name);
  }

  /** Follows the API and begins. Until the first list has come nothing is touched: it decides who is an orphan. */
  async start(signal: AbortSignal): Promise<void> {
    const { pods, statics, apiReady, scope } = this.#options;
    const { network, runtime } = this.#environment;
    if (runtime.follow !== undefined) {
      await pods.synced(signal);
      runtime.follow(pods);
    }
    const found = await this.#firstList(signal);
    if (found === undefined) return;
    network.recover(found);
    const follow = ({ kind, object }: { readonly kind: string; readonly object: Pod }) =>
      kind === 'deleted' ? this.#removed(object) : this.#updated(object);
    // They run without the API as well.
    statics?.onChange(follow);
    this.#mailboxes.start();
    await pods.synced(signal);
    await apiReady?.(signal);
    await statics?.synced;
    try {
      await network.recoverPorts(pods.list());
    } catch (error) {
      // The next change of a node or a host port writes all rules again.
      this.#environment.logger.warn({ err: error }, 'cannot renew the rules of the pod network');
    }
    pods.onChange(follow);
    this.#knowsAll = true;
    for (const pod of found) this.wake(pod.uid);
    const isKnown = (uid: string) => this.#states.has(uid) || this.#environment.cache.get(uid) !== undefined;
    scope.run('remove left volumes', (stop) => removeLeftVolumes(isKnown, this.#environment, stop));
  }

  /** What runs already. The engine may be away just now. */
  async #firstList(signal: AbortSignal): Promise<readonly RuntimePod[] | undefined> {
    const { cache, clock, logger } = this.#environment;
    do {
      try {
        return await cache.refreshAll();
      } catch (error) {
        logger.warn({ err: error }, 'cannot list the containers of this node, trying again');
      }
    } while (await pause(clock, listRetryMs, signal));
    return undefined;
  }

  #updated(pod: Pod): void {
    const { uid = '', name = '', namespace = '' } = pod.metadata ?? {};
    const known = this.#states.get(uid);
    // Ended as an orphan: it begins anew once that is done.
    if (known?.removed === true) return;
    const state = known ?? newPodState({ uid, name, namespace }, pod, this.#environment.clock.monotonicMs());
    this.#states.set(uid, state);
    if (known === undefined) this.#room.found(state, pod);
    const statusOnly = known?.pod !== undefined && !mustLook(known.pod, pod);
    state.pod = pod;
    if (pod.metadata?.deletionTimestamp !== undefined) this.#deleting(state);
    // Mostly the echo of our own status; but a node that was silent finds its pods marked as not ready.
    this.#environment.status.seen(pod);
    if (!statusOnly) this.wake(uid);
  }

  #removed(pod: Pod): void {
    const state = this.#states.get(pod.metadata?.uid ?? '');
    if (state === undefined) return;
    state.pod = pod;
    state.removed = true;
    this.#deleting(state);
    this.wake(state.identity.uid);
  }

  #deleting(state: PodState): void {
    state.stopStarting.abort();
    if (state.phase !== 'ending') return;
    const runtime = this.#environment.cache.get(state.identity.uid);
    const graceMs = state.removed ? 1_000 : currentGraceMs(state, runtime);
    if (graceMs >= state.graceMs || runtime === undefined) return;
    state.graceMs = graceMs;
    state.hasten.abort();
    for (const container of runtime.containers) {
      if (container.phase !== 'running') continue;
      this.#options.scope.run('shorten grace period', () =>
        this.#environment.runtime.stopContainer(container.id, graceMs),
      );
    }
  }

  async #look(uid: string, stop: AbortSignal): Promise<number | undefined> {
    const state = this.#states.get(uid) ?? this.#orphan(uid);
    if (state === undefined) return undefined;
    if (state.phase === 'running') {
      const outcome = await this.#run(state, stop);
      if (outcome !== undefined && outcome !== 'refused') return outcome;
      state.phase = outcome === 'refused' ? 'ended' : 'ending';
    }
    if (state.phase === 'ending') {
      // That it is known to end shows in the observed generation, unless the end itself comes first.
      if (!state.isReporting) this.#report(state);
      await endPod(state, this.#environment, stop);
      state.phase = 'ended';
    }
    await this.#afterEnd(state);
    return undefined;
  }

  /** A pod in the runtime that the API does not know: its end is all there is to do. */
  #orphan(uid: string): PodState | undefined {
    const found = this.#environment.cache.get(uid);
    if (found === undefined || !this.#knowsAll) return undefined;
    const identity: PodIdentity = { uid, name: found.name, namespace: found.namespace };
    this.#environment.logger.info({ pod: identity }, 'ending a pod that the API does not have');
    const state = newPodState(identity, undefined, this.#environment.clock.monotonicMs());
    this.#states.set(uid, state);
    return state;
  }

  /** Milliseconds until the next look, or undefined once the pod is to end. */
  async #run(state: PodState, stop: AbortSignal): Promise<number | 'refused' | undefined> {
    const { pod } = state;
    if (pod === undefined || state.removed || state.verdict !== undefined || isOver(pod)) return undefined;
    if (this.#hasPredecessor(state)) return predecessorCheckMs;
    const admitted = await this.#room.admit(state, pod);
    if (admitted !== 'yes') return admitted === 'no' ? 'refused' : roomCheckMs;
    const signal = AbortSignal.any([stop, state.stopStarting.signal]);
    try {
      const outcome = await syncPod(state, this.#room.allocated(state, pod), this.#environment, signal);
      return outcome.kind === 'ended' ? undefined : outcome.afterMs;
    } catch (error) {
      if (state.stopStarting.signal.aborted && !stop.aborted) return undefined;
      throw error;
    }
  }

  /** A static pod whose manifest has changed waits for the end of the one that it replaces: they may share ports. */
  #hasPredecessor(state: PodState): boolean {
    if (state.claim !== undefined || state.pod === undefined || !isStaticPod(state.pod)) return false;
    const { namespace, name } = state.identity;
    return [...this.#states.values()].some(
      (other) => other !== state && other.identity.namespace === namespace && other.identity.name === name,
    );
  }

  async #afterEnd(state: PodState): Promise<void> {
    this.#room.left(state);
    const { uid } = state.identity;
    const deleting = state.pod?.metadata?.deletionTimestamp !== undefined;
    if (!state.removed && !deleting) return releaseVolumes(state, this.#environment);
    await removePod(state, this.#environment);
    // A pod whose object is kept by finalizers is remembered, so that it is not started again.
    if (!state.removed) return;
    this.#environment.status.forget(uid);
    this.#states.delete(uid);
    const { namespace, name } = state.identity;
    const present = this.#options.pods.get(`${namespace}/${name}`);
    if (present?.metadata?.uid === uid) this.#updated(present);
  }
}

/** Changes that concern the kubelet: a new spec, metadata that it projects, readiness gates, an end. */
function mustLook(before: Pod, after: Pod): boolean {
  const conditionsOf = (pod: Pod) =>
    (pod.spec?.readinessGates ?? [])
      .map((gate) => pod.status?.conditions?.find(({ type }) => type === gate.conditionType)?.status)
      .join();
  return (
    after.metadata?.generation === undefined ||
    before.metadata?.generation !== after.metadata.generation ||
    before.metadata?.deletionTimestamp !== after.metadata?.deletionTimestamp ||
    before.metadata?.deletionGracePeriodSeconds !== after.metadata?.deletionGracePeriodSeconds ||
    !jsonEqual(before.metadata?.labels, after.metadata?.labels) ||
    !jsonEqual(before.metadata?.annotations, after.metadata?.annotations) ||
    isOver(before) !== isOver(after) ||
    conditionsOf(before) !== conditionsOf(after)
  );
}
