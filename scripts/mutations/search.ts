// `search.ts <seed> <seconds of CPU> <first trial> [bug…]`: `lab explore` on the sources as they load, which `plant.ts` may change. It prints
// one `Searched` as JSON.
import { messageOf } from '@wherry/formats';
import { explore } from '@wherry/lab';
import { playWith } from './play.ts';

export interface Searched {
  /** The first violation, or the error that ended a trial. */
  readonly found?: string;
  /** Of each trial. */
  readonly traces: readonly string[];
  readonly cpuSeconds: number;
}

const [seed = 1, secondsMax = 0, firstTrial = 1] = process.argv.slice(2, 5).map(Number);
const bugs = process.argv.slice(5);
const CHECK_MS = 1_000;

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

const traces: string[] = [];

function finish(found?: string): never {
  const searched: Searched = { ...(found !== undefined && { found }), traces, cpuSeconds: Math.round(cpuSeconds()) };
  console.log(JSON.stringify(searched));
  process.exit(0);
}

// A trial that is still running when the time is over has found nothing.
setInterval(() => cpuSeconds() > secondsMax && finish(), CHECK_MS);
try {
  const { found } = await explore({
    seed,
    firstTrial,
    play: playWith(bugs),
    isOver: () => false,
    onTrial: ({ result }) => traces.push(result.trace ?? ''),
  });
  finish(found?.violations.map(({ invariant, problem }) => `${invariant}: ${problem}`)[0]);
} catch (error) {
  finish(`error: ${messageOf(error)}`);
}
