/** An active fault, real or simulated; the field names are those of `wherry status -o json`. */
export interface FaultStatus {
  readonly id: string;
  readonly kind: string;
  readonly targets: readonly string[];
  readonly description: string;
  readonly endsInSeconds: number;
}

export const secondsLeft = (endsAtMs: number, nowMs: number): number =>
  Math.max(0, Math.ceil((endsAtMs - nowMs) / 1000));

export const faultLine = ({ id, description, endsInSeconds }: FaultStatus): string =>
  endsInSeconds > 0
    ? `Fault ${id} is active for another ${endsInSeconds}s: ${description}`
    : `Fault ${id} is overdue, and has not ended yet: ${description}`;

/** How many faults a cluster remembers after their end. */
export const ENDED_FAULTS_MAX = 1_000;
