// Loaded on every start of `wherry`: command definitions, errors and the terminal. Anything that needs the API client or
// the API's types is exported by lazy/index.ts.
export { completionCommand } from './commands/completion/command.ts';
export { configCommand } from './commands/config/command.ts';
export { copyCommand } from './commands/cp/command.ts';
export { debugCommand } from './commands/debug/command.ts';
export { editCommand } from './commands/edit/command.ts';
export { attachCommand, execCommand } from './commands/exec/command.ts';
export { portForwardCommand } from './commands/port-forward/command.ts';
export { proxyCommand } from './commands/proxy/command.ts';
export { runCommand } from './commands/run/attaching.ts';
export { nodeMachine } from './machine/node-machine.ts';
export * from './portable/index.ts';
export { Progress } from './terminal/progress.ts';
export { processTerminal } from './terminal/terminal.ts';
