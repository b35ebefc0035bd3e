import { readExperiment } from '@wherry/lab';
import { simulate } from '@wherry/simulation/lab';

export const playWith = (seed) => (file) =>
  simulate(readExperiment('drawn', file, true), {
    seed,
    profile: 'upstream',
    command: '',
    node: '',
    signal: new AbortController().signal,
    onStep: () => undefined,
    nextTurn: setImmediate,
  });
