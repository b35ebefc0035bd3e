// The commands that `wherry` shares with kubectl.
//
// The problem. Guides and scripts are written for kubectl, and depend on its flags, its output and its exit codes.
//
// The idea. Each command is a port of kubectl's, and works against any API server. This file is loaded at every start
// of `wherry`, so it exports only definitions, errors and the terminal. lazy/index.ts has what needs the API's client
// or types.
//
// The invariant. A flag is obeyed or refused, and is never ignored.
//
// Upstream: k8s.io/kubectl.

export { locateKuberc, takeKubercFlag } from './command-line/kuberc-location.ts';
export { completionCommand } from './commands/completion/command.ts';
export { configCommand } from './commands/config/command.ts';
export { copyCommand } from './commands/cp/command.ts';
export { debugCommand } from './commands/debug/command.ts';
export { kubercCommand } from './commands/kuberc/command.ts';
export { portForwardCommand } from './commands/port-forward/command.ts';
export { proxyCommand } from './commands/proxy/command.ts';
export { nodeMachine } from './machine/node-machine.ts';
export * from './portable/index.ts';
export { withKubeconfigLocks } from './session/kubeconfig-lock.ts';
export { Progress } from './terminal/progress.ts';
export { fitTable } from './terminal/table.ts';
export { processTerminal } from './terminal/terminal.ts';
export { columnsOf, wrapAfter } from './terminal/wrap.ts';
