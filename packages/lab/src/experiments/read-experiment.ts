import { readDocuments } from '@wherry/client';
import { isObject, omit, withoutUndefined } from '@wherry/formats';
import { hideBraces, restoreBraces } from './bare-placeholders.ts';
import { checkNames } from './check-names.ts';
import { DEFAULT_NODES, needsNodes } from './default-nodes.ts';
import { defaultClusterSize, type Experiment } from './experiment.ts';
import { givenPaths, type Locate, locateSteps } from './file-paths.ts';
import { fillParameters } from './fill-parameters.ts';
import { asMeasurement, chosenSteps, stepForOtherValues } from './other-values.ts';
import { chooseValues, type GivenValues, type ParameterValues, type Profile } from './parameters.ts';
import { parseExpectation, type RawExpectation } from './parse-expectation.ts';
import { parseSteps, type RawStep } from './parse-steps.ts';
import { type ErrorAt, mapAll, readFile } from './read-file.ts';
import { secretInputsOf } from './redact.ts';
import { experimentFile } from './schema.ts';

/** An experiment as written in a file, after `readFile` has checked it against `experimentFile`. */
export interface RawExperiment
  extends Pick<Experiment, 'title' | 'summary' | 'incident' | 'allowDataLoss' | 'expectViolations'> {
  readonly description?: string;
  readonly assumesDefaults?: boolean;
  readonly cluster?: Partial<Experiment['cluster']>;
  readonly steps: readonly RawStep[];
  readonly expect?: readonly RawExpectation[];
}

/**
 * Parses and validates an experiment file.
 * @param name the file name without its extension
 * @param isSized whether its cluster will be made as the file says; an existing one may have more daemons
 * @param given the values of parameters that do not keep their defaults
 * @param profile chooses among the defaults of a parameter that has one for each
 * @param locate replaces the paths in its steps, apart from given ones; without it they stay as they are
 * @throws BadExperiment with the line of each mistake
 */
export function readExperiment(
  name: string,
  text: string,
  isSized = false,
  given: GivenValues = {},
  profile: Profile = 'upstream',
  locate?: Locate,
): Experiment {
  const { content, parameters, secretParameters, hasOtherValues, errorAt } = readRawExperiment(
    name,
    text,
    given,
    profile,
    locate,
  );
  const { steps, expect = [] } = hasOtherValues ? forOtherValues(content) : content;
  const { title, summary, description = '', incident, allowDataLoss, expectViolations } = content;
  const parsed = parseSteps(steps, ['steps'], errorAt);
  const namesNodes = content.cluster?.nodes !== undefined || content.cluster?.hollowNodes !== undefined;
  const nodes = isSized && !namesNodes && needsNodes(parsed) ? DEFAULT_NODES : defaultClusterSize.nodes;
  const experiment = {
    name,
    title,
    ...(Object.keys(parameters).length > 0 && { parameters }),
    ...(secretParameters.length > 0 && { secretParameters }),
    ...(hasOtherValues && { hasOtherValues }),
    description: description.trim(),
    cluster: withNodeSize({ ...defaultClusterSize, nodes, ...content.cluster }),
    steps: parsed,
    ...withoutUndefined({ summary: summary?.trim(), incident, allowDataLoss, expectViolations }),
    expect: mapAll(expect, (each, index) => parseExpectation(each, ['expect', index], errorAt)),
  };
  checkNames(experiment, isSized, errorAt);
  return experiment;
}

function withNodeSize(cluster: Experiment['cluster']): Experiment['cluster'] {
  const { nodeCpu: cpu, nodeMemory: memory, nodes, hollowNodes, kubeletArg = [], hollowNodesArg = [] } = cluster;
  const size = Object.entries(withoutUndefined({ cpu, memory })).map((flag) => flag.join('='));
  return {
    ...cluster,
    ...(size.length > 0 && nodes > 0 && { kubeletArg: [...size, ...kubeletArg] }),
    ...(size.length > 0 && hollowNodes > 0 && { hollowNodesArg: [...size, ...hollowNodesArg] }),
  };
}

function forOtherValues({
  steps,
  expect = [],
  assumesDefaults = false,
}: RawExperiment): Pick<RawExperiment, 'steps' | 'expect'> {
  return {
    steps: steps.map((step) => stepForOtherValues(step, assumesDefaults)),
    expect: assumesDefaults ? expect.map(asMeasurement) : expect,
  };
}

interface FilledFile {
  readonly content: RawExperiment;
  readonly parameters: ParameterValues;
  readonly secretParameters: readonly string[];
  readonly hasOtherValues: boolean;
  readonly errorAt: ErrorAt;
}

/**
 * The content of a file, with the values in place of its parameters.
 * @throws BadExperiment
 */
export function readRawExperiment(
  name: string,
  text: string,
  given: GivenValues = {},
  profile: Profile = 'upstream',
  locate: Locate = (path) => path,
): FilledFile {
  let typedPaths: readonly string[] = [];
  let secretParameters: readonly string[] = [];
  let chosen: ReturnType<typeof chooseValues> = { values: {}, hasOtherValues: false };
  const prepare = (parsed: unknown, errorAt: ErrorAt): unknown => {
    const document = restoreBraces(parsed);
    if (!isObject(document)) {
      return document;
    }
    chosen = chooseValues(document['parameters'], given, profile, errorAt);
    typedPaths = givenPaths(document['steps'], given);
    const secrets = secretInputsOf(document);
    secretParameters = secrets.parameters;
    return fillParameters(omit(document, 'parameters'), chosen.values, secrets, errorAt);
  };
  const { content, errorAt } = readFile<RawExperiment>(name, hideBraces(text), experimentFile, prepare);
  const isTyped = (path: string): boolean => typedPaths.some((typed) => `${path}/`.startsWith(`${typed}/`));
  const steps = locateSteps(content.steps, ['steps'], errorAt, (path) => (isTyped(path) ? path : locate(path)));
  const { values: parameters, hasOtherValues } = chosen;
  const kept = chosenSteps(steps, parameters, given, errorAt);
  return {
    content: { ...content, steps: kept.steps },
    parameters,
    secretParameters,
    hasOtherValues,
    errorAt: kept.errorAt,
  };
}

/** The title of a valid file and the names of its expectations, with `{{name}}` still in them. */
export function writtenNames(text: string): { readonly title: string; readonly expectations: readonly string[] } {
  const [document] = readDocuments(hideBraces(text)).map(restoreBraces);
  const { title, expect = [] } = document as RawExperiment;
  return { title, expectations: expect.map(({ name }) => String(name)) };
}
