import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { bugs } from '@wherry/presets';
import { expect, onTestFinished, test } from 'vitest';
import { search } from '../../../scripts/mutations/judge.ts';
import { repository } from '../../harness/repository.ts';
import { run } from '../../harness/run.ts';
import { plantedBugs } from './planted-bugs.ts';

const timeoutMs = 800_000;
/** On a slow machine this is as many trials as two minutes are on a usual one. */
const CPU_SECONDS = 300;

function folder() {
  const home = mkdtempSync(join(tmpdir(), 'explore-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  return home;
}

const shell = (command, home = folder()) =>
  run('sh', ['-c', `./${command}`], { cwd: repository, environment: { WHERRY_HOME: home }, timeoutMs });

async function json(command, wantedCode, home) {
  const { code, stdout, stderr } = await shell(`${command} -o json`, home);
  expect(code, stderr).toBe(wantedCode);
  return JSON.parse(stdout);
}

test('nothing is found without a bug, and the summary says what was exercised', async () => {
  const { trials, endedEarly, exercised } = await json('wherry lab explore --seed 1 --trials 12', 0);
  expect({ trials, endedEarly }).toEqual({ trials: 12, endedEarly: 0 });
  expect(Object.values(exercised.clusters)).not.toContain(0);
  expect(Object.values(exercised.events)).not.toContain(0);
  expect(exercised.checks['pods that were bound']).toBeGreaterThan(0);
});

/** The trial that finds each bug, unless it is the first. A change of the product can move it, and the search then goes on. */
const findingTrials = JSON.parse(readFileSync(join(import.meta.dirname, 'finding-trials.json'), 'utf8'));

async function findingOf(name, mutation, switchedOn) {
  const first = findingTrials[name] ?? 1;
  const { found, traces } = await search(mutation, 1, CPU_SECONDS, switchedOn, first);
  if (found && traces.length > 1) {
    console.log(`For finding-trials.json: "${name}": ${first + traces.length - 1}`);
  }
  return found;
}

test.concurrent.for(bugs)('--bug $name is found', async ({ name }, { expect }) => {
  expect(await findingOf(name, undefined, [name])).toMatch(/^(?!error)./);
});

test.concurrent.for(plantedBugs)('it shows that $name', async (bug, { expect }) => {
  expect(await findingOf(bug.name, bug, [])).toMatch(/^(?!error)./);
});

test('the printed command replays the shrunk failure, event for event', async () => {
  const home = folder();
  const found = await json('wherry lab explore --bug rebind-pods --seed 1 --trials 1', 2, home);
  expect(found.steps).toBeLessThan(10);
  const { trace, invariants } = await json(found.command, 2, home);
  expect(trace).toBe(found.trace);
  expect(invariants.find(({ id }) => id === found.violations[0].invariant).verdict).toBe('violated');
});

test('Ctrl-C during shrinking keeps the finding', async () => {
  const home = folder();
  const words = 'lab explore --bug rebind-pods --seed 1 --trials 1'.split(' ');
  const child = spawn('./wherry', words, { cwd: repository, env: { ...process.env, WHERRY_HOME: home } });
  onTestFinished(() => child.kill());
  const exited = once(child, 'exit');
  let command = '';
  for await (const line of createInterface(child.stdout)) {
    if (!line.startsWith('  wherry lab run')) {
      continue;
    }
    command = line.trim();
    child.kill('SIGINT');
  }
  expect((await exited)[0]).not.toBe(2);
  expect((await json(command, 2, home)).invariants.map(({ verdict }) => verdict)).toContain('violated');
});

test('manifests that recover from every fault pass', async () => {
  expect((await json('wherry lab explore -f examples/echo.yaml --seed 1 --trials 2', 0)).found).toBe(false);
});

test("a fault that breaks an expectation of the user's file is a finding", async () => {
  const home = folder();
  const file = join(home, 'bare.yaml');
  const pod =
    '{ apiVersion: v1, kind: Pod, metadata: { name: a, labels: { app: a } }, spec: { containers: [{ name: a, image: "wherry/echo:1" }] } }';
  const steps = `[{ apply: [${pod}] }, { until: { pods: app=a, ready: 1 } }, { assert: { object: pods/a, contains: { status: { containerStatuses: [{ restartCount: 0 }] } } } }]`;
  writeFileSync(file, `title: A pod never restarts\ncluster: { nodes: 1 }\nsteps: ${steps}\n`);
  const { violations } = await json(`wherry lab explore -f ${file} --seed 1 --trials 40`, 2, home);
  expect(violations[0].invariant).toBe('expectation');
});

test('a file that fails without faults is refused', async () => {
  const home = folder();
  writeFileSync(join(home, 'wrong.yaml'), 'title: Wrong\nsteps: [{ assert: { object: pods/absent } }]\n');
  const { code, stderr } = await shell(`wherry lab explore -f ${join(home, 'wrong.yaml')}`, home);
  expect({ code, stderr }).toMatchObject({ code: 1, stderr: expect.stringContaining('fails without added faults') });
});
