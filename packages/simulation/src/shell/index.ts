// All that is loaded with the first command.

export { runCommand } from '../commands/run-command.ts';
export { textFiles } from '../commands/text-files.ts';
export { completeLine, type KnownNames } from './complete.ts';
export { onlyReads } from './only-reads.ts';
export { runLine } from './run-line.ts';
