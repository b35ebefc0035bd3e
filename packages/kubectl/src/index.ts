// Loaded on every start of `wherry`: command definitions, errors and the terminal. Anything that needs the API client or
// the API's types is exported by lazy/index.ts.

export { type NodeContext as Context, nodeMachine } from './machine/node-machine.ts';
export {
  annotateCommand,
  apiResourcesCommand,
  apiVersionsCommand,
  applyCommand,
  attachCommand,
  authCommand,
  autoscaleCommand,
  certificateCommand,
  clusterInfoCommand,
  completionCommand,
  configCommand,
  copyCommand,
  cordonCommand,
  createCommand,
  debugCommand,
  deleteCommand,
  describeCommand,
  diffCommand,
  drainCommand,
  editCommand,
  eventsCommand,
  execCommand,
  explainCommand,
  exposeCommand,
  getCommand,
  labelCommand,
  logsCommand,
  patchCommand,
  portForwardCommand,
  proxyCommand,
  replaceCommand,
  rolloutCommand,
  runCommand,
  scaleCommand,
  setCommand,
  taintCommand,
  topCommand,
  uncordonCommand,
  waitCommand,
} from './node-commands.ts';
export * from './portable/index.ts';
export { withKubeconfigLocks } from './session/kubeconfig-lock.ts';
export { Progress } from './terminal/progress.ts';
export { fitTable } from './terminal/table.ts';
export { processTerminal } from './terminal/terminal.ts';
export { columnsOf, wrapAfter } from './terminal/wrap.ts';
