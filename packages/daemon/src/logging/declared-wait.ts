// A place where upstream waits on purpose, declared once beside the code that waits. `npm run reference` collects the
// declarations into the lab's table of waits, and the log's record of a wait names its declaration by the id.

export interface DeclaredWait {
  /** Unique, in kebab case: `job-batch-period`. */
  readonly id: string;
  readonly upstream: {
    /** The file, and the constant or function in it. */
    readonly source: string;
    /** How long it waits by default, with the flag or field that sets it: `5 s (--node-monitor-period)`. */
    readonly length: string;
  };
  readonly standing: WaitStanding;
  /** The length of the wait, if that is a constant. */
  readonly ms?: number;
  /** The most that it takes with the mitigation `prompt-controllers` or `prompt-kubelet`. Absent: it is not shortened. */
  readonly promptMs?: number;
}

/** How far Wherry is known to wait as upstream does. Each `why` is a whole sentence for users. */
export type WaitStanding =
  /** The simulation takes as long as the official programs did in that experiment of tests/oracles/times. */
  | { readonly kind: 'checked'; readonly experiment: string }
  /** The wait follows upstream's source, and is shorter than a second, which a comparison of runs cannot resolve. */
  | { readonly kind: 'short' }
  /** The wait follows upstream's source, but no experiment shows it on the official programs. */
  | { readonly kind: 'unchecked'; readonly why: string }
  /** Wherry waits otherwise, or not at all. */
  | { readonly kind: 'differs'; readonly why: string };

const declared: DeclaredWait[] = [];

/**
 * Call it at the top level of a module. A wait that is logged also has the members of a `WaitName`, so that the
 * declaration can be given to `logWait`.
 */
export function declareWait<const Declared extends DeclaredWait>(wait: Declared): Declared {
  declared.push(wait);
  return wait;
}

/** The declarations of the modules that have been loaded. */
export function declaredWaits(): readonly DeclaredWait[] {
  return declared;
}

/** How long a daemon's waits take. It is chosen where the daemon is assembled. */
export interface WaitLengths {
  (wait: DeclaredWait & { readonly ms: number }): number;
  /** @param upstreamMs the length that upstream would compute */
  (wait: DeclaredWait, upstreamMs: number): number;
}

export const upstreamLengths: WaitLengths = (wait: DeclaredWait, upstreamMs: number = wait.ms ?? 0) => upstreamMs;

export const promptLengths: WaitLengths = (wait: DeclaredWait, upstreamMs: number = wait.ms ?? 0) =>
  Math.min(upstreamMs, wait.promptMs ?? upstreamMs);
