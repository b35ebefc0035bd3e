export { daemonCommands } from './daemon.ts';
export { faultCommands } from './fault.ts';
export type { CommandHost, Purpose } from './host.ts';
export { nodeCommands } from './node.ts';
export { statusCommand } from './status.ts';
