// Runs the suites of suites.ts, and ends with "N passed, N failed". Started by scripts/test.mjs.
import { randomInt } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { isCi } from '../../tests/harness/left-out.ts';
import { repository } from '../../tests/harness/repository.ts';
import { GATE_SEED, SEED_MAX, seedIn } from '../../tests/harness/seed.ts';
import { addPass, cleanCommit, stillToPass } from '../release/passes.ts';
import { choose, type Run } from './choose.ts';
import { buildCommonBundles, Machine } from './machine.ts';
import { type Outcome, summaryOf } from './outcome.ts';
import { runOverlapped } from './overlap.ts';
import { resultsFolder, runSuite } from './run-suite.ts';
import { commandOf, isGate, type Queue, type Suite } from './suite.ts';
import { sets } from './suites.ts';

const USAGE_ERROR = 2;
const isRootOnLinux = process.getuid?.() === 0 && process.platform === 'linux';

async function main(): Promise<number> {
  const choice = choose(process.argv.slice(2), sets);
  if (choice.kind !== 'run') {
    (choice.kind === 'help' ? process.stdout : process.stderr).write(choice.text);
    return choice.kind === 'help' ? 0 : USAGE_ERROR;
  }
  const forRoot = choice.queues.flat().flatMap(({ name, packages }) => (packages === undefined ? [] : [name]));
  if (forRoot.length > 0 && !isRootOnLinux) {
    process.stderr.write(`These suites need root on Linux: ${forRoot.join(', ')}. The others can be run by name.\n`);
    return USAGE_ERROR;
  }
  const seed =
    seedIn(process.env) ?? (isGate(choice.group) || choice.group === 'release' ? GATE_SEED : randomInt(SEED_MAX));
  if (seed !== GATE_SEED) {
    process.stdout.write(`Seed: ${seed}\n`);
  }
  const startMs = performance.now();
  await buildCommonBundles();
  const outcomes = await run(choice, seed);
  const summary = summaryOf(outcomes, {
    seconds: (performance.now() - startMs) / 1000,
    elsewhere: elsewhere(choice),
    seed: seed === GATE_SEED ? undefined : seed,
  });
  mkdirSync(resultsFolder, { recursive: true });
  writeFileSync(join(resultsFolder, `${choice.group}.summary`), summary);
  process.stdout.write(summary);
  return outcomes.some(({ failures }) => failures.length > 0) ? 1 : 0;
}

type RunOne = (suite: Suite) => Promise<Outcome>;

async function run({ group, queues }: Run, seed: number): Promise<readonly Outcome[]> {
  const interruption = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(name, () => interruption.abort());
  }
  const { signal } = interruption;
  const machine = new Machine(queues.flat());
  const isAlone = queues.length === 1 && group !== 'release';
  const runOne: RunOne = async (suite) => {
    const notRun = { name: suite.name, seconds: 0, passed: 0, failures: [], leftOut: [] };
    const failed = (text: string): Outcome => ({ ...notRun, failures: [{ text, atMs: Date.now() }] });
    const obstacle = signal.aborted ? undefined : await machine.prepare(suite).catch((error: Error) => error);
    if (signal.aborted) {
      return failed('interrupted');
    }
    if (obstacle instanceof Error) {
      return failed(obstacle.message);
    }
    if (obstacle !== undefined) {
      return isCi ? failed(obstacle) : { ...notRun, leftOut: [obstacle] };
    }
    return runSuite(suite, { isAlone, seed, signal });
  };
  const runQueue = group === 'release' ? runForRelease : runInTurn;
  try {
    return (await Promise.all(queues.map((queue) => runQueue(queue, runOne)))).flat();
  } finally {
    await machine.close();
  }
}

async function runInTurn(queue: Queue, runOne: RunOne): Promise<readonly Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const suite of queue) {
    outcomes.push(await runOne(suite));
  }
  return outcomes;
}

/** Runs the suites that have not passed on this commit. One that leaves tests out has not passed. */
async function runForRelease(queue: Queue, runOne: RunOne): Promise<readonly Outcome[]> {
  const commit = await cleanCommit(repository);
  return runOverlapped(stillToPass(queue, repository, commit), availableParallelism(), async (suite) => {
    const outcome = await runOne(suite);
    if (outcome.failures.length === 0 && outcome.leftOut.length === 0) {
      await addPass(suite.name, repository, commit);
    }
    return outcome;
  });
}

function elsewhere({ group, isNamed, without }: Run): readonly string[] {
  const excluded = without.map((name) => `${name}: by --without`);
  if (group !== 'test' || isNamed) {
    return excluded;
  }
  return [
    ...excluded,
    ...(process.platform === 'linux' ? [] : ['skipped tests: they need Linux']),
    `the suites of "${commandOf.system}" and "${commandOf.full}": see tests/SUITES.md`,
  ];
}

process.exitCode = await main();
