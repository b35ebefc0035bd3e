// The log's record of a wait, from which the lab explains a measured time and the console counts down.
//
// Log a wait where it is started, with the flag or field that sets it. A timer that a healthy cluster renews all day is
// logged only once it is overdue, or when it has led to a write.
import type { DeclaredWait } from './declared-wait.ts';
import type { Logger } from './logger.ts';

/**
 * How a wait relates to what came before it.
 * - `delay` starts with its cause: a toleration, a grace period.
 * - `silence` starts with the last heartbeat, and a fault within it has stopped the next one.
 * - `period` lies between two checks, and what the second check finds has happened within it.
 * - `retry` follows a failure, and the next attempt succeeds if the obstacle has gone within it.
 * - `timeout` is that of one request. Unless it `awaits` something, it does not end earlier when the obstacle goes.
 * - `queue` holds up all work for as long as it lasts.
 * - `fault` is the time for which an injected fault has delayed one message, request or write.
 */
export type WaitKind = 'delay' | 'silence' | 'period' | 'retry' | 'timeout' | 'queue' | 'fault';

/**
 * What a wait is waiting for. The lab takes a fault or a write for its cause only if it names that.
 * - `api`: an API server that answers this daemon.
 * - `store`: a store that has a leader, and answers this daemon.
 * - `network`: a path on which this daemon's packets arrive.
 * - `runtime`: the container runtime of this node.
 * - `node`: a heartbeat of the node that is its key.
 * - `peer`: a sign of life from another daemon of its kind.
 * - A list: a write to one of these objects, each as `resource/namespace/name`, or to any object below a shorter path.
 */
export type Awaited = 'api' | 'store' | 'network' | 'runtime' | 'node' | 'peer' | readonly string[];

export interface WaitName {
  /** The ID of the wait's declaration; see `declareWait`. */
  readonly id: string;
  readonly kind: WaitKind;
  /** Absent if it waits only for its own end. */
  readonly awaits?: Awaited | undefined;
  /** What went on meanwhile, in the past tense: `the pod tolerated the taint`. */
  readonly reason: string;
  /** The flag or field that sets its length, if there is one. */
  readonly setting?: string | undefined;
}

export interface Wait extends WaitName {
  /** The whole length of the wait. */
  readonly ms: number;
  /**
   * How much of that is still to come; negative if it ended that long ago.
   * @default 0
   */
  readonly leftMs?: number;
  /** These two name whose work the wait holds up, as in a plan's record. Without either, the whole daemon waits. */
  readonly controller?: string | undefined;
  readonly key?: string | undefined;
  /** The watched resource, if the wait belongs to a watch. */
  readonly watches?: string;
  /** The container's name, if the wait belongs to one of a pod's containers. */
  readonly container?: string;
  /** The probe's kind, if the wait belongs to one of that container's probes. */
  readonly probe?: string;
  /** The client's user, if an API server has held something back from one client. */
  readonly client?: string;
  /** The resourceVersions of the changes that started it. */
  readonly causes?: readonly string[] | undefined;
  /** Where a map shows the countdown, and what happens at its end, such as `NotReady` or `evicted`. */
  readonly countdown?: { readonly beside: 'pod' | 'node' | 'daemon'; readonly outcome: string };
  /** The wait has been reset or given up, with `leftMs` to go. */
  readonly isCancelled?: true;
}

export const WAIT_MESSAGE = 'wait';

/** A shorter wait explains nothing. */
const LOGGED_MS_MIN = 100;
/** A timer may fire this much before its deadline. */
const EARLY_MS = 10;

export function logWait(logger: Logger, wait: Wait): void {
  if (wait.ms < LOGGED_MS_MIN || !Number.isFinite(wait.ms)) {
    return;
  }
  // A wait may be spread from its declaration, most of which is the same in every record.
  const { upstream: _upstream, standing: _standing, promptMs: _promptMs, ...own }: Wait & Partial<DeclaredWait> = wait;
  logger.info({ wait: { ...own, ms: Math.round(wait.ms), leftMs: Math.round(wait.leftMs ?? 0) } }, WAIT_MESSAGE);
}

/** Logs a wait that begins now. */
export function logWaitFromNow(logger: Logger, wait: Omit<Wait, 'leftMs'>): void {
  logWait(logger, { ...wait, leftMs: wait.ms });
}

/**
 * Logs that a known difference applies: upstream would wait here, or wait otherwise. Its record is the only one whose
 * length is 0. It holds nothing up, so it explains no time, but a study names it.
 */
export function logDifference(
  logger: Logger,
  { id, reason }: Pick<WaitName, 'id' | 'reason'>,
  subject: Pick<Wait, 'controller' | 'key'> = {},
): void {
  const wait: Wait = { id, kind: 'delay', reason, ms: 0, leftMs: 0, ...subject };
  logger.info({ wait }, WAIT_MESSAGE);
}

/** Timers that are running out, by key. Each is logged once, and again if it is cancelled. */
export class Countdowns {
  readonly #logger: Logger;
  readonly #nowMs: () => number;
  readonly #running = new Map<string | undefined, { readonly wait: Wait; readonly dueMs: number }>();

  constructor(logger: Logger, clock: { monotonicMs(): number }) {
    this.#logger = logger;
    this.#nowMs = () => clock.monotonicMs();
  }

  /** Does nothing if the key has a countdown already. */
  start(wait: Wait): void {
    if (this.#running.has(wait.key)) {
      return;
    }
    this.#running.set(wait.key, { wait, dueMs: this.#nowMs() + (wait.leftMs ?? 0) });
    logWait(this.#logger, wait);
  }

  /** Forgets the key's countdown, and cancels it unless it has run out. */
  stop(key?: string): void {
    const running = this.#running.get(key);
    if (running === undefined) {
      return;
    }
    this.#running.delete(key);
    const leftMs = running.dueMs - this.#nowMs();
    if (leftMs > EARLY_MS) {
      logWait(this.#logger, { ...running.wait, leftMs, isCancelled: true });
    }
  }
}
