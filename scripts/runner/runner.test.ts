import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  DAEMON_LOGS_FOLDER,
  daemonLogFailures,
  daemonLogsReport,
  logsIn,
  reportDaemonLogs,
} from '../../tests/harness/daemon-logs.ts';
import { mirrorIn } from '../../tests/harness/debian.ts';
import { repository } from '../../tests/harness/repository.ts';
import { run as runProgram } from '../../tests/harness/run.ts';
import { choose } from './choose.ts';
import { countsOf, countsOfProgram, summaryOf } from './outcome.ts';
import { suitesOf } from './suite.ts';
import { sets } from './suites.ts';

const textsOf = (failures) => failures.map(({ text }) => text);

describe('choose', () => {
  it.each([
    [
      ['unit', 'lint'],
      [['unit'], ['lint']],
    ],
    [['--serial', 'unit', 'lint'], [['unit', 'lint']]],
    [
      ['--system', 'lab/console', 'containers/nodes'],
      [['containers/nodes'], ['lab/console']],
    ],
    [['--system', 'containers/hosts', 'containers/nodes'], [['containers/nodes', 'containers/hosts']]],
    [['--full', 'containers/hosts', 'unit'], [['unit', 'containers/hosts']]],
    [['--full', 'lab/console', 'containers/nodes'], [['containers/nodes', 'lab/console']]],
    [['--long', 'lab/bugs.long'], [['lab/bugs.long']]],
    [['--release', 'unit', 'containers/readme'], [['containers/readme', 'unit']]],
    [
      ['--system', 'lab/console', 'containers/nodes', '--without', 'containers/nodes,containers/hosts'],
      [['lab/console']],
    ],
  ])('makes of %j the queues %j', (args, names) => {
    expect(choose(args, sets).queues.map((queue) => queue.map(({ name }) => name))).toEqual(names);
  });

  it('puts each suite of test:full into one shard, also those of test:long', () => {
    const shards = [1, 2, 3].flatMap((shard) => choose(['--full', `--shard=${shard}/3`], sets).queues.flat());
    expect(shards).toHaveLength(sets.full.flat().length);
    expect(new Set(shards)).toEqual(new Set([sets.full, sets.long].flat(2)));
  });

  it.each([
    [['unti'], 'There is no suite "unti".'],
    [['--without', 'unti'], 'There is no suite "unti".'],
    [['--full', '--shard=4/3'], '--shard needs a part and the number of parts, such as 2/6.'],
    [['--sistem'], 'There is no flag --sistem.'],
    [['--system', '--long'], 'Give only one of --system, --full, --long and --release.'],
  ])('refuses %j and lists the suites', (args, why) => {
    const { kind, text } = choose(args, sets);
    expect([kind, text.split('\n')[0]]).toEqual(['refused', why]);
    for (const { name } of suitesOf(sets)) {
      expect(text).toContain(name);
    }
  });
});

describe('counts', () => {
  const report = (status, ...tests) => ({
    numPassedTests: tests.filter((test) => test === 'passed').length,
    testResults: [
      {
        name: join(repository, 'a.test.ts'),
        status,
        message: 'cannot load',
        startTime: 1_000,
        assertionResults: tests.map((status) => ({
          status,
          duration: 10,
          fullName: 'adds',
          failureMessages: ['1 is not 2'],
        })),
      },
    ],
  });

  it.each([
    ['a failed test', report('failed', 'passed', 'failed'), 'exit 1', ['a.test.ts > adds\n1 is not 2']],
    ['a file that cannot run', report('failed'), 'exit 1', ['a.test.ts\ncannot load']],
    ['an error outside all tests', report('passed', 'passed'), 'exit 1', ['exit 1']],
    ['a crash', undefined, 'exit SIGKILL', ['exit SIGKILL']],
    ['a run without a report', undefined, undefined, ['vitest wrote no report']],
  ])('%s is one failure', (_, given, problem, failures) => {
    expect(textsOf(countsOf(given, problem, '').failures)).toEqual(failures);
  });

  it.each([
    ['the hook of a describe', "describe('a', () => { beforeAll(() => { throw failure; }); it('b', () => {}); });"],
    ['an unhandled error', "it('b', async () => { Promise.reject(failure); await new Promise(setImmediate); });"],
  ])('name the cause when %s fails, which the report of vitest does not', async (_, source) => {
    const folder = mkdtempSync(join(tmpdir(), 'wherry-runner-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const prints = "console.log('noise '.repeat(1000)); const failure = new Error(['no', 'cluster'].join(' '));";
    writeFileSync(join(folder, 'a.test.js'), `${prints}\n${source}`);
    const vitest = join(repository, 'node_modules/vitest/vitest.mjs');
    const flags = [
      '--globals',
      `--root=${folder}`,
      '--reporter=default',
      '--reporter=json',
      '--outputFile=report.json',
    ];
    const { stdout, stderr } = await runProgram(process.execPath, [vitest, 'run', ...flags], {
      environment: { CI: 'true' },
    });
    const written = JSON.parse(readFileSync(join(folder, 'report.json'), 'utf8'));
    const { failures } = countsOf(written, 'exit 1', `${stdout}${stderr}${'more output\n'.repeat(500)}`);
    expect(textsOf(failures)).toEqual([expect.stringContaining('Error: no cluster')]);
  });

  it('repeat the end of the output of a program that fails', () => {
    const { passed, failures } = countsOfProgram(
      'exit 2',
      `${'x'.repeat(5_000)}\n\u001b[31ma.ts: not a number\u001b[39m\n`,
    );
    expect(passed).toBe(0);
    expect(textsOf(failures)).toEqual([`exit 2\n${'x'.repeat(1_981)}\na.ts: not a number`]);
    expect(countsOfProgram(undefined, 'fine')).toEqual({ passed: 1, failures: [], leftOut: [] });
  });

  it('end with the failures in order, times, what was left out, the first failure, and the totals', () => {
    const logs = ['oracle.log', 'oracle.daemons'];
    const failures = [
      { text: 'exit 1', atMs: 2_000 },
      { text: 'store logged an error', atMs: 1_015 },
    ];
    const outcomes = [
      { name: 'unit', seconds: 61.4, ...countsOf(report('failed', 'passed', 'failed', 'skipped'), 'exit 1', '') },
      { name: 'oracle', seconds: 5, passed: 2, failures, leftOut: [], logs },
    ];
    const facts = { seconds: 62, elsewhere: ['docker: needs root'], seed: 7 };
    expect(summaryOf(outcomes, facts)).toBe(`FAILED oracle: store logged an error

FAILED unit: a.test.ts > adds
1 is not 2

FAILED oracle: exit 1

Suites (1:02 in all):
  unit     1:01  1 passed, 1 failed
  oracle   0:05  2 passed, 2 failed

Left out:
  unit: 1 skipped in a.test.ts
  docker: needs root

To repeat with the same inputs: WHERRY_TEST_SEED=7

First failure, in oracle:
  store logged an error
  See oracle.log
  See oracle.daemons

3 passed, 3 failed
`);
  });
});

describe('daemon logs', () => {
  it('fail a suite by an unexpected error or an endless warning', () => {
    const folder = mkdtempSync(join(tmpdir(), 'wherry-daemon-logs-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const record = (level, msg) => `${JSON.stringify({ level, time: level, msg })}\n`;
    const records = [
      record(30, 'ready').repeat(2_000),
      record(40, 'retrying').repeat(1_000),
      record(40, 'endless').repeat(1_001),
      record(50, 'on purpose'),
      record(50, 'defect'),
    ];
    writeFileSync(join(folder, 'dns-1.jsonl'), records.join(''));
    expect(daemonLogFailures(daemonLogsReport('a', logsIn(folder), ['on purpose']))).toEqual([
      { text: 'dns-1 of cluster a logged 1001 like {"level":40,"time":40,"msg":"endless"}', atMs: 40 },
      { text: 'dns-1 of cluster a logged 1 like {"level":50,"time":50,"msg":"defect"}', atMs: 50 },
    ]);
  });

  it('are copied to the folder that the runner names', () => {
    const folder = mkdtempSync(join(tmpdir(), 'wherry-daemon-logs-'));
    vi.stubEnv(DAEMON_LOGS_FOLDER, folder);
    onTestFinished(() => {
      vi.unstubAllEnvs();
      rmSync(folder, { recursive: true });
    });
    for (const text of ['first start\n', 'second start\n']) {
      reportDaemonLogs('a', { dns: text });
    }
    expect(readFileSync(join(folder, 'a/dns.log'), 'utf8')).toBe('first start\nsecond start\n');
  });
});

it.each([
  [
    'ID=ubuntu\nID_LIKE=debian',
    'URIs: mirror+file:/etc/apt/apt-mirrors.txt\ndeb http://other.test/debian a b',
    /debian\.org\/debian$/,
  ],
  ['ID=debian', 'URIs: http://own.test/debian-security\nURIs: http://own.test/debian', /own\.test\/debian$/],
])("Debian's packages come from a mirror of Debian on %j", (osRelease, sources, mirror) => {
  expect(mirrorIn(osRelease, sources)).toMatch(mirror);
});
