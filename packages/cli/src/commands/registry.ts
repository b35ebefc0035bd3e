import {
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
  deleteCommand,
  describeCommand,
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
  replaceCommand,
  rolloutCommand,
  runCommand,
  scaleCommand,
  setCommand,
  taintCommand,
  topCommand,
  uncordonCommand,
  waitCommand,
} from '@wherry/kubectl';
import type { CommandDefinition } from '../context/context.ts';
import { addonsCommands } from './addons.ts';
import { containerCommands } from './container.ts';
import { daemonCommands } from './daemon.ts';
import { doctorCommand } from './doctor.ts';
import { downCommand } from './down.ts';
import { engineCommands } from './engine.ts';
import { faultCommands } from './fault.ts';
import { imageCommands } from './image.ts';
import { joinCommand } from './join.ts';
import { labCommands } from './lab.ts';
import { nodeCommands } from './node.ts';
import { pkiCommands } from './pki.ts';
import { resetCommand } from './reset.ts';
import { statusCommand } from './status.ts';
import { storeCommands } from './store.ts';
import { superviseCommand } from './supervise.ts';
import { tokenCommands } from './token.ts';
import { upCommand } from './up.ts';
import { versionCommand } from './version.ts';
import { whyCommand } from './why.ts';

/** Puts the commands that follow under this heading in `wherry --help`. */
const heading =
  (text: string): CommandDefinition =>
  (parent) =>
    void parent.commandsGroup(text);

/** All commands, in the order of `wherry --help`. A new command is registered only here. */
export const commands: readonly CommandDefinition[] = [
  heading('Objects:'),
  getCommand,
  describeCommand,
  explainCommand,
  applyCommand,
  createCommand,
  runCommand,
  exposeCommand,
  editCommand,
  patchCommand,
  replaceCommand,
  deleteCommand,
  labelCommand,
  annotateCommand,
  setCommand,
  scaleCommand,
  autoscaleCommand,
  rolloutCommand,
  heading('Pods:'),
  logsCommand,
  execCommand,
  attachCommand,
  portForwardCommand,
  copyCommand,
  waitCommand,
  eventsCommand,
  whyCommand,
  topCommand,
  heading('Nodes:'),
  cordonCommand,
  uncordonCommand,
  drainCommand,
  taintCommand,
  heading('Server:'),
  authCommand,
  certificateCommand,
  apiResourcesCommand,
  apiVersionsCommand,
  clusterInfoCommand,
  configCommand,
  heading('Clusters on this machine:'),
  upCommand,
  downCommand,
  statusCommand,
  doctorCommand,
  daemonCommands,
  nodeCommands,
  imageCommands,
  engineCommands,
  pkiCommands,
  storeCommands,
  addonsCommands,
  containerCommands,
  heading('Failure lab:'),
  labCommands,
  faultCommands,
  heading('Joining hosts:'),
  tokenCommands,
  joinCommand,
  resetCommand,
  heading('Other:'),
  completionCommand,
  versionCommand,
  superviseCommand,
];
