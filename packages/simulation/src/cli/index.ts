// What the CLI loads, from a bundle of its own. It has its own machine, since the CLI's errors are of other classes.
export { nodeMachine as nodeFiles } from '@wherry/kubectl';
export { parseUpArgs } from '../commands/up.ts';
export { whatALoadLacks } from '../containers/foresee.ts';
export { flagProblem } from '../lab/flag-problem.ts';
export * from '../lab/index.ts';
