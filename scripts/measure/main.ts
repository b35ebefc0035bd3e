// `npm run measure -- [options] [experiment…]`: runs experiments on upstream's programs, and records their facts.
import { parseArgs } from 'node:util';
import { messageOf } from '@wherry/formats';
import type { Experiment } from '@wherry/lab';
import { measuredFile } from '../../packages/clusters/src/lab/measured.ts';
import { ensurePackages } from '../../tests/harness/debian.ts';
import { repository } from '../../tests/harness/repository.ts';
import { machineExperiments, measureOnMachines } from './machines.ts';
import { playAlone, sideBySide } from './play.ts';
import { officialFolder } from './programs.ts';
import {
  currentRuns,
  experimentNamed,
  experiments,
  officialFlag,
  recordOf,
  whyNotOfficial,
  writeRuns,
} from './records.ts';

const usage = `npm run measure -- [options] [experiment…]      as root on Linux; by default all experiments

  --runs N       add runs until each experiment has N (3)
  --parallel N   run N experiments side by side (1)
  --again        drop the runs that these experiments have
  --file PATH    the records (packages/lab/measured.jsonl)
  --keep FOLDER  keep each run's report there
  --kubeadm      instead, play the ten experiments of the page of results on machines and in the simulation`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '3' },
    parallel: { type: 'string', default: '1' },
    again: { type: 'boolean', default: false },
    file: { type: 'string', default: measuredFile(repository) },
    keep: { type: 'string' },
    kubeadm: { type: 'boolean', default: false },
    help: { type: 'boolean', default: false },
  },
});
const { file } = values;

if (values.help) {
  console.log(usage);
} else if (values.kubeadm) {
  await measureMachines();
} else {
  await measureAll(count('runs'), count('parallel'));
}

function count(option: 'runs' | 'parallel'): number {
  if (!/^[1-9]\d?$/.test(values[option])) {
    throw new Error(`--${option} is "${values[option]}", must be 1 to 99`);
  }
  return Number(values[option]);
}

async function measureAll(runs: number, parallel: number): Promise<void> {
  const chosen = positionals.length > 0 ? positionals.map(experimentNamed) : experiments;
  const measurable = chosen.filter((experiment) => {
    const refusal = whyNotOfficial(experiment);
    if (refusal !== undefined) {
      console.log(`${experiment.name}: left out. ${refusal}`);
    }
    return refusal === undefined;
  });
  const folder = await officialFolder();
  await ensurePackages(['containerd', 'containernetworking-plugins']);
  const dropped = values.again ? measurable.map(({ name }) => name) : [];
  const kept = currentRuns(file).filter(({ experiment }) => !dropped.includes(experiment));
  writeRuns(file, kept);
  // Every experiment gets its first run before any gets its second.
  for (let round = 1; round <= runs; round++) {
    const due = measurable.filter(({ name }) => kept.filter(({ experiment }) => experiment === name).length < round);
    await sideBySide(due, parallel, (experiment) => measure(experiment, folder));
  }
}

async function measure(experiment: Experiment, folder: string): Promise<void> {
  try {
    const flags = ['--official', officialFlag(experiment), '--official-dir', folder];
    const summary = await playAlone(experiment, flags, values.keep);
    const record = recordOf(experiment, summary);
    writeRuns(file, [...currentRuns(file), record]);
    console.log(`${experiment.name}: ${summary.verdict}; observed: ${record.facts.observed.join(', ') || 'nothing'}`);
  } catch (error) {
    console.error(`${experiment.name}: did not run: ${messageOf(error)}`);
    process.exitCode = 1;
  }
}

async function measureMachines(): Promise<void> {
  const folder = await officialFolder();
  for (const experiment of positionals.length > 0 ? positionals.map(experimentNamed) : machineExperiments) {
    try {
      console.log(`${experiment.name}: ${await measureOnMachines(experiment, folder)}`);
    } catch (error) {
      console.error(`${experiment.name}: did not run: ${messageOf(error)}`);
      process.exitCode = 1;
    }
  }
}
