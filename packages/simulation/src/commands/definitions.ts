import { ownValue } from '@wherry/formats';
import * as kubectl from '@wherry/kubectl';
import type { Command } from 'commander';
import type { SimulatedCluster } from '../cluster/cluster.ts';
import { daemonCommand, downCommand, statusCommand, upCommand } from './daemons.ts';
import { faultCommand } from './fault.ts';
import { storeCommand } from './store.ts';

/** Those that need nothing but the API. */
const kubectlCommands: Readonly<Record<string, kubectl.CommandDefinition>> = {
  get: kubectl.getCommand,
  describe: kubectl.describeCommand,
  explain: kubectl.explainCommand,
  apply: kubectl.applyCommand,
  diff: kubectl.diffCommand,
  create: kubectl.createCommand,
  run: kubectl.runCommand,
  expose: kubectl.exposeCommand,
  patch: kubectl.patchCommand,
  replace: kubectl.replaceCommand,
  delete: kubectl.deleteCommand,
  label: kubectl.labelCommand,
  annotate: kubectl.annotateCommand,
  set: kubectl.setCommand,
  scale: kubectl.scaleCommand,
  autoscale: kubectl.autoscaleCommand,
  rollout: kubectl.rolloutCommand,
  logs: kubectl.logsCommand,
  wait: kubectl.waitCommand,
  events: kubectl.eventsCommand,
  top: kubectl.topCommand,
  cordon: kubectl.cordonCommand,
  uncordon: kubectl.uncordonCommand,
  drain: kubectl.drainCommand,
  taint: kubectl.taintCommand,
  auth: kubectl.authCommand,
  certificate: kubectl.certificateCommand,
  'api-resources': kubectl.apiResourcesCommand,
  'api-versions': kubectl.apiVersionsCommand,
};

/** These act on the simulation itself, with the flags and the output of the real ones. */
const ownCommands: Readonly<
  Record<string, (parent: Command, context: kubectl.Context, cluster: SimulatedCluster) => void>
> = {
  status: statusCommand,
  daemon: daemonCommand,
  fault: faultCommand,
  store: storeCommand,
  up: upCommand,
  down: downCommand,
};

export const commandNames: readonly string[] = Object.keys({ ...kubectlCommands, ...ownCommands });

export const isOwnCommand = (name: string): boolean => Object.hasOwn(ownCommands, name);

/** Adds one command to a program. @returns false if a simulated cluster does not have it */
export function defineCommand(
  name: string,
  program: Command,
  context: kubectl.Context,
  cluster: SimulatedCluster,
): boolean {
  const define = ownValue(ownCommands, name) ?? ownValue(kubectlCommands, name);
  define?.(program, context, cluster);
  return define !== undefined;
}
