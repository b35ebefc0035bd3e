// Decides what a run proves about a commit, and writes that to the record.
import { DAEMON_LOGS_FOLDER } from '../../tests/harness/daemon-logs.ts';
import { LEFT_OUT_FILE } from '../../tests/harness/left-out.ts';
import { run, succeed } from '../../tests/harness/run.ts';
import { SEED_VARIABLE } from '../../tests/harness/seed.ts';
import { addToRecord, RECORD_PATH, type RecordedRun } from './record.ts';

/** Settings that take nothing away from a suite. Any other, such as WHERRY_TEST_RUNTIME, changes what it tests. */
const harmlessVariables = [
  SEED_VARIABLE,
  // The runner sets these two, also for a suite that writes its own record.
  DAEMON_LOGS_FOLDER,
  LEFT_OUT_FILE,
  'WHERRY_TEST_CHROMIUM',
  'WHERRY_TEST_DEBIAN_MIRROR',
  'WHERRY_TEST_DRILL_VARIANTS',
  'WHERRY_TEST_EVERY_WRITE',
  'WHERRY_TEST_LOGS',
];

export interface Result {
  readonly suite: string;
  readonly seed: number | null;
  readonly seconds: number;
  readonly hasFailed: boolean;
  /** What the suite knows to be missing from this run. */
  readonly caveats: readonly string[];
}

export interface Recording {
  finish(result: Result): Promise<RecordedRun>;
}

/**
 * Notes the state of the checkout. Call it before the suite reads any file.
 * @returns undefined outside a git repository, where no commit can be named
 */
export async function startRecording(checkout: string, environment: NodeJS.ProcessEnv): Promise<Recording | undefined> {
  const head = await run('sh', ['-c', 'test -e .git && git rev-parse HEAD'], { cwd: checkout });
  if (head.code !== 0) {
    process.stderr.write(`${RECORD_PATH} is not written, because git names no commit here.\n${head.stderr}`);
    return undefined;
  }
  const commit = head.stdout.trim();
  const differedAtStart = await differsFrom(commit, checkout);
  const settings = Object.keys(environment).filter(
    (name) => name.startsWith('WHERRY_TEST_') && !harmlessVariables.includes(name),
  );
  return {
    async finish({ suite, seed, seconds, hasFailed, caveats: ownCaveats }) {
      const differed = differedAtStart || (await differsFrom(commit, checkout));
      const caveats = [
        ...(differed ? ['the files differed from the commit'] : []),
        ...settings.map((name) => `${name} was set`),
        ...ownCaveats,
      ];
      const withoutFailure = caveats.length === 0 ? 'passed' : 'inconclusive';
      const recorded: RecordedRun = {
        suite,
        verdict: hasFailed ? 'failed' : withoutFailure,
        date: new Date().toISOString().replace(/\.\d+Z$/, 'Z'),
        commit,
        seed,
        seconds: Math.round(seconds),
        ...(caveats.length === 0 ? {} : { caveats }),
      };
      await addToRecord(checkout, recorded);
      const reasons = caveats.length === 0 ? '' : ` (${caveats.join('; ')})`;
      process.stdout.write(`${RECORD_PATH}: ${suite}: ${recorded.verdict}${reasons}\n`);
      return recorded;
    },
  };
}

/** Whether any file but the record is changed or new. Files that git ignores do not count. */
async function differsFrom(commit: string, checkout: string): Promise<boolean> {
  const git = (...args: readonly string[]): Promise<string> =>
    succeed('git', ['--no-optional-locks', ...args, '--', '.', `:!${RECORD_PATH}`], { cwd: checkout });
  const changed = await git('diff', '--name-only', commit);
  const added = await git('ls-files', '--others', '--exclude-standard');
  return changed !== '' || added !== '';
}
