// Ten experiments in the simulation, and on machines on which kubeadm has installed the official programs.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { omit, roughly } from '@wherry/formats';
import { describePrograms, type Experiment, isTime } from '@wherry/lab';
import { type MeasuredRun, medianFigure } from '../../packages/clusters/src/lab/measured.ts';
import { repository } from '../../tests/harness/repository.ts';
import { run } from '../../tests/harness/run.ts';
import { testFolder } from '../../tests/harness/test-folder.ts';
import { code, table } from './markdown.ts';
import { currentRuns, experimentNamed, recordOf, SEEDS, writeRuns } from './records.ts';
import { playSimulated } from './simulate.ts';

const RUN_MS_MAX = 3_600_000;
const runsFile = join(repository, 'scripts/measure/machine-runs.jsonl');

/** They were chosen before any of them had run on machines. */
export const machineExperiments = [
  ...['leader-kill', 'leader-cut-off', 'quorum-lost', 'store-outage', 'apiserver-kill'],
  ...['manager-kill', 'machine-cut-off', 'kubelet-frozen', 'node-dies', 'node-cut-off'],
].map(experimentNamed);

/** How an experiment differs on kubeadm's cluster, by its name. */
const differences: Readonly<Record<string, string>> = {
  'leader-kill':
    'On machines a scheduler and a controller-manager exit too, as in `leader-cut-off` and `apiserver-kill`. Each uses only the API server of its machine, and that only the member of its machine.',
  'store-outage':
    'On machines the member is a static pod. Its kubelet has to notice the exit and start a new container, and the simulation starts only a process.',
  'quorum-lost':
    "Only the API server beside the surviving member is told that there is no leader, and gives up its watch cache, after about as long as in the simulation. The other two keep trying to connect to their dead members, and their watches stay open. So the run fails if the balancer has given the lab's watch to one of those.",
};

/**
 * Replaces the records of an experiment.
 * @param folder of the official programs
 * @returns the verdict on machines
 * @throws Error if that run has no result
 */
export async function measureOnMachines(experiment: Experiment, folder: string): Promise<string> {
  const home = testFolder('measure-machines');
  const flags = ['--kubeadm', '--official=all', `--official-dir=${folder}`, '--yes', '--output=json'];
  const { stdout, stderr } = await run('sh', [join(repository, 'wherry'), 'lab', 'run', experiment.name, ...flags], {
    environment: { WHERRY_HOME: home },
    timeoutMs: RUN_MS_MAX,
  });
  if (stdout === '') {
    throw new Error(`${stderr.trim().slice(-2000)}\nIts files are in ${home}`);
  }
  const summary = JSON.parse(stdout);
  const runs = [recordOf(experiment, summary)];
  for (const seed of SEEDS) {
    runs.push(recordOf(experiment, await playSimulated(experiment, seed)));
  }
  writeRuns(runsFile, [...currentRuns(runsFile).filter((each) => each.experiment !== experiment.name), ...runs]);
  if (summary.verdict === 'failed') {
    return `failed, see ${summary.report}`;
  }
  rmSync(home, { recursive: true });
  return summary.verdict;
}

/** The part of the page of results that sets their times side by side. */
export function machinesSection(): readonly string[] {
  const runs = currentRuns(runsFile);
  const onMachines = runs.filter(({ simulated }) => !simulated);
  const programs = describePrograms(omit(onMachines[0]?.official ?? {}, 'kubelet', 'kube-proxy'));
  const loadMax = Math.max(...onMachines.map(({ load = 0 }) => load));
  const missing = machineExperiments.filter(({ name }) => !onMachines.some(({ experiment }) => experiment === name));
  return [
    "## On kubeadm's machines",
    `These experiments were chosen beforehand. Each ran once with \`--kubeadm --official all\` (${programs}, on ${onMachines[0]?.cores} cores with a load of up to ${Math.ceil(loadMax)}), and with
${SEEDS.length} seeds in the simulation, of which the table has the median. \`npm run measure -- --kubeadm\` repeats that.`,
    table(
      ['Experiment', 'What is timed', 'Simulation', 'Machines'],
      machineExperiments.flatMap((experiment) => timeRows(experiment, runs)),
    ),
    ...Object.entries(differences).map(([name, text]) => `**${code(name)}.** ${text}`),
    ...(missing.length === 0 ? [] : [`There is no run of ${missing.map(({ name }) => code(name)).join(', ')}.`]),
  ];
}

function timeRows({ name, expect }: Experiment, all: readonly MeasuredRun[]): readonly (readonly string[])[] {
  const runs = all.filter(({ experiment }) => experiment === name);
  const sides = [runs.filter(({ simulated }) => simulated), runs.filter(({ simulated }) => !simulated)];
  const timed = runs.length === 0 ? [] : expect.filter(({ measure }) => isTime(measure));
  return timed.map((expectation, index) => {
    const times = sides.map((side) => medianFigure(side, expectation.name));
    const texts = times.map((ms) => (ms === undefined ? 'not reached' : roughly(ms)));
    return [index === 0 ? code(name) : '', expectation.name, ...texts];
  });
}
