// Loaded on every start of `wherry`: command definitions, errors and the terminal. Anything that needs the API client or
// the API's types is exported by lazy/index.ts.

export { completionCommand } from './commands/completion/command.ts';
export { configCommand } from './commands/config/command.ts';
export { copyCommand } from './commands/cp/command.ts';
export { debugCommand } from './commands/debug/command.ts';
export { portForwardCommand } from './commands/port-forward/command.ts';
export { proxyCommand } from './commands/proxy/command.ts';
export { nodeMachine } from './machine/node-machine.ts';
export * from './portable/index.ts';
export { withKubeconfigLocks } from './session/kubeconfig-lock.ts';
export { Progress } from './terminal/progress.ts';
export { fitTable } from './terminal/table.ts';
export { processTerminal } from './terminal/terminal.ts';
export { columnsOf, wrapAfter } from './terminal/wrap.ts';
