import { existsSync, globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { repository } from '../../tests/harness/repository.ts';

/** Which command runs a suite. The gate is `test` and `system`. */
export type Group = 'test' | 'system' | 'full' | 'long' | 'release';

export const commandOf: Readonly<Record<Group, string>> = {
  test: 'npm test',
  system: 'npm run test:system',
  full: 'npm run test:full',
  long: 'npm run test:long',
  release: 'npm run test:release',
};

export const isGate = (group: Group): boolean => group === 'test' || group === 'system';

export interface Suite {
  /**
   * Its place below `tests`: a folder, or a file without `.test.ts`. A folder's suite has the files of the folder's
   * vitest.config.ts that belong to no other suite.
   */
  readonly name: string;
  /** What it tests, for tests/SUITES.md. */
  readonly what: string;
  /** The vitest configuration of a suite that has no single place. */
  readonly config?: string;
  /** Its part of that configuration. */
  readonly files?: readonly string[];
  /** In place of vitest: a program and its arguments, which count as one test. */
  readonly program?: readonly string[];
  /** A script and its first arguments. It runs vitest, given as the others, in namespaces that it makes and removes. */
  readonly inside?: readonly string[];
  /** Fetches its programs into `.cache` first, because those namespaces have no network. If that fails it is skipped. */
  readonly fetch?: () => Promise<unknown>;
  /** The suite is skipped where kubectl is unavailable. */
  readonly needsKubectl?: boolean;
  /**
   * After this time it counts as hung. Infinity is no limit.
   * @default 40
   */
  readonly minutesMax?: number;
  /**
   * For `test:release`, which otherwise counts one core for it. One that mostly `waits` gets half of a core. One that
   * measures times or needs all cores runs `alone`.
   */
  readonly load?: 'waits' | 'alone';
  /** Debian packages that are installed for it, as root. With `docker.io` among them the engine is started, too. */
  readonly packages?: readonly string[];
}

/** Suites that run one after another. The queues of a command run side by side. */
export type Queue = readonly Suite[];

export type Sets = Readonly<Record<Group, readonly Queue[]>>;

/** Each suite once: the later sets repeat some of the earlier ones. */
export const suitesOf = (sets: Sets): readonly Suite[] => [...new Set(Object.values(sets).flat(2))];

const exists = (path: string): boolean => existsSync(join(repository, path));

/** Its own configuration, or else the nearest one above its place. */
export function configOf({ name, config }: Suite): string {
  if (config !== undefined) {
    return config;
  }
  for (let folder = `tests/${name}`; folder !== 'tests'; folder = dirname(folder)) {
    if (exists(`${folder}/vitest.config.ts`)) {
      return `${folder}/vitest.config.ts`;
    }
  }
  throw new Error(`The suite ${name} has no vitest.config.ts`);
}

/** The files of a suite that is a part of a configuration. It is empty for a suite with its own configuration. */
export function filesOf({ name, files }: Suite): readonly string[] {
  if (files !== undefined) {
    return files;
  }
  const place = `tests/${name}`;
  if (exists(`${place}.test.ts`)) {
    return [`${place}.test.ts`];
  }
  if (exists(`${place}/vitest.config.ts`)) {
    return [];
  }
  return globSync(`${place}/*.test.ts`, { cwd: repository });
}

/** Files of a suite's configuration that other suites run. */
export function filesOfOthers(suite: Suite, all: readonly Suite[]): readonly string[] {
  return all
    .filter((other) => other !== suite && other.program === undefined && configOf(other) === configOf(suite))
    .flatMap(filesOf);
}
