import { expect, test } from 'vitest';
import { officialFolder } from '../../harness/official-programs.ts';
import { testSeed } from '../../harness/seed.ts';
import { PATIENCE, runScenarios } from './run.ts';
import { scenarios } from './scenarios/index.ts';

const programs = await officialFolder();

test.skipIf(programs === undefined)(
  'the official controllers and scheduler react alike to changes of settled objects',
  { timeout: 30 * 60_000 },
  async () => {
    const chosen = Object.entries(scenarios).filter(([name]) => name.startsWith('changes-'));
    const reports: Record<string, string> = {};
    await runScenarios({
      programs: programs ?? '',
      seed: testSeed(),
      scenarios: chosen,
      patience: PATIENCE,
      onReport: (name, report) => {
        reports[name] = report;
      },
    });
    expect(reports).toEqual(Object.fromEntries(chosen.map(([name]) => [name, ''])));
  },
);
