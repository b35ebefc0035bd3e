// `wherry lab run own-service`: plays its experiments, saves their reports beside the answer, and prints that.

import { omit } from '@wherry/formats';
import { columnsOf } from '@wherry/kubectl';
import {
  type Experiment,
  isAsExpected,
  type OwnService,
  overloadCaveat,
  type RunResult,
  recordedInputs,
  renderReport,
  runWorkloadTables,
} from '@wherry/lab';
import type { LabContext } from '../lab-host/lab-context.ts';
import { makesItsCluster } from '../lab-host/run-flags.ts';
import { answerOf } from './own-service/answer.ts';
import { workloadsText } from './own-service/print-workloads.ts';
import { forPeople } from './prepare-run.ts';
import { invariantLines } from './print-result.ts';
import { printJson, type RunRequest, type RunSetting, repeatingCommand, showProgress } from './report-run.ts';
import { writeRunFile } from './run-folder.ts';
import { CHECK_FAILED, createRunFolder, pageAssets, saveRun } from './runs.ts';
import { defaultParallel, TrialPool } from './trial-pool.ts';

/** Left to itself, V8 lets a process grow to several times what a run holds. */
const SMALL_HEAP = ['--max-semi-space-size=16', '--heap-growing-percent=50'];

interface Players {
  readonly parallel: number;
  readonly isSimulated: boolean;
  play(experiment: Experiment): Promise<RunResult>;
}

/** Each experiment gets a cluster of its own, and the experiments run in parallel on all cores. */
export async function simulateOwnService(
  context: LabContext,
  own: OwnService,
  run: RunRequest,
  setting: RunSetting,
): Promise<void> {
  using pool = new TrialPool(context, setting.bugs ?? [], run.flags.profile, SMALL_HEAP);
  const play = (experiment: Experiment) => pool.play(experiment, run.seed);
  await runOwnService(context, own, run, setting, { parallel: defaultParallel(), isSimulated: true, play });
}

export async function runOwnService(
  context: LabContext,
  own: OwnService,
  run: RunRequest,
  setting: RunSetting,
  { parallel, isSimulated, play }: Players,
): Promise<void> {
  const { flags, inputs, values } = run;
  const { mode, bugs = [], official } = setting;
  const common = { command: repeatingCommand(run, setting), ...mode, bugs, ...(official && { official }) };
  const pages: { readonly title: string; readonly file: string; readonly html: string }[] = [];
  const combined = await answerOf(context, own, isSimulated, {
    parallel,
    isGuest: !makesItsCluster(flags) && !flags.ownCluster,
    async play(experiment, part) {
      const result = await play(experiment);
      const html = renderReport({ ...result, ...common }, pageAssets(context, 'report.js'));
      pages.push({ title: experiment.title, file: `${pages.length + 1}-${part}.html`, html });
      return omit(result, 'events', 'writes', 'traffic', 'spans', 'lanes', 'curves');
    },
    onProgress: (done, planned) => showProgress(context, flags, `  … ${done} of ${planned} runs are done`),
  });

  const shown = recordedInputs(inputs);
  const result = { ...combined, ...common, ...shown, reports: pages.map((page) => omit(page, 'html')) };
  const folder = await createRunFolder(context, result, values);
  for (const { file, html } of pages) {
    await writeRunFile(folder, file, html);
  }
  const saved = await saveRun(context, result, folder);

  const { terminal } = forPeople(context, flags);
  const broken = result.invariants.filter((each) => !isAsExpected(each)).flatMap(invariantLines);
  const parts = [
    ...(broken.length === 0
      ? []
      : [['The cluster broke a promise, so this answer may be wrong:', ...broken].join('\n')]),
    ...runWorkloadTables(result).map((table) => workloadsText(table, columnsOf(context))),
    ...[overloadCaveat(result) ?? []].flat(),
    `Report: ${saved.page}\nRun:    ${saved.run}`,
  ];
  terminal.status('');
  terminal.out(parts.join('\n\n'));
  if (flags.output === 'json') {
    printJson(context, saved, result);
  }
  if (!result.held) {
    process.exitCode = CHECK_FAILED;
  }
}
