// `npm run results -- [options] [experiment…]`: runs experiments on Wherry, and rewrites the page of results.
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import type { Experiment } from '@wherry/lab';
import { measuredFile } from '../../packages/clusters/src/lab/measured.ts';
import { repository } from '../../tests/harness/repository.ts';
import { playAlone } from './play.ts';
import {
  currentRuns,
  differingFacts,
  experimentNamed,
  experiments,
  isOverload,
  ownRunsFile,
  playToCompare,
  SEEDS,
  type Summary,
  writeRuns,
} from './records.ts';
import { type Results, recordedResults, resultsFile, resultsPage } from './results-page.ts';
import { canBeSimulated, playSimulated } from './simulate.ts';

const usage = `npm run results -- [options] [experiment…]      by default all experiments

  --real       also run those that cannot be simulated, on real processes; as root on Linux
  --missing    run only those that lack runs: new or changed ones, and those that differ from new official runs
  --page-only  run nothing

It drops the records of experiments whose steps have changed, those of the official programs too.`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    real: { type: 'boolean', default: false },
    missing: { type: 'boolean', default: false },
    'page-only': { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});

if (values.help) {
  console.log(usage);
} else {
  await rewrite();
}

async function rewrite(): Promise<void> {
  const named = positionals.length > 0 ? positionals.map(experimentNamed) : experiments;
  const lacking = recordedResults().flatMap((results) => (lacksRuns(results) ? results.experiment : []));
  const chosen = values.missing ? named.filter((experiment) => lacking.includes(experiment)) : named;
  for (const file of [measuredFile(repository), ownRunsFile]) {
    writeRuns(file, currentRuns(file));
  }
  for (const experiment of values['page-only'] ? [] : chosen) {
    if (canBeSimulated(experiment)) {
      await record(experiment);
    } else if (isOverload(experiment)) {
      console.log(`${experiment.name}: left out, because overload is compared only in the simulation`);
    } else if (values.real) {
      await record(experiment);
    } else {
      console.log(`${experiment.name}: left out, because it needs --real`);
    }
  }
  writeFileSync(resultsFile, resultsPage());
}

function lacksRuns({ upstream, agreement }: Results): boolean {
  return upstream.length === 0 || (differingFacts(agreement).length > 0 && upstream.length < SEEDS.length);
}

async function record(experiment: Experiment): Promise<void> {
  const play = async (seed: number): Promise<Summary> => {
    const summary = canBeSimulated(experiment)
      ? await playSimulated(experiment, seed)
      : await playAlone(experiment, [`--seed=${seed}`]);
    console.log(`${experiment.name}, seed ${seed}: ${summary.verdict}`);
    return summary;
  };
  const upstream = await playToCompare(experiment, play);
  const others = currentRuns(ownRunsFile).filter((run) => run.experiment !== experiment.name);
  writeRuns(ownRunsFile, [...others, ...upstream]);
}
