import { simulate } from '@wherry/simulation/lab';

const { signal } = new AbortController();
const common = { nextTurn: setImmediate, profile: 'upstream', command: '', node: '', signal, onStep() {} };

export const play = (experiment, seed, bugs = []) => simulate(experiment, { ...common, seed, bugs });
