import { cpSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Experiment } from '@wherry/lab';
import { OwnMachine } from '../../tests/lab/own-machine.ts';
import type { Summary } from './records.ts';

/** Far longer than the longest experiment, which waits several times for an eviction after five minutes. */
const RUN_MS_MAX = 3_600_000;

let machines = 0;

/**
 * Runs an experiment on real processes. It has network namespaces and a Docker engine of its own, so that several
 * can run side by side. Needs root on Linux.
 * @param keepIn a folder that gets the run's report and record
 * @throws Error if the run has no result, as when its cluster does not start
 */
export async function playAlone(experiment: Experiment, flags: readonly string[], keepIn?: string): Promise<Summary> {
  machines += 1;
  const machine = new OwnMachine(`measure-${process.pid}-${machines}`);
  await machine.start();
  try {
    const { stdout, stderr } = await machine.attempt(
      ['lab', 'run', experiment.name, ...flags, '-o', 'json'],
      RUN_MS_MAX,
    );
    if (stdout === '') throw new Error(stderr.trim().slice(-2000));
    const summary: Summary & { readonly report: string } = JSON.parse(stdout);
    const folder = dirname(summary.report);
    if (keepIn !== undefined) cpSync(folder, join(keepIn, basename(folder)), { recursive: true });
    return summary;
  } finally {
    await machine.remove();
  }
}

/** Works through the jobs in their order, `atOnce` at a time. */
export async function sideBySide<T>(jobs: readonly T[], atOnce: number, work: (job: T) => Promise<void>) {
  const waiting = [...jobs];
  const worker = async (): Promise<void> => {
    for (let job = waiting.shift(); job !== undefined; job = waiting.shift()) await work(job);
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
}
