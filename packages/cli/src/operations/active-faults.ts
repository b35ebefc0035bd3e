// The faults of a cluster, for the commands whose findings they may explain.

import type { FaultStep } from '@wherry/lab';
import { type FaultStatus, faultLine, hintFor, secondsLeft } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import { damagedFaults, type FaultRecord, readFaults } from '../state/fault-records.ts';
import type { ClusterLayout } from '../state/layout.ts';

export async function activeFaults({ clock }: Context, layout: ClusterLayout): Promise<readonly FaultStatus[]> {
  const records = readFaults(layout);
  if (records.length === 0) return [];
  const { describeFault } = await import('@wherry/lab');
  const daemons = observeDaemons(layout);
  return records.map((record) => ({
    id: record.id,
    kind: record.request.kind,
    targets: record.request.targets,
    description: describeFault(record.request) + undoneNote(record, daemons),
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

/** Names the daemons that a command has freed of the fault, by starting or resuming them. Empty if there are none. */
export function undoneNote({ steps, startedAt }: FaultRecord, daemons: readonly ObservedDaemon[]): string {
  const freed = daemons.filter((daemon) => steps.some(({ step }) => isUndone(step, startedAt, daemon)));
  return freed.length === 0 ? '' : ` (no longer affects ${freed.map(({ record }) => record.spec.name).join(', ')})`;
}

function isUndone(step: FaultStep, faultStartedAtMs: number, { record, state }: ObservedDaemon): boolean {
  if (state !== 'running') return false;
  if (step.act === 'killNode') return step.node === record.spec.node;
  if (!('member' in step) || step.member !== record.spec.name) return false;
  // An injected fault ends with its process. Only a restart after a back-off injects it again.
  if (step.act === 'inject') return record.restarts === undefined && Date.parse(record.startedAt) > faultStartedAtMs;
  return step.act === 'kill' || step.act === 'move' || step.act === 'pause';
}
