// The entry of the bundle that the CLI loads. It has a machine of its own, since the CLI's errors are of other classes.
export { nodeMachine as nodeFiles } from '@wherry/kubectl';
export { parseUpArgs } from '../commands/daemons.ts';
export * from '../lab/index.ts';
