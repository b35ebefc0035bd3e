import type { Play } from '@wherry/lab';
import { simulate } from '@wherry/simulation/lab';

/** Plays trials in this process, on the sources as they load. */
export function playWith(bugs: readonly string[]): Play {
  const { signal } = new AbortController();
  const common = { nextTurn: setImmediate, profile: 'upstream', command: '', node: '', signal, onStep() {} } as const;
  return (experiment, seed) => simulate(experiment, { ...common, bugs, seed });
}
