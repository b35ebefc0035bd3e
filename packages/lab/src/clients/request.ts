/** How each client of a `clients` step behaves. Without a pattern it repeats its request as fast as it is answered. */
export const patterns = ['informer', 'poller', 'heartbeat'] as const;

export const methods = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'] as const;

/** A group of concurrent clients of the API. */
export interface ApiLoadRequest {
  readonly clients: number;
  /** Path and query. Heartbeats have none. */
  readonly path: string;
  /** The method is absent for GET. In a write's path and body, `$n` is the write's number among those of the step. */
  readonly method?: Exclude<(typeof methods)[number], 'GET'>;
  /** An object, or a merge patch. */
  readonly body?: object;
  /** What `$padding` stands for in the body. */
  readonly paddingKiB?: number;
  /** The most requests that each client without a pattern sends in a second. */
  readonly rate?: number;
  /** Read responses so slowly that they never complete. */
  readonly slowRead: boolean;
  /** Whom the clients impersonate. They are no administrators, so API Priority and Fairness does not exempt them. */
  readonly user?: string;
  readonly pattern?: (typeof patterns)[number];
  /** The clients start one after the other within this time, and not all at once. */
  readonly overMs?: number;
  /** How often a poller lists. */
  readonly everyMs?: number;
  /** After this time a client gives up a list. */
  readonly timeoutMs?: number;
  /** A fixed pause after a failure, in the place of client-go's back-off. */
  readonly retryMs?: number;
}
