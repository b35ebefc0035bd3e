// Only names, flags and help, since every start of `wherry` loads them.
export { consoleCommand } from './console.ts';
export type { LabHost } from './host.ts';
export { labCommands } from './lab.ts';
