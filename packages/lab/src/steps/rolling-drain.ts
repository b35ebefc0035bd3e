import { formatDuration } from '@wherry/formats';
import { type Step, timeFor } from '../experiments/experiment.ts';

/**
 * The steps of one node in a rolling drain. Each drain has the name of the whole, so its moment is that of the last.
 * @param isFirst the first drain has the step's note
 */
export function drainSteps(
  { name, phase, note, optional, forMs, withinMs, qps }: Step & { kind: 'drain' },
  node: string,
  isFirst: boolean,
  profile: 'upstream' | 'fast',
): { readonly drain: Step; readonly wait: Step; readonly uncordon: Step } {
  const timeout = formatDuration(timeFor(withinMs, profile));
  const flags = `--ignore-daemonsets --delete-emptydir-data --force${qps === undefined ? '' : ` --kube-api-qps=${qps}`}`;
  const command = `drain ${node} ${flags} --timeout=${timeout}`;
  const told = phase && { phase, note: `${(isFirst && note) || ''} ${node} is drained.`.trim() };
  const awayMs = timeFor(forMs, profile);
  return {
    drain: { kind: 'run', command, fails: false, ...(name && { name }), ...(optional && { optional }), ...told },
    wait: { kind: 'wait', fromMs: awayMs, toMs: awayMs },
    uncordon: { kind: 'run', command: `uncordon ${node}`, fails: false },
  };
}

/** @returns undefined unless the step is a command that drains a node */
export function drainedNode(step: Step): string | undefined {
  return step.kind === 'run' ? /^drain ([^-\s]\S*)/.exec(step.command)?.[1] : undefined;
}
