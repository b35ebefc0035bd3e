import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describeValues, settingText } from '@wherry/lab';
import { playAndLook } from '../../../scripts/measure/play.ts';
import { repository } from '../../harness/repository.ts';
import type { TimesCase, Variant } from './cases.ts';
import { contentOf, type RecordedRun, timesOf } from './record.ts';
import { takeTurn } from './turns.ts';

/**
 * Plays a variant once on the official programs. Its report and its daemons' logs stay in `.cache/times-oracle`.
 * @throws Error if a step failed
 */
export async function playOfficial(
  { name, file, official }: TimesCase,
  variant: Variant,
  seed: number,
  programs: string,
): Promise<RecordedRun> {
  using _turn = await takeTurn();
  const { values } = variant;
  const settings = Object.entries(values).map(([key, value]) => `--set=${settingText(key, value)}`);
  const flags = [`--official=${official}`, `--official-dir=${programs}`, `--seed=${seed}`, ...settings];
  const kept = join(
    repository,
    '.cache/times-oracle',
    name,
    `${describeValues(values)}, seed ${seed}`.replace(/[^\w=.]+/g, '-'),
  );
  const summary = await playAndLook({ name: file }, flags, async (run) => {
    rmSync(kept, { recursive: true, force: true });
    cpSync(run.folder, kept, { recursive: true });
    cpSync(run.machine.logsOf(run.cluster), join(kept, 'logs'), { recursive: true });
    return run.summary;
  });

  const failed = summary.steps.find(({ problem }) => problem !== undefined);
  if (failed !== undefined) {
    throw new Error(`the step "${failed.what}" failed: ${failed.problem}; see ${kept}`);
  }
  const { host, official: versions } = summary;
  if (host === undefined || versions === undefined) {
    throw new Error('the run names no load, or no official program');
  }
  const { cores, load } = host;
  return { values, content: contentOf(variant), official: versions, cores, load, timesMs: timesOf(summary) };
}
