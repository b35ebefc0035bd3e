import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { daemonLogFailures, daemonLogsReport, logsIn } from '../../tests/harness/daemon-logs.ts';
import { repository } from '../../tests/harness/repository.ts';
import { run as runProgram } from '../../tests/harness/run.ts';
import { choose } from './choose.ts';
import { countsOf, countsOfProgram, summaryOf } from './outcome.ts';
import { nextSuite, runAll } from './schedule.ts';
import { configOf, filesOfOthers } from './suite.ts';
import { suites } from './suites.ts';

describe('the table of suites', () => {
  it('runs each test file exactly once', async () => {
    const find = (patterns, exclude) =>
      globSync(patterns, { cwd: repository, exclude: ['**/node_modules', ...exclude] });
    const run = [];
    for (const suite of suites.filter(({ program }) => program === undefined)) {
      const { include, exclude = [] } = (await import(join(repository, configOf(suite)))).default.test;
      const others = [...filesOfOthers(suite, suites), ...(suite.group === 'long' ? [] : ['**/*.long.test.ts'])];
      run.push(...(suite.files ?? find(include, [...exclude, ...others])));
    }
    // `npm run test:vm` has a command of its own.
    const all = find(['{packages,scripts,tests}/**/*.test.ts'], ['tests/vm']);
    expect(run.filter((file) => !file.startsWith('examples/')).sort()).toEqual(all.sort());
  });

  it('installs packages only for test:system', () => {
    expect(suites.filter(({ group, packages }) => group !== 'system' && packages !== undefined)).toEqual([]);
  });
});

describe('choose', () => {
  it.each([
    [
      ['unit', 'lint'],
      ['lint', 'unit'],
    ],
    [['--system', 'hosts'], ['hosts']],
    [['--long'], ['long']],
  ])('takes %j', (args, names) => {
    expect(choose(args, suites).suites.map(({ name }) => name)).toEqual(names);
  });

  it.each([
    [['unti'], 'There is no suite "unti".'],
    [['docker'], 'Run the suite docker with: npm run test:system -- docker'],
    [['--sistem'], 'There is no flag --sistem.'],
    [['--system', '--long'], 'Give --system or --long, not both.'],
  ])('refuses %j and lists the suites', (args, why) => {
    const { kind, text } = choose(args, suites);
    expect([kind, text.split('\n')[0]]).toEqual(['refused', why]);
    for (const { name } of suites) expect(text).toContain(name);
  });
});

describe('the schedule', () => {
  const all = {
    long: { seconds: 300, cores: 1.5 },
    middle: { seconds: 300, cores: 1 },
    short: { seconds: 10, cores: 0.5 },
    first: { seconds: 200, cores: 1, locks: ['engine'] },
    second: { seconds: 150, cores: 1, locks: ['engine'] },
    sums: { seconds: 50, cores: 'spare' },
    moreSums: { seconds: 40, cores: 'spare' },
  };

  it.each([
    ['the largest first', ['short', 'long'], [], 2, 'long'],
    ['a queue for a lock counts as one suite', ['middle', 'second', 'first'], [], 2, 'first'],
    ['a suite that is larger than that queue', ['second', 'first', 'long'], [], 2, 'long'],
    ['a lock is held by one suite', ['second', 'short'], ['first'], 2, 'short'],
    ['what fits runs beside', ['short'], ['long'], 2, 'short'],
    ['a small suite fills a gap', ['first', 'short'], ['long'], 2, 'short'],
    ['what does not fit waits', ['first'], ['long'], 2, undefined],
    ['a suite that is too large runs alone', ['long'], ['sums'], 1, 'long'],
    ['computation needs no free core', ['sums'], ['long'], 1, 'sums'],
    ['one computation at a time', ['moreSums'], ['sums'], 2, undefined],
  ])('%s', (_, waiting, running, cores, expected) => {
    const named = (names) => names.map((name) => all[name]);
    expect(nextSuite(named(waiting), named(running), cores)).toBe(all[expected]);
  });

  const busy = { cores: 2, idleCores: () => new Promise(() => {}) };

  it.each([
    { idle: 0.4, atOnce: 4 },
    { idle: 0.5, atOnce: 5 },
    { idle: 2, atOnce: 5 },
  ])('runs $atOnce suites of half a core on two cores of which $idle stay idle', async ({ idle, atOnce }) => {
    const ended = Promise.withResolvers();
    let [started, samples, startedEarly] = [0, 0, 0];
    const idleCores = async () => {
      if (++samples < 10) return idle;
      startedEarly ||= started;
      ended.resolve();
      return busy.idleCores();
    };
    const halves = Array.from({ length: 8 }, () => ({ seconds: 1, cores: 0.5 }));
    const run = () => {
      started++;
      return ended.promise;
    };
    await runAll(halves, { cores: 2, idleCores }, run, new AbortController().signal);
    expect([startedEarly, started]).toEqual([atOnce, 8]);
  });

  it('runs every suite once, and none after an interruption', async () => {
    const ran = [];
    await runAll(suites, busy, async (suite) => void ran.push(suite), new AbortController().signal);
    expect(ran).toHaveLength(suites.length);
    expect(new Set(ran)).toEqual(new Set(suites));

    const interruption = new AbortController();
    let started = 0;
    const interrupt = async () => {
      started++;
      interruption.abort();
    };
    await runAll(suites, busy, interrupt, interruption.signal);
    expect(started).toBe(1);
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
        assertionResults: tests.map((status) => ({ status, fullName: 'adds', failureMessages: ['1 is not 2'] })),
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
    expect(countsOf(given, problem, '').failures).toEqual(failures);
  });

  it.each([
    ['the hook of a describe', "describe('a', () => { beforeAll(() => { throw failure; }); it('b', () => {}); });"],
    ['an unhandled error', "it('b', async () => { Promise.reject(failure); await new Promise(setImmediate); });"],
  ])('name the cause when %s fails, which the report of vitest does not', { timeout: 60_000 }, async (_, source) => {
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
    expect(failures).toEqual([expect.stringContaining('Error: no cluster')]);
  });

  it('repeat the end of the output of a program that fails', () => {
    const { passed, failures } = countsOfProgram(
      'exit 2',
      `${'x'.repeat(5_000)}\n\u001b[31ma.ts: not a number\u001b[39m\n`,
    );
    expect(passed).toBe(0);
    expect(failures).toEqual([`exit 2\n${'x'.repeat(1_981)}\na.ts: not a number`]);
    expect(countsOfProgram(undefined, 'fine')).toEqual({ passed: 1, failures: [], leftOut: [] });
  });

  it('end with failures, times, what was left out, and the totals', () => {
    const outcomes = [
      { name: 'unit', seconds: 61.4, ...countsOf(report('passed', 'passed', 'skipped'), undefined, '') },
      { name: 'oracle', seconds: 5, passed: 2, failures: ['exit 1'], leftOut: [] },
    ];
    expect(summaryOf(outcomes, 62, ['docker: needs root'])).toBe(`FAILED oracle: exit 1

Suites (1:02 in all):
  unit     1:01  1 passed, 0 failed
  oracle   0:05  2 passed, 1 failed

Left out:
  unit: 1 skipped in a.test.ts
  docker: needs root

3 passed, 1 failed
`);
  });
});

describe('daemon logs', () => {
  it('fail a suite by an unexpected error or an endless warning', () => {
    const folder = mkdtempSync(join(tmpdir(), 'wherry-daemon-logs-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const record = (level, msg) => `${JSON.stringify({ level, msg })}\n`;
    const records = [
      record(30, 'ready').repeat(2_000),
      record(40, 'retrying').repeat(1_000),
      record(40, 'endless').repeat(1_001),
      record(50, 'on purpose'),
      record(50, 'defect'),
    ];
    writeFileSync(join(folder, 'dns-1.jsonl'), records.join(''));
    expect(daemonLogFailures(daemonLogsReport('a', logsIn(folder), ['on purpose']))).toEqual([
      'dns-1 of cluster a logged 1001 like {"level":40,"msg":"endless"}',
      'dns-1 of cluster a logged 1 like {"level":50,"msg":"defect"}',
    ]);
  });
});
