// Which suites `npm run test:release` runs at the same time.
import type { SuiteRecord } from './record.ts';
import type { Queue, Suite } from './suite.ts';

/** What only one suite at a time can use. */
type Exclusive = 'machines' | 'routes for pods';

function exclusiveOf({ name, packages = [], inside }: Suite): Exclusive | undefined {
  if (inside !== undefined || name.startsWith('containers/vm/')) {
    return undefined;
  }
  // Only the image of machines needs this package.
  if (packages.includes('debian-archive-keyring')) {
    return 'machines';
  }
  return packages.includes('iproute2') || name.endsWith('.long') ? 'routes for pods' : undefined;
}

/** Suites that start the clusters of other folders. */
const borrowedFolders: Readonly<Record<string, readonly string[]>> = {
  'oracles/evidence/oracles': ['oracles/apiserver', 'oracles/controllers', 'oracles/kubelet'],
  'oracles/kubectl': ['oracles/apiserver'],
};

/** The suites of one folder, such as `oracles/apiserver`, share the names, ports and files of its clusters. */
function foldersOf({ name }: Suite): readonly string[] {
  const own = name
    .replace(/\.long$/, '')
    .split('/', 2)
    .join('/');
  return [own, ...(borrowedFolders[name] ?? [])];
}

/** A browser aborts its requests when an address of its host changes, as it does for each container. */
function disturbsBrowser(suite: Suite, other: Suite): boolean {
  const hasBrowser = other.inside === undefined && other.packages?.some((name) => /^(chromium|firefox)/.test(name));
  return hasBrowser === true && (exclusiveOf(suite) === 'machines' || exclusiveOf(suite) === 'routes for pods');
}

/** `containers/machines` asserts that its host gets no new cgroup or mount, and suites that need root make them. */
function disturbsHostCheck({ name, packages }: Suite, other: Suite): boolean {
  return other.name === 'containers/machines' && (packages !== undefined || name.endsWith('.long'));
}

const disturbs = (suite: Suite, other: Suite): boolean =>
  disturbsBrowser(suite, other) || disturbsHostCheck(suite, other);

function conflicts(a: Suite, b: Suite): boolean {
  const sharesExclusive = exclusiveOf(a) !== undefined && exclusiveOf(a) === exclusiveOf(b);
  const sharesFolder = foldersOf(a).some((folder) => foldersOf(b).includes(folder));
  return sharesExclusive || sharesFolder || disturbs(a, b) || disturbs(b, a);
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

/** Those that run alone come first, since later the machine is never idle. Then the longest, so that none is left over. */
export function longestFirst(suites: Queue, record: SuiteRecord): Queue {
  const secondsOf = ({ name, parts = [name] }: Suite): number =>
    parts.reduce((sum, part) => sum + (record.get(part)?.seconds ?? 0), 0);
  const rankOf = ({ load }: Suite): number => (load === 'alone' ? 0 : 1);
  return suites.toSorted((a, b) => rankOf(a) - rankOf(b) || secondsOf(b) - secondsOf(a));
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
