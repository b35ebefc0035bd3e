import type { ApiObject } from '@wherry/api';
import { messageOf, parseDuration, withoutUndefined } from '@wherry/formats';
import { withNumber } from '../clients/numbered.ts';
import type { ClientOptions } from '../faults/client-faults.ts';
import { FAULT_MS_MAX } from '../faults/flags.ts';
import { checkRequest, type FaultRequest, isFaultName } from '../faults/request.ts';
import {
  CHOSEN_NODES,
  type Condition,
  type NodeChoice,
  type ProfileTime,
  type RawCondition,
  type Step,
  type StepPhase,
} from './experiment.ts';
import { parseClients, type RawClients } from './parse-clients.ts';
import { type ErrorAt, mapAll, type Path } from './read-file.ts';
import { conditionSchemas } from './schema.ts';

const WITHIN_MS = 60_000;

type Duration = string | { readonly upstream: string; readonly fast: string };

/** A step as written in a file, after `readFile` has checked it against `stepsSchema`. */
export interface RawStep extends ClientOptions, RawClients, NodeChoice {
  readonly note?: string;
  readonly phase?: StepPhase;
  readonly optional?: boolean;
  readonly assumesDefaults?: boolean;
  readonly if?: Readonly<Record<string, unknown>>;
  readonly wait?: string | readonly [string, string];
  readonly fault?: string;
  readonly target?: string | readonly string[];
  readonly for?: Duration;
  readonly delay?: string;
  readonly jitter?: string;
  readonly percent?: number;
  readonly skew?: string;
  readonly oneWay?: boolean;
  readonly field?: string;
  readonly memory?: string;
  readonly load?: string;
  readonly namespace?: string;
  readonly expose?: string;
  readonly drain?: string;
  readonly stop?: string;
  readonly apply?: readonly ApiObject[];
  readonly run?: string;
  readonly fails?: boolean;
  readonly matches?: string;
  readonly saveAs?: string;
  readonly traffic?: string;
  readonly certificate?: string;
  readonly delete?: string;
  readonly until?: RawCondition;
  readonly within?: Duration;
  readonly assert?: RawCondition;
  readonly parallel?: readonly (RawStep | RawStep[])[];
}

/**
 * @param path where the list is in its file
 * @throws BadExperiment
 */
export function parseSteps(steps: readonly RawStep[], path: Path, errorAt: ErrorAt): readonly Step[] {
  const parse = (step: RawStep, at: Path): Step => {
    if (step.if !== undefined) {
      throw errorAt([...at, 'if'], '"if" is for the steps of an experiment with parameters, outside of "parallel"');
    }
    const common = withoutUndefined({ name: step.name, note: step.note, phase: step.phase, optional: step.optional });
    const branches = step.parallel?.map((branch, index) =>
      Array.isArray(branch)
        ? branch.map((each, position) => parse(each, [...at, 'parallel', index, position]))
        : [parse(branch, [...at, 'parallel', index])],
    );
    if (branches !== undefined) {
      return { ...common, kind: 'parallel', branches };
    }
    try {
      return { ...common, ...parseStep(step) };
    } catch (error) {
      throw errorAt(at, messageOf(error));
    }
  };
  return mapAll(steps, (step, index) => parse(step, [...path, index]));
}

/** @throws Error for a mistake that the schema cannot find, such as an invalid regular expression */
function parseCondition(raw: RawCondition): Condition {
  // The schema lets a condition have the key of only one kind.
  const kind = Object.keys(raw).find((key) => Object.hasOwn(conditionSchemas, key));
  const condition = { kind, ...raw } as Condition;
  if (condition.kind === 'run') {
    RegExp(condition.matches);
    checkCommand(condition.run);
  }
  if (condition.kind === 'event') {
    RegExp(condition.event);
  }
  if (condition.kind === 'clients' && (condition.status === undefined) === (condition.are === undefined)) {
    throw new Error('a condition on clients needs either "status" or "are"');
  }
  return condition;
}

/** @throws Error for what a shell would read otherwise than a step does */
function checkCommand(command: string): void {
  if (/^(kubectl|wherry) /.test(command)) {
    throw new Error('"run" takes a command without the program\'s name, such as "get pods"');
  }
  if (/^(["'])\S+\s.*\1$/.test(command)) {
    throw new Error('a value stays within one argument of a command, so a parameter cannot hold the whole command');
  }
  const unquoted = command.replace(/"[^"]*"|'[^']*'/g, '_');
  const [quote] = /["']/.exec(unquoted) ?? [];
  if (quote !== undefined) {
    throw new Error(`the command has a ${quote} that is not closed`);
  }
  // What follows "--" is a container's command.
  const [, operator] = /\s(\|\|?|&&|;|[12]?>>?|<)(\s|$)/.exec(unquoted.replace(/\s--\s.*/s, '')) ?? [];
  if (operator !== undefined) {
    throw new Error(`no shell runs the command, so it cannot have "${operator}": use "matches", or several steps`);
  }
}

function parseStep(step: RawStep): Step {
  if (step.matches !== undefined) {
    RegExp(step.matches);
  }
  checkCommand(step.run ?? '');
  const fails = step.fails === true;
  if (step.wait !== undefined) {
    const [from, to] = typeof step.wait === 'string' ? [step.wait, step.wait] : step.wait;
    const timesMs = [durationMs(from), durationMs(to)];
    return { kind: 'wait', fromMs: Math.min(...timesMs), toMs: Math.max(...timesMs) };
  }
  if (step.fault !== undefined) {
    return { kind: 'fault', request: parseFault(step, step.fault), ...nodeChoiceOf(step) };
  }
  const withinMs = step.within === undefined ? WITHIN_MS : parseProfileTime(step.within);
  const forMs = parseProfileTime(step.for ?? '0s');
  const { namespace, expose, selector } = step;
  if (step.load !== undefined) {
    return { kind: 'load', path: step.load, ...withoutUndefined({ namespace, expose }) };
  }
  // To the command, a timeout of 0 means none.
  if (step.drain !== undefined && withinMs === 0) {
    throw new Error('a drain needs a "within" of more than 0');
  }
  if (step.drain !== undefined) {
    return { kind: 'drain', forMs, withinMs, ...withoutUndefined({ selector }) };
  }
  if (step.stop !== undefined) {
    return { kind: 'stop', step: step.stop };
  }
  if (step.apply !== undefined) {
    return { kind: 'apply', objects: expandObjects(step.apply, step), fails };
  }
  if (step.run !== undefined) {
    return {
      kind: 'run',
      command: step.run,
      fails,
      ...withoutUndefined({ matches: step.matches, saveAs: step.saveAs }),
    };
  }
  if (step.clients !== undefined) {
    return { kind: 'clients', request: parseClients(step) };
  }
  if (step.traffic !== undefined) {
    return { kind: 'traffic', service: step.traffic };
  }
  if (step.certificate !== undefined) {
    return { kind: 'certificate', service: step.certificate, saveAs: step.saveAs ?? '' };
  }
  if (step.delete !== undefined) {
    return { kind: 'delete', object: step.delete };
  }
  if (step.until !== undefined) {
    return { kind: 'until', condition: parseCondition(step.until), withinMs };
  }
  return { kind: 'assert', condition: parseCondition(step.assert as RawCondition), forMs };
}

/** A script in a manifest keeps its `$n` in a step without `times`. */
function expandObjects(objects: readonly ApiObject[], { times, padding = 0 }: RawStep): readonly ApiObject[] {
  const text = JSON.stringify(objects).replaceAll('$padding', 'x'.repeat(padding * 1024));
  if (times === undefined) {
    return JSON.parse(text);
  }
  return Array.from({ length: times }, (_, index) => JSON.parse(withNumber(text, index + 1))).flat();
}

function nodeChoiceOf({ target, selector, count, worst }: RawStep): { readonly nodes?: NodeChoice } {
  const nodes = withoutUndefined({ selector, count, worst });
  if ([target].flat().includes(CHOSEN_NODES)) {
    return { nodes };
  }
  const [key] = Object.keys(nodes);
  if (key !== undefined) {
    throw new Error(`"${key}" chooses among the nodes, so it needs "target: ${CHOSEN_NODES}"`);
  }
  return {};
}

function parseFault(step: RawStep, kind: string): FaultRequest {
  const { target = [], delay, jitter, percent, skew, rate, oneWay, field, memory } = step;
  const { resource, verb, status, times, after, expire } = step;
  if (!isFaultName(kind)) {
    throw new Error(`there is no fault "${kind}"`);
  }
  const request: FaultRequest = {
    kind,
    targets: typeof target === 'string' ? [target] : target,
    // Every fault ends with the run, or with a `stop` step.
    forMs: step.for === undefined ? FAULT_MS_MAX : durationMs(String(step.for)),
    ...(delay === undefined ? {} : { delayMs: durationMs(delay) }),
    ...(jitter === undefined ? {} : { jitterMs: durationMs(jitter) }),
    ...(skew === undefined ? {} : { skewMs: durationMs(skew) }),
    ...withoutUndefined({ percent, rate, oneWay, field, memory, resource, verb, status, times, after, expire }),
  };
  if (request.forMs > FAULT_MS_MAX) {
    throw new Error(`"for" is ${step.for}, and a fault lasts at most 1h`);
  }
  checkRequest(request, (flag) => `"${flag.slice(2).replace('one-way', 'oneWay')}"`);
  return request;
}

function parseProfileTime(time: Duration): ProfileTime {
  return typeof time === 'string'
    ? durationMs(time)
    : { upstream: durationMs(time.upstream), fast: durationMs(time.fast) };
}

/** The schema has checked the format. */
function durationMs(text: string): number {
  const ms = parseDuration(text);
  if (ms === undefined) {
    throw new Error(`the duration ${text} is too long`);
  }
  return ms;
}
