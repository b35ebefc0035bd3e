// The first sentences of a run's answer: its faults, or else the changes that its effects go back to.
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
const states: Readonly<Record<string, string>> = {
  kill: 'killed, and stayed down',
  down: 'not running',
  pause: 'frozen',
  'power-loss': 'without power',
  'kill-node': 'without power',
  'disconnect-node': 'disconnected from the network',
};
/** The effects of one step begin within this time of each other. */
const TOGETHER_MS = 1_000;

/** @returns none if the run has changed nothing */
export function whatBroke(run: RunResult): readonly string[] {
  const faults = faultSentences(run);
  return faults.length > 0 ? faults : [causeSentence(run) ?? changesSentence(run) ?? []].flat();
}

function faultSentences(run: RunResult): readonly string[] {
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
      (step) => ({ atMs: step.startedMs, text: `The harm began with the step ${shortly(step)}.` }),
    ),
    ...marked.map((step) => ({ atMs: step.startedMs, text: describeMarked(step) })),
    ...faults.map((fault) => ({ atMs: fault.fromMs, text: describeFault(fault, run) })),
  ].sort((a, b) => a.atMs - b.atMs);
  // A limit is rather the size of a daemon than what has happened to it.
  const texts = [...inOrder.map(({ text }) => text), ...limits.map((limit) => describeFault(limit, run))];
  const more = texts.length - NAMED_MAX;
  return more > 1 ? [...texts.slice(0, NAMED_MAX), `${counted(more, 'more fault')} followed.`] : texts;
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
  return note === undefined || ignoredProblem !== undefined
    ? `The fault was the step ${shortly(step)}.`
    : note.trim().replace(/\.?$/, '.');
}

function causeSentence(run: RunResult): string | undefined {
  const { steps, isLinked } = causingSteps(run);
  const subject = isLinked ? 'The cause' : 'The last change before the effect';
  return steps.length === 0 ? undefined : `${subject} was the step ${inTurn(steps)}.`;
}

const inTurn = (steps: readonly StepResult[]): string => steps.map(shortly).join(', and then ');

function changesSentence(run: RunResult): string | undefined {
  const main = mainPeriod(run);
  const changes = run.steps.filter(
    ({ isChange, startedMs }) => isChange && isWithin({ ...main, toMs: main.toMs - 1 }, startedMs),
  );
  const named = changes.slice(-NAMED_MAX);
  const earlier =
    changes.length > named.length ? `After ${counted(changes.length - named.length, 'other change')}, the` : 'The';
  return changes.length === 0 ? undefined : `${earlier} run changed the cluster with the step ${inTurn(named)}.`;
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
  const { what, fromMs, toMs } = outage;
  // The run itself ends the faults that its steps have left.
  const overMs = lastStepEndMs(run);
  const duration = `for ${roughly(Math.min(toMs, Math.max(fromMs, overMs)) - fromMs)}${toMs > overMs ? ', until the end' : ''}`;
  const result = run.faults.find((each) => each.what === what && each.fromMs === fromMs);
  return `${stateDuring(outage)} ${duration}.${result === undefined ? '' : hitsSentence(result)}`;
}

/** The beginning of a sentence that ends with the fault's duration. */
function stateDuring({ what, kind, members, nodes, sides, oneWay, clients }: Outage): string {
  if (kind === 'partition' && sides !== undefined) {
    const [first, second] = sides.map(listed);
    return oneWay
      ? `A one-way partition stopped all traffic from ${first} to ${second}`
      : `A partition separated ${first} from ${second}`;
  }
  const names = sides?.flat() ?? nodes ?? members;
  const state = states[kind];
  if (state !== undefined && names.length > 0) {
    // A fault that names a role, such as the leader, says what its daemon was.
    const role = what.split(/[ ,]/).find((word) => /-(leader|follower|standby)/.test(word));
    return `${listed(names)}${role === undefined ? '' : ` (${role})`} ${names.length === 1 ? 'was' : 'were'} ${state}`;
  }
  const isNamed = clients !== undefined || names.every((name) => what.split(/[ ,]/).includes(name));
  const targets = sides === undefined ? `on ${listed(names)}` : `between ${sides.map(listed).join(' and ')}`;
  return `The fault “${what}” was in force${isNamed ? '' : ` ${targets}`}`;
}

function hitsSentence(fault: FaultResult): string {
  if (fault.hits === undefined) {
    return ' What it hit is not known.';
  }
  return fault.hits > 0 && namedUnits.includes(fault.unit) ? '' : ` It hit ${describeHits(fault)}.`;
}

function shortly({ what }: StepResult): string {
  const line = what.replace(/\s+/g, ' ');
  return `“${line.length <= STEP_CHARACTERS_MAX ? line : `${line.slice(0, STEP_CHARACTERS_MAX)}…`}”`;
}
