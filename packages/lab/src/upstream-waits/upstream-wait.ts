/** A place where upstream waits on purpose, and how far Wherry is known to do the same. */
export interface UpstreamWait {
  /** Unique, in kebab case: `job-batch-period`. */
  readonly name: string;
  /** Upstream's file, and the constant or function in it. */
  readonly source: string;
  /** How long upstream waits by default, with the flag or field that sets it: `5 s (--node-monitor-period)`. */
  readonly length: string;
  /** The `reason` of each record of a wait that Wherry logs for it, and so of the parts of an explained time. */
  readonly reasons: readonly string[];
  readonly check: WaitCheck;
}

/** What the oracle of times knows of a wait. Each `why` is a whole sentence for users. */
export type WaitCheck =
  /** The simulation takes as long as the official programs did in that experiment of tests/oracles/times. */
  | { readonly kind: 'checked'; readonly experiment: string }
  /** It follows upstream's source, and is shorter than a second, which a comparison of runs cannot resolve. */
  | { readonly kind: 'short' }
  /** It follows upstream's source, but no experiment shows it on the official programs. */
  | { readonly kind: 'unchecked'; readonly why: string }
  /** Wherry waits otherwise, or not at all. */
  | { readonly kind: 'differs'; readonly why: string };
