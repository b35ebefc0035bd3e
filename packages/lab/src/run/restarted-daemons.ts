import { type ApiClient, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import type { Cluster } from '../cluster/cluster.ts';
import type { Condition, Step } from '../experiments/experiment.ts';
import { isLimit } from '../faults/limits.ts';
import type { Pace } from '../load/pace.ts';
import { objectQuery } from '../steps/conditions.ts';
import { passWrites } from './explained-by-faults.ts';
import { endsProcess } from './outages.ts';
import type { Outage } from './result.ts';

const SERVING_MS_MAX = 60_000;
/** Shorter, because a daemon may be unable to serve until another fault has ended. */
const HINDERED_MS_MAX = 10_000;
const REQUEST_MS_MAX = 5_000;
const POLL_MS = 100;

interface Options {
  readonly cluster: Pick<Cluster, 'isStarting' | 'daemons' | 'faults'>;
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly pace?: Pace;
}

/** Whether the step fails unless its first request is served. One that is optional may fail. */
export function needsApi(step: Step): boolean {
  if (step.optional === true) {
    return false;
  }
  if (step.kind === 'assert') {
    return asksApi(step.condition);
  }
  return ['apply', 'certificate', 'delete', 'load', 'run', 'traffic'].includes(step.kind);
}

const asksApi = (condition: Condition): boolean => condition.kind === 'run' || objectQuery(condition) !== undefined;

/** Waits for the daemons that the end of a fault has started again. At its limit the run goes on, and its steps decide. */
export class RestartedDaemons {
  readonly #outages: ReadonlyMap<string, Outage>;
  readonly #options: Options;
  /** The IDs of the faults for whose daemons a step has waited. */
  readonly #awaited = new Set<string>();

  /** @param outages by fault ID */
  constructor(outages: ReadonlyMap<string, Outage>, options: Options) {
    this.#outages = outages;
    this.#options = options;
  }

  /** Does not wait in the middle of several faults, where the time of the next step may be the point. */
  async untilServingIfUnhindered(signal: AbortSignal): Promise<void> {
    if (this.#hindrances().length === 0) {
      await this.untilServing(signal);
    }
  }

  async untilServing(signal: AbortSignal): Promise<void> {
    const { clock, cluster, pace } = this.#options;
    const ended = this.#pending();
    if (ended.length === 0) {
      return;
    }
    for (const [id] of ended) {
      // A fault whose time is over may not have been undone yet.
      await cluster.faults.end(id);
    }

    const names = ended.flatMap(([, { members }]) => members);
    const isHindered = this.#hindrances().some(({ kind }) => !isLimit(kind));
    const hasServer = names.some((name) => name.startsWith('apiserver'));
    let endMs = clock.now() + (isHindered ? HINDERED_MS_MAX : SERVING_MS_MAX);
    while (clock.now() < endMs) {
      const api = await this.#apiState(names);
      if (api === 'ready' && !(await this.#isAnyStarting(names))) {
        break;
      }
      if (api === 'unready' && hasServer) {
        // A server that listens may stay unready until a later step has repaired something.
        endMs = Math.min(endMs, clock.now() + HINDERED_MS_MAX);
      }
      // The next step may measure when writes were acknowledged again.
      pace?.quicken();
      await clock.sleep(POLL_MS, signal);
    }
    for (const [id] of ended) {
      this.#awaited.add(id);
    }
  }

  /** A step that has waited for an answer of the API takes the place of this wait. */
  noteConditionMet(condition: Condition): void {
    if (!asksApi(condition)) {
      return;
    }
    for (const [id] of this.#pending()) {
      this.#awaited.add(id);
    }
  }

  /** The faults that have ended processes and are over, and for which no step has waited. */
  #pending(): readonly (readonly [id: string, outage: Outage])[] {
    const nowMs = this.#options.clock.now();
    return [...this.#outages].filter(
      ([id, outage]) => endsProcess(outage) && outage.toMs <= nowMs && !this.#awaited.has(id),
    );
  }

  /** The faults in effect on the daemons that every request passes. */
  #hindrances(): readonly Outage[] {
    const nowMs = this.#options.clock.now();
    return [...this.#outages.values()].filter(({ members, toMs }) => toMs > nowMs && passWrites(members));
  }

  async #isAnyStarting(names: readonly string[]): Promise<boolean> {
    for (const name of names) {
      if (await this.#options.cluster.isStarting(name)) {
        return true;
      }
    }
    return false;
  }

  /**
   * An API server finds a store that is back only at its next attempt to connect, and so does a balancer with a server.
   * @returns `ready` also if the API does not depend on these daemons, or has no server to wait for
   */
  async #apiState(names: readonly string[]): Promise<'ready' | 'unready' | 'unreachable'> {
    const { cluster, client, clock } = this.#options;
    const hasServer = (await cluster.daemons()).some(({ kind, state }) => kind === 'apiserver' && state === 'running');
    if (!passWrites(names) || !hasServer) {
      return 'ready';
    }
    const request = (signal: AbortSignal) => client.raw({ method: 'GET', path: '/readyz', whole: true, signal });
    return withTimeout(clock, REQUEST_MS_MAX, request).then(
      ({ status }) => (status === 200 ? 'ready' : 'unready'),
      () => 'unreachable',
    );
  }
}
