// getaddrinfo blocks a thread of libuv's pool, at most two run at once, and none can be cancelled. With a name server
// that does not answer, each retry for an absent peer would hold a thread for seconds, ahead of the peers that are well.
import type { LookupOptions } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import type { Clock } from '../clock/clock.ts';

/** How long a connection waits for a fresh address of a name that has been resolved before. */
const FRESH_WAIT_MS = 100;
/** Answers that are remembered; the one resolved longest ago makes room. */
const ANSWERS_MAX = 10_000;

type Answer = Parameters<Parameters<LookupFunction>[2]>;

interface Query {
  readonly answer: Promise<Answer>;
  /** Resolves once the query has taken `FRESH_WAIT_MS`. */
  readonly overdue: Promise<void>;
}

/**
 * The same look-up with one query at a time for each name. While a query is slow or fails for the time being, the name's
 * last answer is used, as in RFC 8767; a name that is said not to exist is forgotten.
 */
export function sharedLookup(lookup: LookupFunction, clock: Clock): LookupFunction {
  const known = new Map<string, Answer>();
  const running = new Map<string, Query>();

  const start = (key: string, hostname: string, options: LookupOptions): Query => {
    const [answer, overdue] = [Promise.withResolvers<Answer>(), Promise.withResolvers<void>()];
    const query = { answer: answer.promise, overdue: overdue.promise };
    lookup(hostname, options, (...fresh) => answer.resolve(fresh));
    const timer = clock.setTimer(FRESH_WAIT_MS, overdue.resolve);
    running.set(key, query);
    void answer.promise.then((fresh) => {
      timer.cancel();
      running.delete(key);
      if (fresh[0]?.code === 'EAI_AGAIN') return;
      known.delete(key);
      if (fresh[0] === null) known.set(key, fresh);
      const [oldest] = known.keys();
      if (oldest !== undefined && known.size > ANSWERS_MAX) known.delete(oldest);
    });
    return query;
  };

  return (hostname, options, callback) => {
    // `dns.lookup` has shorter forms, which connections do not use.
    if (typeof options !== 'object' || isIP(hostname) !== 0) return lookup(hostname, options, callback);
    const key = JSON.stringify([hostname, options]);
    const { answer, overdue } = running.get(key) ?? start(key, hostname, options);
    const last = known.get(key);
    const first = last === undefined ? answer : Promise.race([answer, overdue.then(() => last)]);
    void first.then((result) => callback(...(result[0]?.code === 'EAI_AGAIN' ? (last ?? result) : result)));
  };
}
