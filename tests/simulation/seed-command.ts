import { parseArgs } from 'node:util';
import { searchSeeds } from './search.ts';

interface Simulation {
  /** Runs seeds in threads of their own. */
  readonly worker: URL;
  /** The command that replays a seed. */
  readonly replayCommand: (seed: number) => string;
  readonly runSeed: (
    seed: number,
    options: { readonly print: (line: string) => void },
  ) => Promise<{ readonly failure?: string | undefined; readonly simulatedMs: number }>;
  /** The flag that also prints messages or requests. */
  readonly details: string;
}

/** The command line of a simulation: new seeds for some minutes, or one seed event by event. */
export async function seedCommand({ worker, replayCommand, runSeed, details }: Simulation): Promise<void> {
  const { values } = parseArgs({
    options: {
      minutes: { type: 'string', default: '10' },
      seed: { type: 'string' },
      from: { type: 'string' },
      [details]: { type: 'boolean', default: false },
    },
  });
  if (values.seed === undefined) {
    const from = Number(values.from ?? Math.floor(Date.now() / 1000));
    await searchSeeds({ worker, minutes: Number(values.minutes), from, replayCommand });
    return;
  }
  const print = (line: string) => {
    if (values[details] === true || !line.includes(' → ')) {
      process.stdout.write(`${line}\n`);
    }
  };
  const { failure, simulatedMs } = await runSeed(Number(values.seed), { print });
  process.stdout.write(
    `\nSeed ${values.seed}, ${(simulatedMs / 1000).toFixed(1)} s: ${failure ?? 'all promises kept'}\n`,
  );
  process.exitCode = failure === undefined ? 0 : 1;
}
