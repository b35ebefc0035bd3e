/** The result of one run. */
export interface Outcome {
  readonly seed: number;
  readonly simulatedMs: number;
  readonly requests: number;
  readonly faults: number;
  /** A hash of all events; equal for identical runs. */
  readonly hash: string;
  /** Undefined if every invariant held. */
  readonly failure: string | undefined;
}

/** The command that replays a run and prints its events. */
export function replayCommand(seed: number): string {
  return `npm run simulate:control-plane -- --seed ${seed}`;
}
