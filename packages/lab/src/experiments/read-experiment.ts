import type { ApiObject } from '@wherry/api';
import { readDocuments, yamlProblem } from '@wherry/client';
import { parseDuration } from '@wherry/formats';
import { Ajv2020, type ErrorObject } from 'ajv/dist/2020.js';
import { checkRequest, type FaultName, type FaultRequest } from '../faults/request.ts';
import type { ClusterWish, Condition, Expectation, Experiment, ProfileTime, Step } from './experiment.ts';
import { lineOf } from './place.ts';
import { experimentSchema } from './schema.ts';

const WITHIN_MS = 60_000;
/** One for all files: it compiles the schema when it first sees it, which takes 50 ms. */
const ajv = new Ajv2020({ allErrors: true, strict: false });

type Duration = string | { readonly upstream: string; readonly fast: string };

/** As it stands in the file. */
interface WrittenStep {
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

interface Written {
  readonly title: string;
  readonly learn: string;
  readonly cluster?: Partial<ClusterWish>;
  readonly steps: readonly WrittenStep[];
  readonly forgets?: Experiment['forgets'];
  readonly expect: readonly (Omit<Expectation, 'atLeastMs' | 'atMostMs' | 'measure'> & {
    readonly measure?: Expectation['measure'];
    readonly atLeast?: Duration;
    readonly atMost?: Duration;
  })[];
}

/** An experiment's file is not as it should be; says where and why. */
export class BadExperiment extends Error {
  override readonly name = 'BadExperiment';
}

/**
 * @param name the file's, without its ending
 * @throws BadExperiment with the line of each mistake
 */
export function readExperiment(name: string, text: string): Experiment {
  const written = checked(name, text);
  const at = (path: readonly (string | number)[], problem: string) =>
    new BadExperiment(`${name}: line ${lineOf(text, path)}: ${problem}`);
  const steps = written.steps.map((step, index): Step => {
    try {
      return { ...common(step), ...stepOf(step) };
    } catch (error) {
      throw at(['steps', index], error instanceof Error ? error.message : String(error));
    }
  });
  const marks = new Set(steps.map(({ as }) => as));
  for (const [index, { from, to }] of written.expect.entries()) {
    const unknown = [from, to].find((mark) => !marks.has(mark));
    if (unknown !== undefined) throw at(['expect', index], `no step is called "${unknown}" (as: ${unknown})`);
  }
  const { forgets } = written;
  const unknown = forgets === undefined ? undefined : [forgets.from, forgets.to].find((mark) => !marks.has(mark));
  if (unknown !== undefined) throw at(['forgets'], `no step is called "${unknown}" (as: ${unknown})`);
  return {
    name,
    title: written.title,
    learn: written.learn.trim(),
    cluster: { stores: 1, apiservers: 1, schedulers: 1, controllerManagers: 1, nodes: 0, ...written.cluster },
    steps,
    ...(forgets === undefined ? {} : { forgets }),
    expect: written.expect.map(({ atLeast, atMost, measure = 'time', ...rest }) => ({
      ...rest,
      measure,
      ...(atLeast === undefined ? {} : { atLeastMs: timeOf(atLeast) }),
      ...(atMost === undefined ? {} : { atMostMs: timeOf(atMost) }),
    })),
  };
}

function checked(name: string, text: string): Written {
  let documents: readonly unknown[];
  try {
    documents = readDocuments(text);
  } catch (error) {
    throw new BadExperiment(`${name}: ${yamlProblem(error)}`, { cause: error });
  }
  if (documents.length !== 1) throw new BadExperiment(`${name}: a file holds one experiment, not ${documents.length}`);
  if (ajv.validate(experimentSchema, documents[0])) return documents[0] as Written;
  throw new BadExperiment(mistakes(name, text, ajv.errors ?? []).join('\n'));
}

/** The deepest mistakes only: what is wrong inside a step also makes its list, and each form it could have had, wrong. */
function mistakes(name: string, text: string, errors: readonly ErrorObject[]): readonly string[] {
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

const common = ({ as, note }: WrittenStep) => ({
  ...(as === undefined ? {} : { as }),
  ...(note === undefined ? {} : { note }),
});

/** @throws SyntaxError */
function checkPatterns({ says, until, holds }: WrittenStep): void {
  const condition = until ?? holds;
  if (condition !== undefined && 'says' in condition) RegExp(condition.says);
  if (condition !== undefined && 'event' in condition) RegExp(condition.event);
  if (says !== undefined) RegExp(says);
}

function stepOf(step: WrittenStep) {
  checkPatterns(step);
  if (step.wait !== undefined) {
    const [from, to] = typeof step.wait === 'string' ? [step.wait, step.wait] : step.wait;
    return { kind: 'wait', fromMs: msOf(from), toMs: msOf(to) } as const;
  }
  if (step.fault !== undefined) return { kind: 'fault', request: requestOf(step, step.fault) } as const;
  if (step.mend !== undefined) return { kind: 'mend', fault: step.mend } as const;
  if (step.apply !== undefined)
    return { kind: 'apply', objects: repeated(step.apply, step), fails: step.fails === true } as const;
  if (step.run !== undefined) {
    const { says, remember } = step;
    const printed = { ...(says === undefined ? {} : { says }), ...(remember === undefined ? {} : { remember }) };
    return { kind: 'run', command: step.run, fails: step.fails === true, ...printed } as const;
  }
  if (step.crowd !== undefined) {
    const request = { clients: step.crowd, path: step.request ?? '/', slowly: step.slowly === true };
    return { kind: 'crowd', request } as const;
  }
  if (step.traffic !== undefined) return { kind: 'traffic', service: step.traffic } as const;
  if (step.delete !== undefined) return { kind: 'delete', object: step.delete } as const;
  if (step.until !== undefined) {
    const withinMs = step.within === undefined ? WITHIN_MS : timeOf(step.within);
    return { kind: 'until', condition: step.until, withinMs } as const;
  }
  return { kind: 'holds', condition: step.holds as Condition, forMs: timeOf(step.for ?? '0s') } as const;
}

function repeated(objects: readonly ApiObject[], { times = 1, padding = 0 }: WrittenStep): readonly ApiObject[] {
  const text = JSON.stringify(objects).replaceAll('$padding', 'x'.repeat(padding * 1024));
  return Array.from({ length: times }, (_, index) => JSON.parse(text.replaceAll('$n', String(index + 1)))).flat();
}

function requestOf(step: WrittenStep, kind: FaultName): FaultRequest {
  const { target = [], delay, jitter, percent, skew, rate, oneWay, field } = step;
  if (typeof step.for === 'object') throw new Error('a fault lasts as long in every profile: "mend" ends it earlier');
  const request: FaultRequest = {
    kind,
    targets: typeof target === 'string' ? [target] : target,
    forMs: msOf(step.for ?? '0s'),
    ...(delay === undefined ? {} : { delayMs: msOf(delay) }),
    ...(jitter === undefined ? {} : { jitterMs: msOf(jitter) }),
    ...(percent === undefined ? {} : { percent }),
    ...(skew === undefined ? {} : { skewMs: msOf(skew) }),
    ...(rate === undefined ? {} : { rate }),
    ...(oneWay === undefined ? {} : { oneWay }),
    ...(field === undefined ? {} : { field }),
  };
  checkRequest(request);
  return request;
}

function timeOf(time: Duration): ProfileTime {
  return typeof time === 'string' ? msOf(time) : { upstream: msOf(time.upstream), fast: msOf(time.fast) };
}

/** The schema has checked its form. */
const msOf = (text: string): number => parseDuration(text) ?? 0;
