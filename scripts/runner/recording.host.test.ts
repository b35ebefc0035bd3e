import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { repository } from '../../tests/harness/repository.ts';
import { succeed } from '../../tests/harness/run.ts';
import { addToRecord, RECORD_PATH, readRecord } from './record.ts';
import { startRecording } from './recording.ts';

const result = { suite: 'a', seed: 7, seconds: 1.6, hasFailed: false, caveats: [] };
const DIFFERED = 'the files differed from the commit';

async function newCheckout() {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-record-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const environment = { GIT_CONFIG_GLOBAL: '/dev/null' };
  const git = (...args: readonly string[]) =>
    succeed('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.test', ...args], { cwd: folder, environment });
  const write = (path: string, text: string) => writeFileSync(join(folder, path), text);
  mkdirSync(join(folder, 'tests'));
  copyFileSync(join(repository, '.gitattributes'), join(folder, '.gitattributes'));
  write(RECORD_PATH, '');
  write('source.ts', 'one');
  await git('init', '--initial-branch=main');
  await git('add', '.');
  await git('commit', '-m', 'Begin');
  const commit = (await git('rev-parse', 'HEAD')).trim();
  const record = async (changes = {}, variables = {}) =>
    (await startRecording(folder, variables)).finish({ ...result, ...changes });
  return { folder, git, write, commit, record };
}

it('keeps one sorted line for each suite, and a changed record does not count as a change', async () => {
  const { folder, commit, record } = await newCheckout();
  await record({ suite: 'b', hasFailed: true });
  await record({ suite: 'a', hasFailed: true });
  await record({ suite: 'b', seed: 8 }, { WHERRY_TEST_SEED: '8' });
  const lines = readFileSync(join(folder, RECORD_PATH), 'utf8').trimEnd().split('\n');
  const date = expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/);
  expect(lines.map((line) => JSON.parse(line))).toEqual([
    { suite: 'a', verdict: 'failed', date, commit, seed: 7, seconds: 2 },
    { suite: 'b', verdict: 'passed', date, commit, seed: 8, seconds: 2 },
  ]);
});

it.each(['source.ts', 'new.ts'])(
  'does not pass with an uncommitted %s, even if it is gone at the end',
  async (path) => {
    const { folder, git, write } = await newCheckout();
    write(path, 'two');
    const recording = await startRecording(folder, {});
    await git('stash', '--include-untracked');
    expect(await recording.finish(result)).toMatchObject({ verdict: 'inconclusive', caveats: [DIFFERED] });
  },
);

it('does not pass if a change is committed during the run', async () => {
  const { folder, git, write, commit } = await newCheckout();
  const recording = await startRecording(folder, {});
  write('source.ts', 'two');
  await git('commit', '-am', 'Change');
  expect(await recording.finish(result)).toMatchObject({ verdict: 'inconclusive', commit, caveats: [DIFFERED] });
});

it('does not pass with tests left out, or with a setting that changes the suite', async () => {
  const { record } = await newCheckout();
  expect(await record({ caveats: ['tests were left out'] })).toMatchObject({ verdict: 'inconclusive' });
  expect(await record({}, { WHERRY_TEST_RUNTIME: 'containerd' })).toMatchObject({
    verdict: 'inconclusive',
    caveats: ['WHERRY_TEST_RUNTIME was set'],
  });
});

it("passes with the runner's own variables, under which the parts of one VM write their record", async () => {
  const { record } = await newCheckout();
  const environment = { WHERRY_TEST_LEFT_OUT: 'left-out', WHERRY_TEST_DAEMON_LOGS: 'daemons' };
  expect(await record({}, environment)).toMatchObject({ verdict: 'passed' });
});

it('merges the runs of two branches, and takes the later one of a suite', async () => {
  const { folder, git, commit } = await newCheckout();
  const add = (suite: string, verdict: string, day: number) =>
    addToRecord(folder, { suite, verdict, date: `2026-01-0${day}T00:00:00Z`, commit, seed: 1, seconds: 1 });
  await git('checkout', '-b', 'other');
  await add('a', 'passed', 1);
  await add('b', 'passed', 4);
  await git('commit', '-am', 'Run there');
  await git('checkout', 'main');
  await add('a', 'failed', 2);
  await add('b', 'failed', 3);
  await git('commit', '-am', 'Run here');
  await git('merge', '--no-edit', 'other');
  expect([...readRecord(folder).values()].map(({ verdict }) => verdict)).toEqual(['failed', 'passed']);
});

it.each([
  ['<<<<<<< HEAD', 'tests/record.jsonl:2 is not JSON'],
  ['{"suite":"a","verdict":"passed"}', 'tests/record.jsonl:2 needs a suite, a verdict'],
])('refuses the line %s, and leaves the file as it is', async (line, message) => {
  const { folder, write, record } = await newCheckout();
  write(RECORD_PATH, `\n${line}\n`);
  await expect(record()).rejects.toThrow(message);
  expect(readFileSync(join(folder, RECORD_PATH), 'utf8')).toBe(`\n${line}\n`);
});

it('records nothing outside a repository', async () => {
  const { folder } = await newCheckout();
  rmSync(join(folder, '.git'), { recursive: true });
  expect(await startRecording(folder, {})).toBeUndefined();
});
