// The faults that only one client sees; docs/learn/lab/faults.md describes them. Upstream has nothing like them.
import { codeOfReason, StatusError } from '@wherry/api';
import type { ClientFault, Clock, FaultRegistry, Logger, Timer } from '@wherry/daemon';
import type { ApiResponse, StreamOutput } from '../request/exchange.ts';
import { isMutating, type RequestInfo } from '../request/request-info.ts';
import { ExpiredHistory } from './expired-history.ts';
import { HeldOutput } from './held-output.ts';
import { type Client, matchesClient, matchesRequest } from './match-client.ts';

/** These paths stay open, so that a fault of the administrator does not make the server look unhealthy. */
const healthPaths = /^\/(healthz|livez|readyz)(\/|$)/;
const SERVICE_UNAVAILABLE = 503;

type Next = () => Promise<ApiResponse>;

export class ClientFaults {
  readonly #registry: FaultRegistry;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #expired: ExpiredHistory;
  readonly #logged = new WeakSet<ClientFault>();
  /** The open watches. Each is told when a fault begins or ends, and when a client is cut off. */
  readonly #watches = new Set<() => void>();

  /** @param revision that of the watch cache */
  constructor(registry: FaultRegistry, clock: Clock, logger: Logger, revision: () => number) {
    this.#expired = new ExpiredHistory(registry, revision);
    this.#registry = registry;
    this.#clock = clock;
    this.#logger = logger;
    registry.onChange(() => this.#updateWatches());
  }

  /**
   * Serves a request as the faults of its client allow.
   * @throws StatusError if one refuses it, or loses its response
   */
  serve(client: Client, info: RequestInfo, signal: AbortSignal, next: Next): Promise<ApiResponse> {
    if (this.#faultsOf(client).length === 0 || healthPaths.test(info.path)) {
      return next();
    }
    return this.#serve(client, info, signal, next);
  }

  /** The oldest revision from which this client may watch, since a fault has dropped the events up to it; else 0. */
  oldestRevision(client: Client, info: RequestInfo): number {
    return this.#expired.oldestRevision(client, info);
  }

  /**
   * The output for a watch. Faults that begin later apply to it too.
   * @param expiry the event that tells the client to list again
   * @param closed aborts when the watch is over
   */
  watchOutput(
    client: Client,
    info: RequestInfo,
    output: StreamOutput,
    expiry: () => Uint8Array,
    closed: AbortSignal,
  ): StreamOutput {
    const logDelay = (ms: number) => this.#registry.logDelay({ ms, client: client.user, watches: info.resource });
    const held = new HeldOutput(output, this.#clock, logDelay);
    let expiring: readonly ClientFault[] = [];
    const counted = new WeakSet<ClientFault>();
    const close = (): void => {
      this.#watches.delete(update);
      held.close();
    };
    const update = (): void => {
      const faults = this.#faultsOf(client);
      if (expiring.some((fault) => !faults.includes(fault))) {
        close();
        output.write(expiry());
        output.end();
        return;
      }
      const holding = faults.filter((fault) => this.#watchDelayMs(fault, info) > 0);
      expiring = holding.filter((fault) => fault.effect === 'stall-watch' && fault.expire);
      for (const fault of holding.filter((each) => !counted.has(each))) {
        counted.add(fault);
        this.#hit(fault, client, info);
      }
      held.delayBy(Math.max(0, ...holding.map((fault) => this.#watchDelayMs(fault, info))));
    };
    if (closed.aborted) {
      return output;
    }
    this.#watches.add(update);
    closed.addEventListener('abort', close, { once: true });
    update();
    return held;
  }

  async #serve(client: Client, info: RequestInfo, signal: AbortSignal, next: Next): Promise<ApiResponse> {
    const matching = () => this.#faultsOf(client).filter((fault) => matchesRequest(fault, info));
    for (const fault of matching()) {
      if (fault.effect !== 'delay') {
        continue;
      }
      this.#hit(fault, client, info);
      await this.#delay(fault, fault.delayMs, signal);
      if (!signal.aborted && matching().includes(fault)) {
        this.#registry.logDelay({ ms: fault.delayMs, client: client.user });
      }
    }
    const cut = this.#faultsOf(client).find((fault) => this.#hasCutOff(fault));
    if (cut !== undefined) {
      this.#hit(cut, client, info);
      throw faultError(SERVICE_UNAVAILABLE, 'an injected fault has cut this client off');
    }
    for (const fault of matching()) {
      if (fault.effect !== 'refuse' || !this.#hasTimesLeft(fault.times, fault)) {
        continue;
      }
      this.#count(fault, 1);
      this.#hit(fault, client, info);
      throw faultError(fault.status, 'an injected fault refuses this request');
    }
    return isMutating(info.verb) ? this.#write(matching(), client, info, next) : next();
  }

  /** Only writes that succeed count. */
  async #write(faults: readonly ClientFault[], client: Client, info: RequestInfo, next: Next): Promise<ApiResponse> {
    // Counted in advance, so that no concurrent write gets past the last one.
    const counting = faults.filter(({ effect }) => effect === 'cut-off');
    for (const fault of counting) {
      this.#count(fault, 1);
    }
    let isWritten = false;
    try {
      const response = await next();
      isWritten = response.status < 300;
      if (isWritten) {
        this.#loseResponse(faults, client, info);
      }
      return response;
    } finally {
      if (!isWritten) {
        for (const fault of counting) {
          this.#count(fault, -1);
        }
      }
    }
  }

  /** @throws StatusError if one of the faults loses this response */
  #loseResponse(faults: readonly ClientFault[], client: Client, info: RequestInfo): void {
    for (const fault of faults) {
      if (fault.effect !== 'lose-response' || !this.#hasTimesLeft(fault.times, fault)) {
        continue;
      }
      this.#count(fault, 1);
      this.#hit(fault, client, info);
      throw faultError(fault.status, 'an injected fault has lost the response to this request');
    }
  }

  /** Ends early with the fault, or when the client has gone. */
  #delay(fault: ClientFault, ms: number, signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const end = (): void => {
        timer.cancel();
        unsubscribe();
        signal.removeEventListener('abort', end);
        resolve();
      };
      const timer: Timer = this.#clock.setTimer(ms, end);
      const unsubscribe = this.#registry.onChange(() => {
        if (!this.#registry.all('client').includes(fault)) {
          end();
        }
      });
      signal.addEventListener('abort', end);
    });
  }

  #faultsOf(client: Client): readonly ClientFault[] {
    return this.#registry.isEmpty ? [] : this.#registry.all('client').filter((fault) => matchesClient(fault, client));
  }

  #watchDelayMs(fault: ClientFault, info: RequestInfo): number {
    if (this.#hasCutOff(fault)) {
      return Number.POSITIVE_INFINITY;
    }
    if (!matchesRequest(fault, info)) {
      return 0;
    }
    if (fault.effect === 'stall-watch') {
      return Number.POSITIVE_INFINITY;
    }
    return fault.effect === 'lag-watch' ? fault.delayMs : 0;
  }

  #hasCutOff(fault: ClientFault): boolean {
    return fault.effect === 'cut-off' && !this.#hasTimesLeft(fault.writes, fault);
  }

  #hasTimesLeft(times: number | undefined, fault: ClientFault): boolean {
    return times === undefined || (this.#registry.stateOf(fault)?.counted ?? 0) < times;
  }

  #count(fault: ClientFault, change: number): void {
    this.#registry.countRequests(fault, change);
    if (fault.effect === 'cut-off') {
      this.#updateWatches();
    }
  }

  #updateWatches(): void {
    for (const update of [...this.#watches]) {
      update();
    }
  }

  /** Counts a request or a watch. The first is logged, since a client's name is easy to get wrong. */
  #hit(fault: ClientFault, { user, agent }: Client, { verb, path }: RequestInfo): void {
    this.#registry.countHit(fault);
    if (this.#logged.has(fault)) {
      return;
    }
    this.#logged.add(fault);
    this.#logger.warn({ effect: fault.effect, user, agent, verb, path }, 'fault hits a client');
  }
}

function faultError(code: number, message: string): StatusError {
  const reasons = Object.entries(codeOfReason).filter(([, each]) => each === code);
  // Where a code has several reasons, the last is the general one: Conflict, InternalError.
  const reason = reasons.at(-1)?.[0] ?? '';
  return new StatusError({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason, code });
}
