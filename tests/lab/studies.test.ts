// Studies as a user runs them. packages/lab/src/study has the tests of their statistics and of the search.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { DEADLINE_MS } from '../harness/deadline.ts';
import { repository } from '../harness/repository.ts';
import { run } from '../harness/run.ts';
import { testFolder } from '../harness/test-folder.ts';

const home = testFolder('studies');
const environment = { WHERRY_HOME: home, WHERRY_CLUSTER: undefined, PATH: `${repository}:${process.env.PATH}` };
const type = (line: string) => run('sh', ['-c', line], { environment, cwd: home, timeoutMs: 5 * DEADLINE_MS });

async function printedJson(line: string, code = 0) {
  const finished = await type(`${line} -o json`);
  expect(finished.code, finished.stderr).toBe(code);
  return JSON.parse(finished.stdout);
}

const files = {
  'away.yaml': `
title: The store is away
parameters: { deadline: 5s, outage: 20s }
cluster:
  kubeSchedulerArg: ['leader-elect-renew-deadline={{deadline}}']
steps:
  - wait: [1s, 3s]
  - { fault: kill, target: store, for: '{{outage}}', name: killed }
  - { until: { fact: scheduler exited }, within: 15s, optional: true, name: exited }
expect:
  - { name: exit, from: killed, to: exited }
`,
  'apply.yaml': `
title: Manifests are applied
parameters: { manifests: map.yaml, note: plain }
steps:
  - { run: 'apply -f {{manifests}}', name: applied }
  - run: annotate configmap mine note={{note}}
  - { run: 'get configmap mine -o jsonpath={.metadata.annotations.note}', matches: '^{{note}}$', name: read }
expect:
  - { name: took, from: applied, to: read }
`,
  'map.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: mine }\n',
};

beforeAll(() => {
  rmSync(join(home, '.lab'), { recursive: true, force: true });
  mkdirSync(home, { recursive: true });
  for (const [name, content] of Object.entries(files)) {
    writeFileSync(join(home, name), content);
  }
});
afterAll(async () => {
  await type('wherry down --delete --name lab-apply');
  rmSync(home, { recursive: true });
});

test.each([
  'away.yaml --set outage=2s,20s --seeds 2',
  'apply.yaml --set "note=a,it\'s {{folder}}\\, \\$n" --seeds 2',
  'pod-deleted --seeds 3 --profile fast',
])('a run of the study %s has the same trace as that run alone', async (study) => {
  // The last run follows all others in one process.
  const rows = await printedJson(`wherry lab run ${study} --simulate --parallel 1`);
  const { command, trace } = rows.at(-1);
  expect(trace, 'another seed gives another trace').not.toBe(rows.at(-2).trace);
  expect(await printedJson(command)).toMatchObject({ trace });
});

test('a run that crashes is a row, and the others go on', async () => {
  // A deadline must be shorter than the Lease.
  const { code, stdout } = await type('wherry lab run away.yaml --simulate --set deadline=1m,5s --parallel 1 -o csv');
  expect(stdout).toMatch(
    /^deadline,outage,seed,verdict,exit,exit: absence\n1m,20s,1,crashed,,\n5s,20s,1,passed,\d+\.\d+,\n$/,
  );
  expect(code).toBe(2);
});

test.each([
  [
    'away.yaml --set outage=1s,2s,long',
    '"for" must be a duration with a unit, such as 500ms, 30s or 1m30s, not "long"',
  ],
  ['apply.yaml --set manifests=map.yaml,none.yaml', 'There is no file none.yaml'],
  ['away.yaml --set outage=1s..9s', 'needs --find'],
  ['away.yaml --set deadline=5s,10', 'it needs a unit'],
])('%s is refused before the first run', async (study, problem) => {
  const finished = await type(`wherry lab run ${study} --simulate`);
  expect(finished).toEqual({ code: 1, stdout: '', stderr: expect.stringContaining(problem) });
  expect(finished.stderr).not.toContain('seed 1');
});

test('a search answers with what it saw', async () => {
  const search = 'wherry lab run away.yaml --simulate --set outage=1s..9s --seeds 2 --find "scheduler exited"';
  const { code, stdout, stderr } = await type(search);
  expect(code, stderr).toBe(0);
  // The deadline ends 5 to 7 s after the kill. The store's start and election, and the reconnect, take 1.5 to 3 s of that.
  // Where in that span it ends depends on the phase of the renewals.
  expect(stdout).toMatch(/never up to [2-4]\.\ds: 0 of.*always from [45]\.\ds/s);
});

test('a run names its mode, and its record has the file, the values and the manifests', async () => {
  const { stdout } = await type('wherry lab run apply.yaml --simulate --seed 1 --set note=x');
  expect(stdout.split('\n', 3).join('\n')).toMatch(/failures upstream, seed 1\nValues:/);
  const { name, report } = (await printedJson('wherry lab runs')).at(-1);
  expect(name).toMatch(/^apply-note=x-seed-1-/);
  expect(JSON.parse(readFileSync(join(report, '../run.json'), 'utf8'))).toMatchObject({
    file: files['apply.yaml'],
    parameters: { manifests: 'map.yaml', note: 'x' },
    manifests: [{ source: 'map.yaml', text: files['map.yaml'] }],
  });
});

test('Ctrl-C keeps the finished runs', async () => {
  const words = ['lab', 'run', 'away.yaml', '--simulate', '--seeds', '500', '-o', 'json'];
  const options = { cwd: home, env: { ...process.env, ...environment }, detached: true, timeout: 2 * DEADLINE_MS };
  const child = spawn(join(repository, 'wherry'), words, options);
  createInterface({ input: child.stderr }).on('line', (line) => {
    if (line.includes(' 3/500 ')) {
      // A terminal signals the whole process group.
      process.kill(-child.pid, 'SIGINT');
    }
  });
  const [output, [code]] = await Promise.all([text(child.stdout), once(child, 'close')]);
  const rows = JSON.parse(output);
  expect(code).toBe(130);
  expect(rows.length).toBeGreaterThanOrEqual(3);
  const result = `passed ${rows.length}/${rows.length}, unfinished`;
  expect((await printedJson('wherry lab runs')).at(-1)).toMatchObject({ name: rows[0].study, kind: 'study', result });
});

test('a study on real processes says how long it takes, keeps its reports, and is compared with a simulated one', async () => {
  const study = 'wherry lab run apply.yaml --set note=a,b';
  const [simulated] = await printedJson(`${study} --simulate`);
  const { stdout, stderr } = await type(`${study} -o json`);
  expect(stderr).toMatch(/2 runs on real processes, one after another, will take about \d+ seconds.*1\/2 note=a/s);
  const rows = JSON.parse(stdout);
  const page = readFileSync((await type(`wherry lab report ${rows[0].study}`)).stdout.trim(), 'utf8');
  for (const { run: name, verdict } of rows) {
    expect(verdict).toBe('passed');
    expect(page).toContain(`href="../${encodeURIComponent(name)}/report.html"`);
    expect(await type(`wherry lab report ${name}`)).toMatchObject({ code: 0 });
  }
  const comparison = await printedJson(`wherry lab compare ${simulated.study} ${rows[0].study}`);
  expect(comparison.rows).toContainEqual({
    values: { note: 'b' },
    what: 'passed',
    seen: ['1/1', '1/1'],
    agreement: 'unclear',
    moreRuns: [5, 5],
  });
});

test('the file of a built-in experiment is a file to start from', async () => {
  const { stdout } = await type('wherry lab show node-dies -o yaml > mine.yaml && wherry lab show mine.yaml');
  expect(stdout).toContain('Steps:');
});
