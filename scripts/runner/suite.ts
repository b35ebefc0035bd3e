/** Which command runs a suite. The gate is `test` and `system`. */
export type Group = 'test' | 'system' | 'full' | 'long';

export const commandOf: Readonly<Record<Group, string>> = {
  test: 'npm test',
  system: 'npm run test:system',
  full: 'npm run test:full',
  long: 'npm run test:long',
};

export const isGate = (group: Group): boolean => group === 'test' || group === 'system';

export interface Suite {
  readonly name: string;
  /**
   * Its vitest configuration.
   * @default tests/<name>/vitest.config.ts
   */
  readonly config?: string;
  /** Only these files of the configuration. A suite without the list runs the files that no other suite lists. */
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
  /** Debian packages that are installed for it, as root. With `docker.io` among them the engine is started, too. */
  readonly packages?: readonly string[];
}

/** Suites that run one after another. The queues of a command run side by side. */
export type Queue = readonly Suite[];

export type Sets = Readonly<Record<Group, readonly Queue[]>>;

/** Each suite once: `test:full` repeats some of the gate's. */
export const suitesOf = (sets: Sets): readonly Suite[] => [...new Set(Object.values(sets).flat(2))];

export const configOf = ({ name, config }: Suite): string => config ?? `tests/${name}/vitest.config.ts`;

/** Files of a suite's configuration that other suites run. */
export function filesOfOthers(suite: Suite, all: readonly Suite[]): readonly string[] {
  return all
    .filter((other) => other !== suite && configOf(other) === configOf(suite))
    .flatMap(({ files = [] }) => files);
}
