// The commands as Node.js runs them: their Context may leave out `machine`, which that of 0.1 did not have.
import type { Command } from 'commander';
import type { CommandDefinition } from './command-line/context.ts';
import { completionCommand as completion } from './commands/completion/command.ts';
import { configCommand as config } from './commands/config/command.ts';
import { copyCommand as copy } from './commands/cp/command.ts';
import { debugCommand as debug } from './commands/debug/command.ts';
import { portForwardCommand as portForward } from './commands/port-forward/command.ts';
import { proxyCommand as proxy } from './commands/proxy/command.ts';
import { type NodeContext, withMachine } from './machine/node-machine.ts';
import * as portable from './portable/index.ts';

const onNode =
  (define: CommandDefinition) =>
  (parent: Command, context: NodeContext): void =>
    define(parent, withMachine(context));

export const annotateCommand = onNode(portable.annotateCommand);
export const apiResourcesCommand = onNode(portable.apiResourcesCommand);
export const apiVersionsCommand = onNode(portable.apiVersionsCommand);
export const applyCommand = onNode(portable.applyCommand);
export const attachCommand = onNode(portable.attachCommand);
export const authCommand = onNode(portable.authCommand);
export const autoscaleCommand = onNode(portable.autoscaleCommand);
export const certificateCommand = onNode(portable.certificateCommand);
export const clusterInfoCommand = onNode(portable.clusterInfoCommand);
export const completionCommand = onNode(completion);
export const configCommand = onNode(config);
export const copyCommand = onNode(copy);
export const cordonCommand = onNode(portable.cordonCommand);
export const createCommand = onNode(portable.createCommand);
export const debugCommand = onNode(debug);
export const deleteCommand = onNode(portable.deleteCommand);
export const describeCommand = onNode(portable.describeCommand);
export const diffCommand = onNode(portable.diffCommand);
export const drainCommand = onNode(portable.drainCommand);
export const editCommand = onNode(portable.editCommand);
export const eventsCommand = onNode(portable.eventsCommand);
export const execCommand = onNode(portable.execCommand);
export const explainCommand = onNode(portable.explainCommand);
export const exposeCommand = onNode(portable.exposeCommand);
export const getCommand = onNode(portable.getCommand);
export const labelCommand = onNode(portable.labelCommand);
export const logsCommand = onNode(portable.logsCommand);
export const patchCommand = onNode(portable.patchCommand);
export const portForwardCommand = onNode(portForward);
export const proxyCommand = onNode(proxy);
export const replaceCommand = onNode(portable.replaceCommand);
export const rolloutCommand = onNode(portable.rolloutCommand);
export const runCommand = onNode(portable.runCommand);
export const scaleCommand = onNode(portable.scaleCommand);
export const setCommand = onNode(portable.setCommand);
export const taintCommand = onNode(portable.taintCommand);
export const topCommand = onNode(portable.topCommand);
export const uncordonCommand = onNode(portable.uncordonCommand);
export const waitCommand = onNode(portable.waitCommand);
