export { flags, runLocalPath } from './run.ts';
