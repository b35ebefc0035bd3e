import { cpSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { Experiment } from '@wherry/lab';
import { clusterNameFor } from '../../packages/clusters/src/lab/experiments.ts';
import { repository } from '../../tests/harness/repository.ts';
import { inCheckout, OwnMachine } from '../../tests/lab/own-machine.ts';
import type { Summary } from './records.ts';

/** Far longer than the longest experiment, which waits several times for an eviction after five minutes. */
const RUN_MS_MAX = 3_600_000;

let machines = 0;

export interface Played extends Summary {
  /** The daemons' logs and metrics at the end, and the events, for the evidence oracle. */
  readonly capture: unknown;
}

/**
 * Runs an experiment on real processes. It has network namespaces and a Docker engine of its own, so that several
 * can run side by side. Needs root on Linux.
 * @param experiment a built-in one, or one whose name is the path of a file
 * @param keepIn a folder that gets the run's report and record
 * @throws Error if the run has no result, as when its cluster does not start
 */
export function playAlone(
  experiment: Pick<Experiment, 'name'>,
  flags: readonly string[],
  keepIn?: string,
): Promise<Played> {
  return playAndLook(experiment, flags, async ({ summary, folder, cluster, machine }) => {
    if (keepIn !== undefined) {
      cpSync(folder, join(keepIn, basename(folder)), { recursive: true });
    }
    const file = join(folder, 'capture.json');
    await machine.run(process.execPath, join(repository, 'tests/oracles/evidence/capture-cluster.ts'), cluster, file);
    return { ...summary, capture: JSON.parse(readFileSync(file, 'utf8')) };
  });
}

interface EndedRun {
  readonly summary: Summary;
  /** The folder of its report and record. */
  readonly folder: string;
  readonly cluster: string;
  readonly machine: OwnMachine;
}

/** As `playAlone`, and calls `look` while the cluster still runs. */
export async function playAndLook<T>(
  { name }: Pick<Experiment, 'name'>,
  flags: readonly string[],
  look: (run: EndedRun) => Promise<T>,
): Promise<T> {
  machines += 1;
  const machine = new OwnMachine(`measure-${process.pid}-${machines}`);
  const cluster = clusterNameFor(basename(name, '.yaml'));
  await using cleanUp = new AsyncDisposableStack();
  await machine.start();
  cleanUp.defer(() => machine.remove());
  cleanUp.defer(async () => void (await machine.wherry('down', '--delete', `--name=${cluster}`)));

  const command = inCheckout(['sh', 'wherry', 'lab', 'run', name, ...flags, '--keep', '-o', 'json']);
  const { stdout, stderr } = await machine.attemptCommand(command, { timeoutMs: RUN_MS_MAX });
  if (stdout === '') {
    throw new Error(stderr.trim().slice(-2000));
  }
  const summary: Summary & { readonly report: string } = JSON.parse(stdout);
  return await look({ summary, folder: dirname(summary.report), cluster, machine });
}

/** Works through the jobs in their order, `atOnce` at a time. */
export async function sideBySide<T>(jobs: readonly T[], atOnce: number, work: (job: T) => Promise<void>) {
  const waiting = [...jobs];
  const worker = async (): Promise<void> => {
    for (let job = waiting.shift(); job !== undefined; job = waiting.shift()) {
      await work(job);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, worker));
}
