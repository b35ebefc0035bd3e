import type { FaultInjector } from './fault-injector.ts';

/** The `--bug` flag of a daemon that has bugs to switch on. */
export const bugFlag = { kind: 'list', default: [], help: 'bugs to switch on; see "wherry lab bugs"' } as const;

/**
 * Merges the parts that the named bugs replace.
 * @throws Error for an unknown bug, or without fault injection
 */
export function bugParts<Parts extends object>(
  known: Readonly<Record<string, Parts>>,
  names: readonly string[],
  faults: FaultInjector | undefined,
): Partial<Parts> {
  const unknown = names.find((name) => !Object.hasOwn(known, name));
  if (unknown !== undefined) {
    throw new Error(`There is no bug "${unknown}": there are ${Object.keys(known).join(', ')}`);
  }
  if (names.length > 0 && faults === undefined) {
    throw new Error('--bug needs --enable-fault-injection');
  }
  return Object.assign({}, ...names.map((name) => known[name]));
}
