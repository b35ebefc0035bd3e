// Which suites `npm run test:release` runs at the same time.
import type { Queue, Suite } from './suite.ts';

/** What only one suite at a time can use. */
type Exclusive = 'machines' | 'routes for pods';

function exclusiveOf({ packages = [], inside }: Suite): Exclusive | undefined {
  if (inside !== undefined) {
    return undefined;
  }
  // Only the image of machines needs this package.
  if (packages.includes('debian-archive-keyring')) {
    return 'machines';
  }
  return packages.includes('iproute2') ? 'routes for pods' : undefined;
}

/** The suites of one folder, such as `oracles/apiserver`, share the names, ports and files of its clusters. */
const folderOf = ({ name }: Suite): string => name.split('/', 2).join('/');

function conflicts(a: Suite, b: Suite): boolean {
  const sharesExclusive = exclusiveOf(a) !== undefined && exclusiveOf(a) === exclusiveOf(b);
  return sharesExclusive || folderOf(a) === folderOf(b);
}

function coresOf({ load }: Suite, cores: number): number {
  if (load === 'alone') {
    return cores;
  }
  return load === 'waits' ? 0.5 : 1;
}

/** The first waiting suite that has room beside the running ones. */
export function nextToStart(waiting: Queue, running: Queue, cores: number): Suite | undefined {
  const busy = running.reduce((sum, suite) => sum + coresOf(suite, cores), 0);
  return waiting.find(
    (suite) => busy + coresOf(suite, cores) <= cores && !running.some((other) => conflicts(suite, other)),
  );
}

/** @returns the results in the order in which the suites ended */
export async function runOverlapped<T>(
  suites: Queue,
  cores: number,
  run: (suite: Suite) => Promise<T>,
): Promise<readonly T[]> {
  let waiting = suites;
  const running = new Map<Suite, Promise<void>>();
  const results: T[] = [];
  while (waiting.length > 0 || running.size > 0) {
    const next = nextToStart(waiting, [...running.keys()], cores);
    if (next === undefined) {
      await Promise.race(running.values());
      continue;
    }
    waiting = waiting.filter((suite) => suite !== next);
    const ended = run(next).then((result) => {
      results.push(result);
      running.delete(next);
    });
    running.set(next, ended);
  }
  return results;
}
