// Runs the suites of suites.ts, and ends with "N passed, N failed". Started by scripts/test.mjs.
import { randomInt } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { isCi } from '../../tests/harness/left-out.ts';
import { repository } from '../../tests/harness/repository.ts';
import { GATE_SEED, SEED_MAX, seedIn } from '../../tests/harness/seed.ts';
import { commitsSinceCandidate, obstacleOf } from '../release/readiness.ts';
import { choose, type Run } from './choose.ts';
import { buildCommonBundles, Machine } from './machine.ts';
import { fitsInto, oldestFirst } from './oldest.ts';
import { type Outcome, summaryOf } from './outcome.ts';
import { longestFirst, runOverlapped } from './overlap.ts';
import { readRecord, type SuiteRecord } from './record.ts';
import { startRecording } from './recording.ts';
import { resultsFolder, runSuite } from './run-suite.ts';
import { commandOf, isGate, outsideGate, type Queue, type Suite } from './suite.ts';
import { sets, sharingMachines } from './suites.ts';

const USAGE_ERROR = 2;
const OUT_OF_TIME = 'stopped at the end of --minutes';
/** A longer timer would fire at once. */
const TIMER_MS_MAX = 2 ** 31 - 1;
const isRootOnLinux = process.getuid?.() === 0 && process.platform === 'linux';

async function main(): Promise<number> {
  const choice = choose(process.argv.slice(2), sets);
  if (choice.kind !== 'run') {
    (choice.kind === 'help' ? process.stdout : process.stderr).write(choice.text);
    return choice.kind === 'help' ? 0 : USAGE_ERROR;
  }
  const forRoot = choice.queues.flat().flatMap(({ name, packages }) => (packages === undefined ? [] : [name]));
  if (forRoot.length > 0 && !isRootOnLinux && !choice.isOldestFirst) {
    process.stderr.write(`These suites need root on Linux: ${forRoot.join(', ')}. The others can be run by name.\n`);
    return USAGE_ERROR;
  }
  const seed = seedIn(process.env) ?? (isGate(choice.group) ? GATE_SEED : randomInt(SEED_MAX));
  if (seed !== GATE_SEED) {
    process.stdout.write(`Seed: ${seed}\n`);
  }
  // It is read before any suite runs, so that a damaged record costs no run.
  const record: SuiteRecord = isGate(choice.group) ? new Map() : readRecord(repository);
  const queues = await inOrder(choice, record);
  const startMs = performance.now();
  const outcomes = await run({ ...choice, queues }, seed, record);
  const postponed = queues.flat().filter((suite) => !outcomes.some(({ name }) => name === suite.name));
  const notRun = postponed.length === 0 ? [] : [`for the next run: ${postponed.map(({ name }) => name).join(', ')}`];
  const summary = summaryOf(outcomes, {
    seconds: (performance.now() - startMs) / 1000,
    elsewhere: [...elsewhere(choice), ...notRun],
    seed: seed === GATE_SEED ? undefined : seed,
  });
  mkdirSync(resultsFolder, { recursive: true });
  writeFileSync(join(resultsFolder, `${choice.group}.summary`), summary);
  process.stdout.write(summary);
  return outcomes.some(({ failures }) => failures.length > 0) ? 1 : 0;
}

async function inOrder({ queues, isOldestFirst, isForRelease }: Run, record: SuiteRecord): Promise<readonly Queue[]> {
  if (isOldestFirst) {
    return [oldestFirst(queues.flat(), record)];
  }
  if (!isForRelease) {
    return queues;
  }
  const commits = await commitsSinceCandidate();
  const open = queues.flat().filter(({ name }) => obstacleOf(record.get(name), commits) !== undefined);
  return [longestFirst(sharingMachines(open), record)];
}

/** @returns the outcomes of the suites for which there was time */
async function run(choice: Run, seed: number, record: SuiteRecord): Promise<readonly Outcome[]> {
  const { group, queues, minutes, isForRelease } = choice;
  const limitMs = Math.min(Math.ceil(minutes * 60_000), TIMER_MS_MAX);
  const endMs = performance.now() + limitMs;
  const timeLimit = AbortSignal.timeout(limitMs);
  await buildCommonBundles();
  const interruption = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) {
    process.on(name, () => interruption.abort());
  }
  const signal = AbortSignal.any([interruption.signal, timeLimit]);
  // With a time limit most suites do not run, so packages are installed only as they are needed.
  // But suites that start together cannot each run apt-get.
  const machine = new Machine(Number.isFinite(minutes) && !isForRelease ? [] : queues.flat());

  const runAndRecord = async (suite: Suite): Promise<Outcome> => {
    const isRecorded = !isGate(group) && outsideGate(sets).includes(suite);
    const recording = isRecorded ? await startRecording(repository, process.env) : undefined;
    const outcome = await runSuite(suite, { isAlone: queues.length === 1 && !isForRelease, seed, signal });
    const { name, seconds, failures, leftOut, wasStopped } = outcome;
    const result = { suite: name, seed: suite.program === undefined ? seed : null, seconds };
    if (!wasStopped) {
      const caveats = leftOut.length === 0 ? [] : ['tests were left out'];
      await recording?.finish({ ...result, hasFailed: failures.length > 0, caveats });
      return outcome;
    }
    if (interruption.signal.aborted) {
      return outcome;
    }
    // Recording its time keeps the next run from trying it in as little, but that is not worth losing a pass.
    if (record.get(name)?.verdict !== 'passed') {
      await recording?.finish({ ...result, hasFailed: false, caveats: [OUT_OF_TIME] });
    }
    return { ...outcome, failures: [], leftOut: [OUT_OF_TIME] };
  };
  const runOne = async (suite: Suite): Promise<Outcome> => {
    const notRun = { name: suite.name, seconds: 0, passed: 0, failures: [], leftOut: [] };
    const failed = (text: string): Outcome => ({ ...notRun, failures: [{ text, atMs: Date.now() }] });
    if (suite.packages !== undefined && !isRootOnLinux) {
      return { ...notRun, leftOut: ['it needs root on Linux'] };
    }
    const obstacle = signal.aborted ? undefined : await machine.prepare(suite).catch((error: Error) => error);
    if (interruption.signal.aborted) {
      return failed('interrupted');
    }
    if (timeLimit.aborted) {
      return { ...notRun, leftOut: [OUT_OF_TIME] };
    }
    if (obstacle instanceof Error) {
      return failed(obstacle.message);
    }
    if (obstacle !== undefined) {
      return isCi ? failed(obstacle) : { ...notRun, leftOut: [obstacle] };
    }
    return runAndRecord(suite);
  };
  const runIfTime = async (suite: Suite): Promise<readonly Outcome[]> => {
    if (isForRelease && interruption.signal.aborted) {
      return [];
    }
    const secondsLeft = timeLimit.aborted ? 0 : (endMs - performance.now()) / 1000;
    return fitsInto(secondsLeft, record.get(suite.name)) ? [await runOne(suite)] : [];
  };
  const runQueue = async (queue: Queue): Promise<readonly Outcome[]> => {
    if (isForRelease) {
      return (await runOverlapped(queue, availableParallelism(), runIfTime)).flat();
    }
    const outcomes: Outcome[] = [];
    for (const suite of queue) {
      outcomes.push(...(await runIfTime(suite)));
    }
    return outcomes;
  };
  try {
    return (await Promise.all(queues.map(runQueue))).flat();
  } finally {
    await machine.close();
  }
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
