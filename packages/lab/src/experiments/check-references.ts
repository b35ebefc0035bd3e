// Checks that what a step takes from another step, a name or a saved value, is there by then and means one thing.
import { omit, suggest } from '@wherry/formats';
import { allSteps, type Experiment, type Step } from './experiment.ts';
import { PARAMETER_NAME, runVariables } from './parameters.ts';
import type { ErrorAt, Path } from './read-file.ts';
import { mapSavedFields } from './saved-fields.ts';

const SAVED = /\{\{([a-z]+)\}\}/g;
const PLACEHOLDER = new RegExp(`\\{\\{ *${PARAMETER_NAME} *\\}\\}`);
const stoppable: readonly Step['kind'][] = ['fault', 'clients', 'traffic', 'load'];

/** A step with its place in the file. */
export interface PlacedStep {
  readonly step: Step;
  readonly path: Path;
  /** The steps that are sure to be over before it begins, in order. */
  readonly before: readonly Step[];
  /** The steps of the other branches. */
  readonly beside: readonly Step[];
}

export function placedSteps(steps: readonly Step[]): readonly PlacedStep[] {
  return steps.flatMap((step, index) => {
    const path = ['steps', index];
    const before = allSteps(steps.slice(0, index));
    const branches = step.kind === 'parallel' ? step.branches : [];
    const inner = branches.flatMap((branch, number) =>
      branch.map((each, position) => ({
        step: each,
        path: [...path, 'parallel', number, position],
        before: [...before, ...branch.slice(0, position)],
        beside: branches.filter((other) => other !== branch).flat(),
      })),
    );
    return [{ step, path, before, beside: [] }, ...inner];
  });
}

/** @throws BadExperiment */
export function checkReferences(experiment: Experiment, errorAt: ErrorAt): void {
  const all = allSteps(experiment.steps);
  for (const placed of placedSteps(experiment.steps)) {
    const problem = savedProblem(placed, all) ?? nameProblem(placed, all) ?? loadProblem(placed);
    if (problem !== undefined) {
      throw errorAt(placed.path, problem);
    }
  }

  const { expect, allowDataLoss, cluster } = experiment;
  const periods = [
    ...expect.map((period, index) => ({ period, path: ['expect', index] })),
    ...(allowDataLoss === undefined ? [] : [{ period: allowDataLoss, path: ['allowDataLoss'] }]),
  ];
  for (const { period, path } of periods) {
    for (const end of ['from', 'to'] as const) {
      const count = all.filter(({ name }) => name !== undefined && name === period[end]).length;
      if (count > 1) {
        throw errorAt([...path, end], `${count} steps have the name "${period[end]}": give each a name of its own`);
      }
    }
  }
  const early = [
    { value: cluster, path: ['cluster'] },
    ...expect.map((each, index) => ({ value: omit(each, 'name', 'upstream'), path: ['expect', index] })),
  ];
  for (const { value, path } of early) {
    const [placeholder] = PLACEHOLDER.exec(JSON.stringify(value)) ?? [];
    if (placeholder !== undefined) {
      throw errorAt(path, `${placeholder} is no parameter, and this is read before any step has saved a value`);
    }
  }
}

const savedBy = (steps: readonly Step[]): readonly string[] =>
  steps.flatMap((step) => ('saveAs' in step ? (step.saveAs ?? []) : []));

function savedProblem({ step, before, beside }: PlacedStep, all: readonly Step[]): string | undefined {
  if (savedBy([step]).some((name) => runVariables.includes(name))) {
    return `"saveAs" cannot be "${savedBy([step])}", because the lab uses that name`;
  }
  const saved = [...runVariables, ...savedBy(all)];
  const used: string[] = [];
  const namesIn = (text: string) => [...text.matchAll(SAVED)].map(([, name = '']) => name);
  const take = (text: string): string => {
    used.push(...namesIn(text));
    return text.replace(SAVED, '');
  };
  const takeObject = <T extends object>(object: T): T => {
    used.push(...namesIn(JSON.stringify(object)).filter((name) => saved.includes(name)));
    return {} as T;
  };
  const rest = mapSavedFields(step, { text: take, pattern: take, object: takeObject });
  const unknown = used.find((name) => !saved.includes(name));
  if (unknown !== undefined) {
    return `no step has saveAs "${unknown}"${suggest(unknown, saved)}`;
  }
  const early = used.find((name) => ![...runVariables, ...savedBy([...before, ...beside])].includes(name));
  if (early !== undefined) {
    return `{{${early}}} is saved only by this step or a later one`;
  }
  return leftPlaceholder(rest, saved);
}

/** Commands, patterns, bodies and notes may have braces of their own. */
function leftPlaceholder(step: Step, saved: readonly string[]): string | undefined {
  const ownBraces = ['command', 'run', 'matches', 'event', 'note', 'branches', 'body'];
  let problem: string | undefined;
  JSON.stringify(step, (key, value) => {
    const [placeholder] = (typeof value === 'string' && !ownBraces.includes(key) && PLACEHOLDER.exec(value)) || [];
    if (placeholder !== undefined) {
      problem ??= saved.includes(placeholder.slice(2, -2))
        ? `"${value}" is needed before the run, so it cannot have the saved value ${placeholder}`
        : `${placeholder} is neither a parameter nor the "saveAs" of a step`;
    }
    return ownBraces.includes(key) ? undefined : value;
  });
  return problem;
}

/** The conditions and measures of workloads mean those of one step. */
function loadProblem({ step, before, beside }: PlacedStep): string | undefined {
  const index = before.findLastIndex(({ kind }) => kind === 'load');
  const earlier = before[index];
  if (step.kind !== 'load' || earlier?.kind !== 'load' || earlier.optional === true) {
    return undefined;
  }
  const isStopped = [...before.slice(index), ...beside].some(
    (each) => each.kind === 'stop' && each.step === earlier.name,
  );
  const advice = 'name all files in one "load", with commas between them, or use "run: apply -f"';
  return isStopped ? undefined : `${earlier.path} is still loaded: ${advice}`;
}

function nameProblem({ step, before, beside }: PlacedStep, all: readonly Step[]): string | undefined {
  const require = (name: string, kinds: readonly Step['kind'][] | undefined, which: string) => {
    const namesOf = (steps: readonly Step[]) =>
      steps.flatMap((each) => (kinds?.includes(each.kind) === false ? [] : (each.name ?? [])));
    if (!namesOf(all).includes(name)) {
      return `no ${which} has the name "${name}"${suggest(name, namesOf(all))}`;
    }
    return namesOf([...before, ...beside]).includes(name) ? undefined : `the step "${name}" comes only after this one`;
  };
  const lastAbout = (name: string | undefined) =>
    before.findLast((each) =>
      each.kind === 'stop' ? each.step === name : each.name === name && stoppable.includes(each.kind),
    );

  if (step.kind === 'stop') {
    const isOver = lastAbout(step.step)?.kind === 'stop' && !beside.some(({ name }) => name === step.step);
    return isOver ? `"${step.step}" is stopped twice` : require(step.step, stoppable, 'fault, clients or traffic step');
  }
  if (stoppable.includes(step.kind) && step.name !== undefined) {
    const earlier = lastAbout(step.name);
    const isStopped = all.some((each) => each.kind === 'stop' && each.step === step.name);
    const isTaken = earlier !== undefined && earlier.kind !== 'stop' && (isStopped || step.kind !== 'fault');
    return isTaken ? `an earlier step that is not stopped yet has the name "${step.name}"` : undefined;
  }
  const condition = 'condition' in step ? step.condition : undefined;
  if (condition?.kind === 'traffic') {
    return require(condition.traffic, ['traffic'], 'traffic step');
  }
  if (condition?.kind === 'clients') {
    return require(condition.clients, ['clients'], 'clients step');
  }
  const since = condition?.kind === 'fact' ? condition.since : undefined;
  return since === undefined ? undefined : require(since, undefined, 'step');
}
