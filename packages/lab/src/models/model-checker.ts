// Checks a simulated run against small models of what Kubernetes promises.
//
// The problem. A controller that does something wrong, or does nothing, may still leave a cluster that looks healthy at
// the end.
//
// The idea. The models read the store's whole history. They say which writes were allowed, and which actions a daemon
// still owes and by when.
//
// The invariant. The models share no code with the daemons that they check, so one mistake cannot be in both.

import { resources } from '@wherry/api';
import type { ApiRequest, ApiResponse } from '@wherry/client';
import type { Clock, Timer } from '@wherry/daemon';
import type { Finding, InvariantId } from '../checks/invariants.ts';
import type { StoredHistory } from '../checks/watch-gaps.ts';
import type { ClusterInternals, DaemonProcess, StoreWrite } from '../cluster/internals.ts';
import { type Disturbance, judgeContainers } from './container-rules.ts';
import { Deadlines } from './deadlines.ts';
import type { DueAction, Moment } from './due-actions/due-action.ts';
import { collectionDueActions, followerDueActions } from './due-actions/lifetimes.ts';
import { nodeDueActions, podDueActions } from './due-actions/nodes.ts';
import { workloadDueActions } from './due-actions/workloads.ts';
import { authorOf, ProcessFollower } from './history/process-follower.ts';
import { kindOf, StoreHistory } from './history/store-history.ts';
import { evictionProblems } from './reasons/evictions.ts';
import { judgeDecisions } from './reasons/judge.ts';

export const CHECK_EVERY_MS = 1_000;
/** A history of this many writes takes a few hundred megabytes. The checks end there. */
const WRITES_MAX = 200_000;
const PROBLEMS_MAX = 20;
/** A cache is behind if it lacks a write of this age. */
const LAG_MS = 2_000;
/** A daemon that exits is restarted after at most five minutes. */
const RESTART_MS = 330_000;
/** A silent connection is closed after a minute, and a reflector then backs off for up to another. */
const RECONNECT_MS = 150_000;

/** The part of a run between two restores of the store, each of which begins a new history. */
interface Epoch {
  readonly history: StoreHistory;
  /** The daemons that have known no other history. Those that outlive a restore are not judged. */
  readonly followers: Map<DaemonProcess, ProcessFollower>;
}

export class ModelChecker {
  readonly #internals: ClusterInternals;
  readonly #clock: Clock;
  readonly #hasDeadlines: boolean;
  readonly #epochs: Epoch[] = [];
  readonly #deadlines = new Deadlines();
  readonly #raft = { messages: 0, problems: new Set<string>() };
  /** The texts of all due actions that were ever open, and of those that were ever overdue. */
  readonly #dueActions = { open: new Set<string>(), overdue: new Set<string>() };
  #stopObserving: (() => void) | undefined;
  #timer: Timer | undefined;
  #isFull = false;

  /** @param hasDeadlines whether the invariant `in-time` is checked */
  constructor(internals: ClusterInternals, clock: Clock, hasDeadlines: boolean) {
    this.#internals = internals;
    this.#clock = clock;
    this.#hasDeadlines = hasDeadlines;
  }

  start(): void {
    this.#stopObserving = this.#internals.observe({
      onState: (revision, writes) => this.#beginEpoch(revision, writes),
      onWrite: (write) => this.#onWrite(write),
      onCache: (process, cache) => this.#followerOf(process)?.addCache(cache),
      onRequest: (process, request) => this.#onRequest(process, request),
      onRaftStep: (problem) => {
        this.#raft.messages++;
        if (problem !== undefined && this.#raft.problems.size < PROBLEMS_MAX) {
          this.#raft.problems.add(problem);
        }
      },
    });
    if (this.#hasDeadlines) {
      this.#checkDeadlines();
    }
  }

  stop(): void {
    this.#timer?.cancel();
    this.#stopObserving?.();
    for (const follower of this.#epoch.followers.values()) {
      follower.stop();
    }
  }

  /** `Cluster.storedHistory`, which no compaction shortens. Undefined if the history has a gap. */
  get storedHistory(): ((prefixes: readonly string[], afterRevision: number) => Promise<StoredHistory>) | undefined {
    if (this.#isFull || this.#epochs.length > 1) {
      return undefined;
    }
    const { history } = this.#epoch;
    return async (prefixes, afterRevision) => {
      const changes = history.between(undefined, afterRevision).flatMap(({ storeKey, revision, before, after }) => {
        const key = storeKey.replace('/registry/', '');
        if (!prefixes.some((prefix) => key.startsWith(prefix))) {
          return [];
        }
        return { key, revision, before: JSON.stringify(before), value: JSON.stringify(after) };
      });
      return { afterRevision, untilRevision: history.revision, changes };
    };
  }

  /** The store's writes since the start, or since the latest restore. Undefined if there were too many. */
  get history(): StoreHistory | undefined {
    return this.#isFull ? undefined : this.#epoch.history;
  }

  /** What remains to be done now, and what should have been done by now. */
  progress(): { readonly outstanding: readonly string[]; readonly overdue: readonly string[] } {
    if (this.#isFull) {
      return { outstanding: [], overdue: [FULL] };
    }
    const faults = this.#faultsOfControlPlane().map(({ kind }) => `the fault ${kind} is in effect`);
    const dueActions = this.#openDueActions().map(({ text }) => text);
    return {
      outstanding: [...faults, ...dueActions],
      overdue: dueActions.filter((text) => this.#dueActions.overdue.has(text)),
    };
  }

  findings(disturbances: readonly Disturbance[]): { readonly [Id in InvariantId]?: Finding } {
    const followers = this.#epochs.flatMap((epoch) => [...epoch.followers]);
    const caches = followers.flatMap(([{ name }, follower]) => follower.caches.map((cache) => ({ name, cache })));
    const comparisons = caches.reduce((sum, { cache }) => sum + cache.comparisons, 0);
    const decisions = followers.map(([, follower]) => follower.decisions);
    // A flipped bit in the last write cannot be told from a write that was torn before it was acknowledged.
    const isCorrupted = disturbances.some(({ kind }) => kind === 'corrupt-disk');
    const { containerRuns } = this.#internals;
    const reasons = judgeDecisions(decisions, { nodeGraceMs: this.#internals.nodeGraceMs(), containerRuns });
    const evictions = this.#epochs.flatMap(({ history }) => evictionProblems(history));
    const findings = {
      'raft-safety': {
        problems: isCorrupted ? [] : [...this.#raft.problems],
        judged: { 'Raft messages': this.#raft.messages },
        unchecked: whyRaftIsUnchecked(isCorrupted, this.#raft.messages),
      },
      'caches-match-history': {
        problems: caches.flatMap(({ name, cache }) => (cache.problem === undefined ? [] : `${name} ${cache.problem}`)),
        judged: { 'states of caches': comparisons },
      },
      'writes-have-reasons': { ...reasons, problems: [...reasons.problems, ...evictions] },
      'containers-follow-spec': judgeContainers(this.#epoch.history, containerRuns, disturbances),
      ...(this.#hasDeadlines && {
        'in-time': {
          problems: [...this.#dueActions.overdue],
          judged: { 'actions of daemons': this.#dueActions.open.size },
        },
      }),
    };
    if (!this.#isFull) {
      return findings;
    }
    // Containers have gone on after the end of the history.
    const partial = { ...findings, 'containers-follow-spec': { problems: [] } };
    return Object.fromEntries(Object.entries(partial).map(([id, finding]) => [id, { ...finding, unchecked: FULL }]));
  }

  get #epoch(): Epoch {
    const epoch = this.#epochs.at(-1);
    if (epoch === undefined) {
      throw new Error('The models have no history: no member of the store runs');
    }
    return epoch;
  }

  #beginEpoch(revision: number, writes: readonly StoreWrite[]): void {
    for (const follower of this.#epochs.at(-1)?.followers.values() ?? []) {
      follower.stop();
    }
    this.#epochs.push({ history: new StoreHistory(revision, writes, this.#clock.now()), followers: new Map() });
  }

  #onWrite(write: StoreWrite): void {
    const { history } = this.#epoch;
    history.add(write, this.#clock.now());
    if (history.writes.length < WRITES_MAX) {
      return;
    }
    this.#isFull = true;
    this.stop();
  }

  #followerOf(process: DaemonProcess): ProcessFollower | undefined {
    const { history, followers } = this.#epoch;
    const isOlder = this.#epochs.some((epoch) => epoch.followers !== followers && epoch.followers.has(process));
    if (!isOlder && !followers.has(process)) {
      followers.set(process, new ProcessFollower(process, history, this.#clock));
    }
    return followers.get(process);
  }

  #onRequest(process: DaemonProcess, request: ApiRequest): (response?: ApiResponse) => void {
    const onResponse = this.#followerOf(process)?.onRequest(request);
    const author = authorOf(process, request);
    const onEnd = this.#deadlines.requestBegan(author);
    return (response) => {
      onResponse?.(response);
      onEnd(this.#clock.now());
      const status = response?.status ?? 500;
      if (status >= 400 && status !== 404) {
        this.#deadlines.requestFailed(author, this.#clock.now());
      }
    };
  }

  #checkDeadlines(): void {
    if (this.#isDisturbed()) {
      this.#deadlines.faultBegan();
    }
    const dueActions = this.#faultsOfControlPlane().length > 0 ? [] : this.#openDueActions();
    for (const { text } of dueActions) {
      this.#dueActions.open.add(text);
    }
    for (const { text } of this.#deadlines.overdue(dueActions, this.#clock.now())) {
      this.#dueActions.overdue.add(text);
    }
    this.#timer = this.#clock.setTimer(CHECK_EVERY_MS, () => this.#checkDeadlines());
  }

  /** A daemon can be killed and started between two checks, and then it is another process. */
  #isDisturbed(): boolean {
    if (this.#epochs.length > 1 || this.#internals.faults().length > 0) {
      return true;
    }
    const running = this.#internals.running();
    return [...this.#epoch.followers.keys()].some((process) => running.get(process.name) !== process);
  }

  #faultsOfControlPlane(): ReturnType<ClusterInternals['faults']> {
    return this.#internals.faults().filter(({ targets }) => nodeOfTarget(targets[0]) === undefined);
  }

  /** Daemons must first run, then lead and have current caches. Only then can they be asked for their work. */
  #openDueActions(): readonly DueAction[] {
    const { history, followers } = this.#epoch;
    const nowMs = this.#clock.now();
    const broken = new Set(this.#internals.faults().map(({ targets }) => nodeOfTarget(targets[0])));
    const daemons = [...this.#internals.running()].filter(([name]) => !broken.has(nodeOfTarget(name) ?? ''));
    const stopped = daemons.filter(([, process]) => process === undefined);
    if (stopped.length > 0) {
      return stopped.map(([name]) => ({ author: '', text: `${name} does not run`, withinMs: RESTART_MS }));
    }

    const leaseAgeMs = (key: string) =>
      nowMs - (history.writeAt(kindOf(resources.leases), key)?.atMs ?? Number.NEGATIVE_INFINITY);
    const state = history.stateAt();
    const leaderless = ['kube-scheduler', 'kube-controller-manager'].filter((name) => {
      const { spec } = state.get(resources.leases, `kube-system/${name}`) ?? {};
      return (
        spec !== undefined &&
        (!spec.holderIdentity || leaseAgeMs(`kube-system/${name}`) > (1000 * (spec.leaseDurationSeconds ?? 0)) / 3)
      );
    });
    const lagging = daemons.flatMap(([name, process]) => {
      const caches = (process && followers.get(process)?.caches) ?? [];
      const behind = caches.filter((cache) => cache.isActive && cache.isBehind(nowMs - LAG_MS));
      return behind.map(({ kind }) => `${name} has an old cache of ${kind}`);
    });
    const recovery = [...leaderless.map((name) => `${name} has no leader`), ...lagging];
    if (recovery.length > 0) {
      return recovery.map((text) => ({ author: '', text, withinMs: RECONNECT_MS }));
    }

    const moment: Moment = {
      ...state,
      nowMs,
      leaseAgeMs,
      hadClockFault: daemons.some(([, process]) => process?.kind === 'controller-manager' && process.hadClockFault),
      nodeGraceMs: this.#internals.nodeGraceMs(),
      running: this.#internals.containerRuns.filter(({ endedMs }) => endedMs === undefined),
      isHealthy: (node = '') => !broken.has(node) && state.get(resources.nodes, node) !== undefined,
    };
    return [workloadDueActions, collectionDueActions, followerDueActions, nodeDueActions, podDueActions].flatMap(
      (find) => [...find(moment)],
    );
  }
}

const FULL = `the store's history has more than ${WRITES_MAX} writes`;

function whyRaftIsUnchecked(isCorrupted: boolean, messages: number): string | undefined {
  if (isCorrupted) {
    return 'a fault has corrupted a disk';
  }
  return messages === 0 ? 'the store has one member' : undefined;
}

/** The node to which a fault on this target is confined, if any. */
const nodeOfTarget = (target = ''): string | undefined => /^(?:kubelet-|proxy-)?(node-\d+)$/.exec(target)?.[1];
