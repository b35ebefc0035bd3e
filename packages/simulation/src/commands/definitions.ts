import { daemonCommands, faultCommands, nodeCommands, statusCommand } from '@wherry/clusters/commands';
import * as kubectl from '@wherry/kubectl/portable';
import type { Definition } from './definition.ts';
import type { CommandName } from './names.ts';
import { shared, whyCommand } from './shared.ts';
import { storeCommand } from './store.ts';
import { downCommand, upCommand } from './up.ts';
import { versionCommand } from './version.ts';

/**
 * These commands load their code and may read files, so time passes only while they wait for a connection or a timer.
 */
export const kubectlCommands = {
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
  edit: kubectl.editCommand,
  delete: kubectl.deleteCommand,
  label: kubectl.labelCommand,
  annotate: kubectl.annotateCommand,
  set: kubectl.setCommand,
  scale: kubectl.scaleCommand,
  autoscale: kubectl.autoscaleCommand,
  rollout: kubectl.rolloutCommand,
  logs: kubectl.logsCommand,
  exec: kubectl.execCommand,
  attach: kubectl.attachCommand,
  wait: kubectl.waitCommand,
  events: kubectl.eventsCommand,
  why: whyCommand,
  top: kubectl.topCommand,
  cordon: kubectl.cordonCommand,
  uncordon: kubectl.uncordonCommand,
  drain: kubectl.drainCommand,
  taint: kubectl.taintCommand,
  auth: kubectl.authCommand,
  certificate: kubectl.certificateCommand,
  'api-resources': kubectl.apiResourcesCommand,
  'api-versions': kubectl.apiVersionsCommand,
  'cluster-info': kubectl.clusterInfoCommand,
} satisfies Partial<Record<CommandName, Definition>>;

/** These commands act on the daemons. They load no code, and only wait for the cluster. */
export const ownCommands: Readonly<Record<Exclude<CommandName, keyof typeof kubectlCommands>, Definition>> = {
  version: versionCommand,
  status: shared(statusCommand),
  daemon: shared(daemonCommands),
  node: shared(nodeCommands),
  fault: shared(faultCommands),
  store: storeCommand,
  up: upCommand,
  down: downCommand,
};
