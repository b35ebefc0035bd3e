// The faults of a cluster, for the commands whose findings they may explain.

import { type FaultStatus, faultLine, hintFor, secondsLeft } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { damagedFaults, readFaults } from '../state/fault-records.ts';
import type { ClusterLayout } from '../state/layout.ts';

export async function activeFaults({ clock }: Context, layout: ClusterLayout): Promise<readonly FaultStatus[]> {
  const records = readFaults(layout);
  if (records.length === 0) return [];
  const { describeFault } = await import('@wherry/lab');
  return records.map((record) => ({
    id: record.id,
    kind: record.request.kind,
    targets: record.request.targets,
    description: describeFault(record.request),
    endsInSeconds: secondsLeft(record.endsAt, clock.now()),
  }));
}

/** One sentence for each fault, also for one whose record is damaged. */
export async function faultLines(context: Context, layout: ClusterLayout): Promise<readonly string[]> {
  const damaged = damagedFaults(layout).map((id) => `Fault ${id} may be active: its record is damaged`);
  return [...(await activeFaults(context, layout)).map(faultLine), ...damaged];
}

export const faultCure = (layout: ClusterLayout): string => `${hintFor(layout, 'fault clear --all')} ends all faults`;

export async function warnOfFaults(context: Context, layout: ClusterLayout): Promise<void> {
  const lines = await faultLines(context, layout);
  for (const line of lines) context.terminal.err(`Warning: ${line}`);
  if (lines.length > 0) context.terminal.err(faultCure(layout));
}
