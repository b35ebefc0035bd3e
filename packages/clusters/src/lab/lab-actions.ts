import { pick } from '@wherry/formats';
import { fitTable, table, wrapAfter } from '@wherry/kubectl';
import {
  clusterKinds,
  describePrograms,
  describeStep,
  describeValues,
  type Experiment,
  experimentSchema,
  figureOf,
  kindsFor,
} from '@wherry/lab';
import { bugs, mitigations } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { allExperiments, experimentOf, findExperimentFile } from './experiments.ts';
import { observedIn, officialRuns, upstreamText, withMeasured } from './measured.ts';
import { openBrowser } from './open-browser.ts';
import { hasDefaults, requireManifests } from './prepare-run.ts';
import { allSaved, findSaved, mapSaved, readRun } from './runs.ts';
import { topics } from './topics.ts';

export function list(context: Context, output: 'json' | undefined): void {
  const experiments = allExperiments(context).map((experiment) => {
    const { name, title, incident } = experiment;
    return { name, title, incident, runsOn: kindsFor(experiment).map((kind) => clusterKinds[kind].short) };
  });
  const rows = experiments.map(({ name, title, incident, runsOn }) => [
    name,
    incident ? `Incident (${incident.where}): ${title}` : title,
    runsOn.join(),
  ]);
  const { columns } = context.terminal;
  if (output === 'json') {
    context.terminal.out(JSON.stringify(experiments, undefined, 2));
  } else if (columns === undefined) {
    context.terminal.out(table(['NAME', 'WHAT HAPPENS', 'RUNS ON'], rows));
  } else {
    context.terminal.out(listByTopic(experiments, columns));
  }
}

interface Listed extends Pick<Experiment, 'name' | 'title'> {
  readonly runsOn: readonly string[];
}

/** Most experiments run on every kind of cluster that has daemons, so only the others say where they do not. */
function exceptionOf(runsOn: readonly string[]): string {
  const { api: _, ...withDaemons } = clusterKinds;
  const others = Object.values(withDaemons).flatMap(({ short }) => (runsOn.includes(short) ? [] : short));
  return others.length === 0 ? '' : ` (not on: ${others.join(', ')})`;
}

/** The advice comes last, where it stays on the screen. */
function listByTopic(experiments: readonly Listed[], columns: number): string {
  const titles = new Map(experiments.map(({ name, title, runsOn }) => [name, `${title}${exceptionOf(runsOn)}`]));
  const groups = Object.entries(topics).map(([topic, names]) => {
    const nameWidth = Math.max(...names.map(({ length }) => length));
    const rows = names.map((name) => wrapAfter(`  ${name.padEnd(nameWidth)}  `, titles.get(name) ?? '', columns));
    return [topic, ...rows].join('\n');
  });
  const advice = 'Begin here. It takes seconds, needs no root or Docker, and names the next one:';
  return [...groups, `${advice}\n  wherry lab run pod-deleted --simulate`].join('\n\n');
}

export function listBugs({ terminal }: Context, output: 'json' | undefined): void {
  const rows = bugs.map(({ name, what, experiment, invariant }) => [name, what, experiment, invariant]);
  if (output === 'json') {
    terminal.out(JSON.stringify(bugs, undefined, 2));
  } else {
    terminal.out(fitTable(['NAME', 'WHAT IS WRONG', 'EXPERIMENT', 'VIOLATES'], rows, terminal.columns));
  }
}

export function listMitigations({ terminal }: Context, output: 'json' | undefined): void {
  const rows = mitigations.map(({ name, what, experiment }) => [name, what, experiment]);
  if (output === 'json') {
    terminal.out(JSON.stringify(mitigations, undefined, 2));
  } else {
    terminal.out(fitTable(['NAME', 'WHAT IT CHANGES', 'EXPERIMENT'], rows, terminal.columns));
  }
}

export async function show(context: Context, name: string, output: 'yaml' | undefined): Promise<void> {
  const file = findExperimentFile(context, name);
  const experiment = experimentOf(file, true);
  if (output === 'yaml') {
    await context.terminal.write(file.text);
    return;
  }
  await requireManifests(context, experiment);
  const { title, description, incident, parameters, steps, expect } = experiment;
  const { out } = context.terminal;
  const read = incident?.read === undefined ? '' : `What was read of it: ${incident.read.trim()}\n`;
  const origin =
    incident && `The real incident: ${incident.where}, ${incident.source}\n${read}${incident.differences.trim()}`;
  const defaults = parameters && `Parameters, which --set changes: ${describeValues(parameters)}`;
  out([title, description, origin, defaults, 'Steps:'].filter(Boolean).join('\n\n'));
  for (const line of steps.flatMap(stepLines)) {
    out(`  ${line}`);
  }
  if (expect.length > 0) {
    out('\nExpected or measured, and what upstream says:');
  }
  for (const each of withMeasured(context.root, name, expect)) {
    out(`  ${[each.name, upstreamText(each)].filter(Boolean).join(': ')}`);
  }
  const runs = officialRuns(context.root, name);
  if (runs.length === 0) {
    return;
  }
  const programs = describePrograms(runs[0]?.official ?? {});
  out(`\nObserved in ${runs.length === 1 ? 'one run' : `${runs.length} runs`} on the official ${programs}:`);
  const observed = observedIn(runs);
  for (const fact of observed.length > 0 ? observed : ['none of the facts']) {
    out(`  ${fact}`);
  }
}

function stepLines(step: Experiment['steps'][number]): readonly string[] {
  const branches = step.kind === 'parallel' ? step.branches : [];
  return [
    describeStep(step),
    ...(step.note === undefined ? [] : [`    ${step.note}`]),
    ...branches.flatMap((branch) =>
      branch.flatMap(stepLines).map((line, index) => `  ${index === 0 ? '-' : ' '} ${line}`),
    ),
  ];
}

export async function report(context: Context, run: string | undefined, open: boolean): Promise<void> {
  const { page } = findSaved(context, run);
  context.terminal.out(page);
  if (open) {
    await openBrowser(context, page);
  }
}

/** Prints the latest real run of each experiment on Wherry's own programs, with its default values, as a Markdown table. */
export function results(context: Context): void {
  const saved = allSaved(context).filter(({ kind }) => kind === 'run');
  const runs = mapSaved(context, saved, (each) =>
    pick(readRun(each), 'experiment', 'simulated', 'official', 'parameters', 'profile', 'expectations'),
  ).filter(({ simulated, official }) => !simulated && official === undefined);
  const rows = allExperiments(context).flatMap((experiment) => {
    const { name, title } = experiment;
    const run = runs.findLast((each) => each.experiment === name && hasDefaults(each, experiment));
    return (run === undefined ? [] : withMeasured(context.root, name, run.expectations)).map((each, index) => {
      const { held } = each;
      const observed = figureOf(each).text;
      return [
        index === 0 ? title : '',
        each.name,
        `${observed}${held ? '' : ' ✗'} (${run?.profile})`,
        upstreamText(each),
      ];
    });
  });
  const header = ['Experiment', 'What', 'Here (profile)', 'Upstream'];
  for (const row of [header, header.map(() => '---'), ...rows]) {
    context.terminal.out(`| ${row.join(' | ')} |`);
  }
}

export function schema(context: Context): void {
  context.terminal.out(JSON.stringify(experimentSchema, undefined, 2));
}
