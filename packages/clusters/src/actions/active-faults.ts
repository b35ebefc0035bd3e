// The faults of a cluster, for the commands whose findings they may explain.
import type { Context } from '@wherry/kubectl/portable';
import { type Cluster, describeFault, type FaultRecord, type Faults } from '@wherry/lab';
import { hintFor, type NamedCluster } from '@wherry/presets';

/** The field names are those of `wherry status -o json`. */
interface FaultStatus {
  readonly id: string;
  readonly kind: string;
  readonly targets: readonly string[];
  readonly description: string;
  readonly endsInSeconds: number;
}

type Listing = Pick<Faults, 'listed' | 'damaged'>;

export function secondsLeft({ endsAt, isDue }: ReturnType<Faults['listed']>[number], nowMs: number): number {
  return isDue ? 0 : Math.max(1, Math.ceil((endsAt - nowMs) / 1000));
}

/** Returns the faults that commands must respect: those that are not yet due to end. */
export function faultsInForce({ faults }: Pick<Cluster, 'faults'>): readonly FaultRecord[] {
  return faults.listed().filter(({ isDue }) => !isDue);
}

export function faultStatuses(faults: Listing, nowMs: number): readonly FaultStatus[] {
  return faults.listed().map((fault) => ({
    id: fault.id,
    kind: fault.request.kind,
    targets: fault.request.targets,
    description: describeFault(fault.request),
    endsInSeconds: secondsLeft(fault, nowMs),
  }));
}

/** One sentence for each fault, also for one whose record is damaged. */
export function faultLines(faults: Listing, nowMs: number): readonly string[] {
  const lines = faultStatuses(faults, nowMs).map(({ id, description, endsInSeconds }) =>
    endsInSeconds > 0
      ? `Fault ${id} is active for another ${endsInSeconds}s: ${description}`
      : `Fault ${id} is overdue, and has not ended yet: ${description}`,
  );
  return [...lines, ...faults.damaged().map((id) => `Fault ${id} may be active: its record is damaged`)];
}

export function faultCure(cluster: NamedCluster): string {
  return `${hintFor(cluster, 'fault clear --all')} ends all faults`;
}

export function warnOfFaults(
  { terminal, clock }: Pick<Context, 'terminal' | 'clock'>,
  cluster: NamedCluster & { readonly faults: Listing },
): void {
  const lines = faultLines(cluster.faults, clock.now());
  for (const line of lines) {
    terminal.err(`Warning: ${line}`);
  }
  if (lines.length > 0) {
    terminal.err(faultCure(cluster));
  }
}
