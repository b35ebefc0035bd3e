// getaddrinfo blocks a libuv thread, at most two calls run at once, and none can be cancelled. With an unresponsive
// name server, retries for one missing peer would hold those threads for seconds and delay the healthy peers.

import type { LookupOptions } from 'node:dns';
import { isIP, type LookupFunction } from 'node:net';
import { setNewest } from '@wherry/formats';
import type { Clock } from '../clock/clock.ts';

/** How long a connection waits for a fresh address of a name that has been resolved before. */
const FRESH_WAIT_MS = 100;
/** Cached answers. The one resolved longest ago is evicted. */
const ANSWERS_MAX = 10_000;

type Answer = Parameters<Parameters<LookupFunction>[2]>;

interface Query {
  readonly answer: Promise<Answer>;
  /** Resolves once the query has taken `FRESH_WAIT_MS`. */
  readonly overdue: Promise<void>;
}

/**
 * Wraps `lookup` so that each name has at most one query in flight. While a query is slow or fails temporarily, the
 * last answer is served (RFC 8767). A name that does not exist is evicted.
 */
export function sharedLookup(lookup: LookupFunction, clock: Clock): LookupFunction {
  const cache = new Map<string, Answer>();
  const running = new Map<string, Query>();

  const start = (key: string, hostname: string, options: LookupOptions): Query => {
    const answer = Promise.withResolvers<Answer>();
    const overdue = Promise.withResolvers<void>();
    const query = { answer: answer.promise, overdue: overdue.promise };
    lookup(hostname, options, (...fresh) => answer.resolve(fresh));
    const timer = clock.setTimer(FRESH_WAIT_MS, overdue.resolve);
    running.set(key, query);
    void answer.promise.then((fresh) => {
      timer.cancel();
      running.delete(key);
      if (fresh[0]?.code === 'EAI_AGAIN') {
        return;
      }
      if (fresh[0] === null) {
        setNewest(cache, key, fresh, ANSWERS_MAX);
      } else {
        cache.delete(key);
      }
    });
    return query;
  };

  return (hostname, options, callback) => {
    // Pass through IP addresses and the short signatures of `dns.lookup`, which sockets do not use.
    if (typeof options !== 'object' || isIP(hostname) !== 0) {
      return lookup(hostname, options, callback);
    }
    const key = JSON.stringify([hostname, options]);
    const { answer, overdue } = running.get(key) ?? start(key, hostname, options);
    const last = cache.get(key);
    const first = last === undefined ? answer : Promise.race([answer, overdue.then(() => last)]);
    void first.then((result) => callback(...(result[0]?.code === 'EAI_AGAIN' ? (last ?? result) : result)));
  };
}
