// Runs the suites of suites.ts side by side, and ends with "N passed, N failed". Started by scripts/test.mjs.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isCi } from '../../tests/harness/left-out.ts';
import { type Choice, choose, namesIn } from './choose.ts';
import { buildCommonBundles, provideFor, thisMachine, withEngine } from './machine.ts';
import { type Outcome, summaryOf } from './outcome.ts';
import { resultsFolder, runSuite } from './run-suite.ts';
import { runAll } from './schedule.ts';
import { commandOf, type Suite } from './suite.ts';
import { suites } from './suites.ts';

const USAGE_ERROR = 2;
const isRoot = process.getuid?.() === 0;

async function main(): Promise<number> {
  const choice = choose(process.argv.slice(2), suites);
  if (choice.kind !== 'run') {
    (choice.kind === 'help' ? process.stdout : process.stderr).write(choice.text);
    return choice.kind === 'help' ? 0 : USAGE_ERROR;
  }
  if (choice.group === 'system' && !(isRoot && process.platform === 'linux')) {
    process.stderr.write(`${commandOf.system} needs root on Linux: it makes network namespaces and runs containers.\n`);
    return USAGE_ERROR;
  }
  const startMs = performance.now();
  const outcomes = await run(choice);
  const summary = summaryOf(outcomes, (performance.now() - startMs) / 1000, elsewhere(choice));
  mkdirSync(resultsFolder, { recursive: true });
  writeFileSync(join(resultsFolder, `${choice.group}.summary`), summary);
  process.stdout.write(summary);
  return outcomes.some(({ failures }) => failures.length > 0) ? 1 : 0;
}

type Run = Extract<Choice, { kind: 'run' }>;

async function run({ suites: chosen, isSerial }: Run): Promise<readonly Outcome[]> {
  const outcomes = new Map<Suite, Outcome>();
  const notRun = { seconds: 0, passed: 0, failures: [], leftOut: [] };
  const obstacles = await provideFor(chosen);
  await buildCommonBundles();
  for (const [suite, why] of obstacles)
    outcomes.set(suite, { ...notRun, name: suite.name, [isCi ? 'failures' : 'leftOut']: [why] });

  const interruption = new AbortController();
  const { signal } = interruption;
  for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => interruption.abort());
  const possible = chosen.filter((suite) => !obstacles.has(suite));
  const isAlone = isSerial || possible.length === 1;
  const runOne = async (suite: Suite): Promise<void> => {
    outcomes.set(suite, await runSuite(suite, { isAlone, signal }));
  };
  await withEngine(possible, async () => {
    if (!isAlone) return runAll(possible, thisMachine, runOne, signal);
    for (const suite of possible) if (!signal.aborted) await runOne(suite);
  });
  return chosen.map((suite) => outcomes.get(suite) ?? { ...notRun, name: suite.name, failures: ['interrupted'] });
}

function elsewhere({ group, isNamed }: Run): readonly string[] {
  if (group !== 'test' || isNamed) return [];
  return [
    ...(isRoot ? [] : ['skipped tests in packages/kubelet/src/volumes: only root may mount, or give files away']),
    `${namesIn('system', suites)}: they need root and a Docker engine, Debian's packages or large downloads (${commandOf.system})`,
    `the long random runs: a seeded sample of them ran (${commandOf.long})`,
  ];
}

process.exitCode = await main();
