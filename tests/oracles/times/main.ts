// `npm run oracle:times`; see README.md.
import { setPriority } from 'node:os';
import { parseArgs } from 'node:util';
import { messageOf } from '@wherry/formats';
import { describeValues, partLines } from '@wherry/lab';
import { sideBySide } from '../../../scripts/measure/play.ts';
import { officialFolder } from '../../../scripts/measure/programs.ts';
import { ensurePackages } from '../../harness/debian.ts';
import { caseNames, readCase, type TimesCase } from './cases.ts';
import { playOfficial } from './play-official.ts';
import { readRuns, runsOf, wasBusy, writeRuns } from './record.ts';
import { simulateVariant } from './simulate.ts';
import { CLUSTERS_MAX } from './turns.ts';
import { describeComparison } from './verdict.ts';

/** Whatever else runs on the machine waits for the official programs. */
const RECORDING_PRIORITY = -10;
const SIMULATING_PRIORITY = 10;

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    record: { type: 'boolean', default: false },
    again: { type: 'boolean', default: false },
    quieter: { type: 'boolean', default: false },
    parts: { type: 'boolean', default: false },
  },
});
const cases = (positionals.length > 0 ? positionals : caseNames()).map(readCase);

if (flags.record) {
  await recordMissingRuns();
}
for (const timesCase of cases) {
  await compare(timesCase);
}

async function recordMissingRuns(): Promise<void> {
  const programs = await officialFolder();
  // Without busybox the sample image has no shell.
  await ensurePackages(['busybox-static', 'containerd', 'containernetworking-plugins']);
  if (flags.again) {
    for (const timesCase of cases) {
      writeRuns(timesCase, []);
    }
  }
  setPriority(RECORDING_PRIORITY);
  await sideBySide(cases.flatMap(missingRuns), CLUSTERS_MAX, async ({ timesCase, variant, seed }) => {
    const title = `${timesCase.name} ${describeValues(variant.values)}`;
    try {
      const run = await playOfficial(timesCase, variant, seed, programs);
      writeRuns(timesCase, [...readRuns(timesCase), run]);
      console.log(`${title}: recorded at a load of ${run.load}: ${JSON.stringify(run.timesMs)}`);
    } catch (error) {
      console.error(`${title}: not recorded: ${messageOf(error)}`);
      process.exitCode = 1;
    }
  });
  setPriority(SIMULATING_PRIORITY);
}

function missingRuns(timesCase: TimesCase) {
  const seeds = Array.from({ length: timesCase.seeds }, (_, index) => index + 1);
  return timesCase.variants.flatMap((variant) => {
    const recorded = runsOf(variant, readRuns(timesCase)).filter((run) => !flags.quieter || !wasBusy(run));
    return seeds.slice(recorded.length).map((seed) => ({ timesCase, variant, seed }));
  });
}

async function compare(timesCase: TimesCase): Promise<void> {
  for (const variant of timesCase.variants) {
    console.log(`${timesCase.name} ${describeValues(variant.values)}`);
    const { comparisons, results } = await simulateVariant(timesCase, variant);
    for (const comparison of comparisons) {
      console.log(`  ${comparison.agrees ? 'agrees ' : 'DIFFERS'} ${describeComparison(comparison)}`);
      if (!comparison.agrees) {
        process.exitCode = 1;
      }
      if (flags.parts) {
        const measured = results[0]?.expectations.find(({ name }) => name === comparison.measurement);
        console.log(
          partLines(measured?.parts ?? [])
            .map((line) => `      ${line}`)
            .join('\n'),
        );
      }
    }
  }
}
