import { runOnAllCores } from './all-cores.ts';

const PROGRESS_MS = 10_000;

/** A worker's result for one seed. */
interface Outcome {
  readonly seed: number;
  readonly simulatedMs: number;
  readonly failure: string | undefined;
}

export interface Search {
  readonly worker: URL;
  readonly minutes: number;
  readonly from: number;
  readonly replayCommand: (seed: number) => string;
}

/** Runs new seeds on all cores until the time is over, and prints those that fail. */
export async function searchSeeds({ worker, minutes, from, replayCommand }: Search): Promise<void> {
  const startedMs = performance.now();
  const untilMs = startedMs + minutes * 60_000;
  let failed = 0;
  let runs = 0;
  let simulatedMs = 0;
  const say = () => {
    const wallMinutes = ((performance.now() - startedMs) / 60_000).toFixed(1);
    const hours = (simulatedMs / 3_600_000).toFixed(2);
    process.stdout.write(`${wallMinutes} min: ${runs} runs, ${hours} simulated hours, ${failed} failed\n`);
  };
  function* seeds(): Generator<number> {
    for (let seed = from; performance.now() < untilMs; seed++) {
      yield seed;
    }
  }
  process.stdout.write(`Seeds from ${from} on, for ${minutes} minutes\n`);
  const progress = setInterval(say, PROGRESS_MS);
  await runOnAllCores(worker, seeds(), (outcome: Outcome) => {
    runs++;
    simulatedMs += outcome.simulatedMs;
    if (outcome.failure === undefined) {
      return;
    }
    failed++;
    process.stdout.write(`\nSeed ${outcome.seed}: ${outcome.failure}\n  ${replayCommand(outcome.seed)}\n\n`);
  });
  clearInterval(progress);
  say();
  process.exitCode = failed === 0 ? 0 : 1;
}
