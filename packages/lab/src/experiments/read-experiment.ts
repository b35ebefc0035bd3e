import type { ApiObject } from '@wherry/api';
import { readDocuments, yamlProblem } from '@wherry/client';
import { messageOf, parseDuration, withoutUndefined } from '@wherry/formats';
import { Ajv2020, type ErrorObject } from 'ajv/dist/2020.js';
import { checkRequest, type FaultName, type FaultRequest } from '../faults/request.ts';
import type { ClusterSize, Condition, Expectation, Experiment, ProfileTime, Step } from './experiment.ts';
import { experimentSchema } from './schema.ts';
import { lineOf } from './yaml-line.ts';

const WITHIN_MS = 60_000;
/** Shared by all files, because compiling the schema takes 50 ms. */
const ajv = new Ajv2020({ allErrors: true, strict: false });

type Duration = string | { readonly upstream: string; readonly fast: string };

/** A step as written in the file. */
interface RawStep {
  readonly as?: string;
  readonly note?: string;
  readonly wait?: string | readonly [string, string];
  readonly fault?: FaultName;
  readonly target?: string | readonly string[];
  readonly for?: Duration;
  readonly delay?: string;
  readonly jitter?: string;
  readonly percent?: number;
  readonly skew?: string;
  readonly rate?: number;
  readonly oneWay?: boolean;
  readonly field?: string;
  readonly mend?: string;
  readonly apply?: readonly ApiObject[];
  readonly times?: number;
  readonly padding?: number;
  readonly run?: string;
  readonly fails?: boolean;
  readonly says?: string;
  readonly remember?: string;
  readonly crowd?: number;
  readonly request?: string;
  readonly slowly?: boolean;
  readonly traffic?: string;
  readonly delete?: string;
  readonly until?: Condition;
  readonly within?: Duration;
  readonly holds?: Condition;
}

interface RawExperiment {
  readonly title: string;
  readonly learn: string;
  readonly cluster?: Partial<ClusterSize>;
  readonly steps: readonly RawStep[];
  readonly forgets?: Experiment['forgets'];
  readonly expect: readonly (Omit<Expectation, 'atLeastMs' | 'atMostMs' | 'measure'> & {
    readonly measure?: Expectation['measure'];
    readonly atLeast?: Duration;
    readonly atMost?: Duration;
  })[];
}

/** An invalid experiment file. The message gives the line and the reason. */
export class BadExperiment extends Error {
  override readonly name = 'BadExperiment';
}

/**
 * Parses and validates an experiment file.
 * @param name the file name without its extension
 * @throws BadExperiment with the line of each error
 */
export function readExperiment(name: string, text: string): Experiment {
  const raw = parseAndValidate(name, text);
  const errorAt = (path: readonly (string | number)[], problem: string) =>
    new BadExperiment(`${name}: line ${lineOf(text, path)}: ${problem}`);
  const steps = raw.steps.map((step, index): Step => {
    try {
      return { ...withoutUndefined({ as: step.as, note: step.note }), ...parseStep(step) };
    } catch (error) {
      throw errorAt(['steps', index], messageOf(error));
    }
  });
  const marks = new Set(steps.map(({ as }) => as));
  for (const [index, { from, to }] of raw.expect.entries()) {
    const unknown = [from, to].find((mark) => !marks.has(mark));
    if (unknown !== undefined) throw errorAt(['expect', index], `no step is called "${unknown}" (as: ${unknown})`);
  }
  const { forgets } = raw;
  const unknown = forgets === undefined ? undefined : [forgets.from, forgets.to].find((mark) => !marks.has(mark));
  if (unknown !== undefined) throw errorAt(['forgets'], `no step is called "${unknown}" (as: ${unknown})`);
  return {
    name,
    title: raw.title,
    learn: raw.learn.trim(),
    cluster: { stores: 1, apiservers: 1, schedulers: 1, controllerManagers: 1, nodes: 0, ...raw.cluster },
    steps,
    ...(forgets === undefined ? {} : { forgets }),
    expect: raw.expect.map(({ atLeast, atMost, measure = 'time', ...rest }) => ({
      ...rest,
      measure,
      ...(atLeast === undefined ? {} : { atLeastMs: parseProfileTime(atLeast) }),
      ...(atMost === undefined ? {} : { atMostMs: parseProfileTime(atMost) }),
    })),
  };
}

function parseAndValidate(name: string, text: string): RawExperiment {
  let documents: readonly unknown[];
  try {
    documents = readDocuments(text);
  } catch (error) {
    throw new BadExperiment(`${name}: ${yamlProblem(error)}`, { cause: error });
  }
  if (documents.length !== 1) throw new BadExperiment(`${name}: a file holds one experiment, not ${documents.length}`);
  if (ajv.validate(experimentSchema, documents[0])) return documents[0] as RawExperiment;
  throw new BadExperiment(formatErrors(name, text, ajv.errors ?? []).join('\n'));
}

/** Reports only the deepest errors: an invalid field also fails its step, the list, and every `oneOf` alternative. */
function formatErrors(name: string, text: string, errors: readonly ErrorObject[]): readonly string[] {
  const deepest = Math.max(...errors.map(({ instancePath }) => instancePath.split('/').length));
  const lines = errors
    .filter(({ instancePath, keyword }) => instancePath.split('/').length === deepest && keyword !== 'oneOf')
    .map(({ instancePath, message, params }) => {
      const path = instancePath
        .split('/')
        .slice(1)
        .map((part) => (/^\d+$/.test(part) ? Number(part) : part));
      const { additionalProperty, allowedValues } = params as { additionalProperty?: string; allowedValues?: string[] };
      const extra = additionalProperty === undefined ? '' : `: "${additionalProperty}"`;
      const choice = allowedValues === undefined ? '' : `: ${allowedValues.join(', ')}`;
      const place = additionalProperty === undefined ? path : [...path, additionalProperty];
      return `${name}: line ${lineOf(text, place)}: ${path.at(-1) ?? 'the experiment'} ${message}${extra}${choice}`;
    });
  return lines.length > 0 ? [...new Set(lines)] : [`${name}: ${errors[0]?.instancePath} ${errors[0]?.message}`];
}

/** @throws SyntaxError for an invalid regular expression */
function checkPatterns({ says, until, holds }: RawStep): void {
  const condition = until ?? holds;
  if (condition !== undefined && 'says' in condition) RegExp(condition.says);
  if (condition !== undefined && 'event' in condition) RegExp(condition.event);
  if (says !== undefined) RegExp(says);
}

function parseStep(step: RawStep) {
  checkPatterns(step);
  if (step.wait !== undefined) {
    const [from, to] = typeof step.wait === 'string' ? [step.wait, step.wait] : step.wait;
    return { kind: 'wait', fromMs: durationMs(from), toMs: durationMs(to) } as const;
  }
  if (step.fault !== undefined) return { kind: 'fault', request: parseFault(step, step.fault) } as const;
  if (step.mend !== undefined) return { kind: 'mend', fault: step.mend } as const;
  if (step.apply !== undefined)
    return { kind: 'apply', objects: expandObjects(step.apply, step), fails: step.fails === true } as const;
  if (step.run !== undefined) {
    const { says, remember } = step;
    return {
      kind: 'run',
      command: step.run,
      fails: step.fails === true,
      ...withoutUndefined({ says, remember }),
    } as const;
  }
  if (step.crowd !== undefined) {
    const request = { clients: step.crowd, path: step.request ?? '/', slowly: step.slowly === true };
    return { kind: 'crowd', request } as const;
  }
  if (step.traffic !== undefined) return { kind: 'traffic', service: step.traffic } as const;
  if (step.delete !== undefined) return { kind: 'delete', object: step.delete } as const;
  if (step.until !== undefined) {
    const withinMs = step.within === undefined ? WITHIN_MS : parseProfileTime(step.within);
    return { kind: 'until', condition: step.until, withinMs } as const;
  }
  return { kind: 'holds', condition: step.holds as Condition, forMs: parseProfileTime(step.for ?? '0s') } as const;
}

function expandObjects(objects: readonly ApiObject[], { times = 1, padding = 0 }: RawStep): readonly ApiObject[] {
  const text = JSON.stringify(objects).replaceAll('$padding', 'x'.repeat(padding * 1024));
  return Array.from({ length: times }, (_, index) => JSON.parse(text.replaceAll('$n', String(index + 1)))).flat();
}

function parseFault(step: RawStep, kind: FaultName): FaultRequest {
  const { target = [], delay, jitter, percent, skew, rate, oneWay, field } = step;
  if (typeof step.for === 'object')
    throw new Error('a fault has one duration for all profiles: use "mend" to end it earlier');
  const request: FaultRequest = {
    kind,
    targets: typeof target === 'string' ? [target] : target,
    forMs: durationMs(step.for ?? '0s'),
    ...(delay === undefined ? {} : { delayMs: durationMs(delay) }),
    ...(jitter === undefined ? {} : { jitterMs: durationMs(jitter) }),
    ...(skew === undefined ? {} : { skewMs: durationMs(skew) }),
    ...withoutUndefined({ percent, rate, oneWay, field }),
  };
  checkRequest(request);
  return request;
}

function parseProfileTime(time: Duration): ProfileTime {
  return typeof time === 'string'
    ? durationMs(time)
    : { upstream: durationMs(time.upstream), fast: durationMs(time.fast) };
}

/** The schema has already validated the format. */
const durationMs = (text: string): number => parseDuration(text) ?? 0;
