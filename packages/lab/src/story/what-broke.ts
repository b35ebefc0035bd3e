// The first line of a run's answer: its faults, or else the changes that its effects go back to.
import { describeHits } from '../faults/hits.ts';
import { isLimit } from '../faults/limits.ts';
import type { FaultResult, Outage, RunResult, StepResult } from '../run/result.ts';
import { listed } from './bands.ts';
import { lastStepEndMs, mainPeriod } from './marked-steps.ts';
import { counted, isWithin, roughly, type StoryRecord } from './statement.ts';

const NAMED_MAX = 3;
const STEP_CHARACTERS_MAX = 100;
/** A fault that hits these has said with its targets how many. */
const namedUnits = ['daemon', 'node', 'machine', 'pod', 'engine'];
/** The effects of one step begin within this time of each other. */
const TOGETHER_MS = 1_000;

/** @returns undefined if the run has changed nothing */
export function whatBroke(run: RunResult): string | undefined {
  return faultLine(run) ?? causeLine(run) ?? changesLine(run);
}

function faultLine(run: RunResult): string | undefined {
  const main = mainPeriod(run);
  // The clean-up begins in the last millisecond of the period.
  const during = run.outages.filter(
    ({ fromMs, toMs }) => fromMs < main.toMs - 1 && (toMs > main.fromMs || fromMs >= main.fromMs),
  );
  const { faults = [], limits = [] } = Object.groupBy(during, ({ kind }) => (isLimit(kind) ? 'limits' : 'faults'));
  const isOutage = ({ startedMs, endedMs }: StepResult) =>
    during.some(({ fromMs }) => fromMs >= startedMs && fromMs <= endedMs);
  const marked = run.steps.filter((step) => step.phase === 'fault' && step.problem === undefined && !isOutage(step));
  const inOrder = [
    ...earlierCauses(run, [...faults.map(({ fromMs }) => fromMs), ...marked.map(({ startedMs }) => startedMs)]).map(
      (step) => ({ atMs: step.startedMs, text: shortly(step) }),
    ),
    ...marked.map((step) => ({ atMs: step.startedMs, text: describeMarked(step) })),
    ...faults.map((fault) => ({ atMs: fault.fromMs, text: describeFault(fault, run) })),
  ].sort((a, b) => a.atMs - b.atMs);
  // A limit is rather the size of a daemon than what has happened to it.
  const texts = [...inOrder.map(({ text }) => text), ...limits.map((limit) => describeFault(limit, run))];
  const more = texts.length > NAMED_MAX ? [`and ${texts.length - NAMED_MAX} more`] : [];
  return texts.length === 0 ? undefined : `Fault: ${[...texts.slice(0, NAMED_MAX), ...more].join('; ')}.`;
}

/** The changes that had done the gravest harm before any fault began. A rollout that ends is no harm. */
function earlierCauses(run: RunResult, faultsMs: readonly number[]): readonly StepResult[] {
  const [gravest] = run.effects;
  if (faultsMs.length === 0 || gravest === undefined || gravest.kind === 'rollout' || !gravest.isLinked) {
    return [];
  }
  return gravest.fromMs + TOGETHER_MS < Math.min(...faultsMs) ? causingSteps(run).steps : [];
}

/** The note of a step that has failed tells what did not happen. */
function describeMarked(step: StepResult): string {
  const { note, ignoredProblem } = step;
  return note === undefined || ignoredProblem !== undefined ? shortly(step) : note.trim().replace(/\.$/, '');
}

function causeLine(run: RunResult): string | undefined {
  const { steps, isLinked } = causingSteps(run);
  const label = isLinked ? 'Cause' : 'Last change before the effect';
  return steps.length === 0 ? undefined : `${label}: ${steps.map(shortly).join('; then ')}.`;
}

function changesLine(run: RunResult): string | undefined {
  const main = mainPeriod(run);
  const changes = run.steps.filter(
    ({ isChange, startedMs }) => isChange && isWithin({ ...main, toMs: main.toMs - 1 }, startedMs),
  );
  const earlier = changes.length > NAMED_MAX ? [counted(changes.length - NAMED_MAX, 'earlier step')] : [];
  return changes.length === 0
    ? undefined
    : `Changes: ${[...earlier, ...changes.slice(-NAMED_MAX).map(shortly)].join('; then ')}.`;
}

/** The steps behind the gravest effect and those that overlap it, in their order. Linked ones leave out the others. */
export function causingSteps({ effects = [], steps }: Pick<StoryRecord, 'effects' | 'steps'>): {
  readonly steps: readonly StepResult[];
  readonly isLinked: boolean;
} {
  const [gravest] = effects;
  const related = effects.filter(
    ({ fromMs, toMs }) => gravest && fromMs <= gravest.fromMs + TOGETHER_MS && toMs >= gravest.fromMs,
  );
  const linked = related.filter(({ isLinked }) => isLinked);
  const indexes = new Set((gravest?.isLinked ? linked : related).flatMap(({ step }) => step ?? []));
  const shown = [...indexes].slice(0, NAMED_MAX).sort((a, b) => a - b);
  return { steps: shown.flatMap((index) => steps[index] ?? []), isLinked: gravest?.isLinked === true };
}

function describeFault(outage: Outage, run: RunResult): string {
  const { what, members, nodes, sides, clients, fromMs, toMs } = outage;
  const targets = sides?.map(listed).join(' against ') ?? (clients === undefined ? listed(nodes ?? members) : '');
  const isNamed =
    targets === '' || (sides?.flat() ?? nodes ?? members).every((name) => what.split(/[ ,]/).includes(name));
  // The run itself ends the faults that its steps have left.
  const overMs = lastStepEndMs(run);
  const duration = `for ${roughly(Math.min(toMs, Math.max(fromMs, overMs)) - fromMs)}${toMs > overMs ? ', until the end' : ''}`;
  const result = run.faults.find((each) => each.what === what && each.fromMs === fromMs);
  return `${what}${isNamed ? '' : ` (${targets})`} ${duration}${result === undefined ? '' : hitsClause(result)}`;
}

function hitsClause(fault: FaultResult): string {
  if (fault.hits === undefined) {
    return ', whose hits are not known';
  }
  return fault.hits > 0 && namedUnits.includes(fault.unit) ? '' : `, which hit ${describeHits(fault)}`;
}

function shortly({ what }: StepResult): string {
  const line = what.replace(/\s+/g, ' ');
  return line.length <= STEP_CHARACTERS_MAX ? line : `${line.slice(0, STEP_CHARACTERS_MAX)}…`;
}
