import type { CommandDefinition } from '@wherry/clusters/home';
import * as kubectl from '@wherry/kubectl';
import { addonsCommands } from './addons.ts';
import { containerCommands } from './container.ts';
import { courseCommand, playgroundCommand } from './course.ts';
import { daemonCommands } from './daemon.ts';
import { doctorCommand } from './doctor.ts';
import { downCommand } from './down.ts';
import { engineCommands } from './engine.ts';
import { faultCommands } from './fault.ts';
import { imageCommands } from './image.ts';
import { joinCommand } from './join.ts';
import { consoleCommand, labCommands } from './lab.ts';
import { nodeCommands } from './node.ts';
import { pkiCommands } from './pki.ts';
import { resetCommand } from './reset.ts';
import { secretsEncryptCommands } from './secrets-encrypt.ts';
import { clustersCommand, statusCommand } from './status.ts';
import { storeCommands } from './store.ts';
import { tokenCommands } from './token.ts';
import { upCommand } from './up.ts';
import { versionCommand } from './version.ts';
import { whyCommand } from './why.ts';
import { envtestCommand, superviseCommand, withClusterCommand } from './with-cluster.ts';

/** Puts the commands that follow under this heading in `wherry --help`. */
const heading =
  (text: string): CommandDefinition =>
  (parent) => {
    parent.commandsGroup(text);
  };

const ofClusters: readonly CommandDefinition[] = [
  heading('Start here:'),
  upCommand,
  playgroundCommand,
  heading('Failure lab:'),
  labCommands,
  faultCommands,
  consoleCommand,
  courseCommand,
  heading('Clusters on this computer:'),
  clustersCommand,
  downCommand,
  envtestCommand,
  withClusterCommand,
  statusCommand,
  doctorCommand,
  daemonCommands,
  nodeCommands,
  imageCommands,
  engineCommands,
  pkiCommands,
  secretsEncryptCommands,
  storeCommands,
  addonsCommands,
  containerCommands,
];

const ofKubectl: readonly CommandDefinition[] = [
  heading('Objects:'),
  kubectl.getCommand,
  kubectl.describeCommand,
  kubectl.explainCommand,
  kubectl.applyCommand,
  kubectl.diffCommand,
  kubectl.createCommand,
  kubectl.runCommand,
  kubectl.exposeCommand,
  kubectl.editCommand,
  kubectl.patchCommand,
  kubectl.replaceCommand,
  kubectl.deleteCommand,
  kubectl.labelCommand,
  kubectl.annotateCommand,
  kubectl.setCommand,
  kubectl.scaleCommand,
  kubectl.autoscaleCommand,
  kubectl.rolloutCommand,
  heading('Pods:'),
  kubectl.logsCommand,
  kubectl.execCommand,
  kubectl.attachCommand,
  kubectl.debugCommand,
  kubectl.portForwardCommand,
  kubectl.copyCommand,
  kubectl.waitCommand,
  kubectl.eventsCommand,
  whyCommand,
  kubectl.topCommand,
  heading('Nodes:'),
  kubectl.cordonCommand,
  kubectl.uncordonCommand,
  kubectl.drainCommand,
  kubectl.taintCommand,
  heading('Server:'),
  kubectl.authCommand,
  kubectl.certificateCommand,
  kubectl.apiResourcesCommand,
  kubectl.apiVersionsCommand,
  kubectl.clusterInfoCommand,
  kubectl.proxyCommand,
  kubectl.configCommand,
];

const others: readonly CommandDefinition[] = [
  heading('Joining hosts:'),
  tokenCommands,
  joinCommand,
  resetCommand,
  heading('Other:'),
  kubectl.kubercCommand,
  kubectl.completionCommand,
  versionCommand,
  superviseCommand,
];

/** All commands, in the order of `wherry --help`. A new command is registered only in this file. */
export const commands: readonly CommandDefinition[] = [...ofClusters, ...ofKubectl, ...others];

/** The same for finding one command. Scripts call kubectl's most often, so those are defined first. */
export const commandsByUse: readonly CommandDefinition[] = [...ofKubectl, ...ofClusters, ...others];

/** The commands to which the user's kuberc applies. */
export const commandsWithPreferences: readonly CommandDefinition[] = [...ofKubectl, versionCommand];
