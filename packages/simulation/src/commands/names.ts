// The names of the commands. They are apart from the definitions, so that checking an experiment does not load those.
import { ownValue } from '@wherry/formats';

/** In the order of the help. */
export const commandGroups = {
  Objects: [
    'get',
    'describe',
    'explain',
    'apply',
    'diff',
    'create',
    'run',
    'expose',
    'patch',
    'replace',
    'edit',
    'delete',
    'label',
    'annotate',
    'set',
    'scale',
    'autoscale',
    'rollout',
  ],
  Pods: ['logs', 'exec', 'attach', 'wait', 'events', 'why', 'top'],
  Nodes: ['cordon', 'uncordon', 'drain', 'taint'],
  Server: ['auth', 'certificate', 'api-resources', 'api-versions', 'cluster-info', 'version'],
  'Daemons and faults': ['status', 'daemon', 'node', 'fault', 'store', 'up', 'down'],
} as const;

export type CommandName = (typeof commandGroups)[keyof typeof commandGroups][number];

export const commandNames: readonly string[] = Object.values(commandGroups).flat();

const NO_PORT = 'a simulated cluster cannot listen on a port of this machine';
const NO_MACHINE = 'it works on a real machine';

/** The commands of `wherry` that cannot be simulated, and why. */
export const realCommands: Readonly<Record<string, string>> = {
  cp: 'a simulated container has no tar; use exec with cat',
  debug: 'use exec, or run a pod of busybox',
  'port-forward': `${NO_PORT}; its curl reaches Services and pods without that`,
  proxy: NO_PORT,
  config: 'there is no kubeconfig, so name a namespace with -n and a user with --as',
  pki: 'simulated connections have no TLS, so no certificate can expire',
  image: 'simulated nodes load no images',
  doctor: NO_MACHINE,
  engine: NO_MACHINE,
  'secrets-encrypt': NO_MACHINE,
  addons: NO_MACHINE,
  container: NO_MACHINE,
  console: NO_MACHINE,
  playground: NO_MACHINE,
  course: NO_MACHINE,
  lab: NO_MACHINE,
  token: NO_MACHINE,
  join: NO_MACHINE,
  reset: NO_MACHINE,
  completion: NO_MACHINE,
};

const FEW_PROGRAMS = 'a simulated container has only a few of the programs that it may run';

/** A terminal has these, but an experiment's verdict must not depend on how far they are simulated. */
const notInExperiments: Readonly<Record<string, string>> = {
  exec: FEW_PROGRAMS,
  attach: FEW_PROGRAMS,
  edit: 'it starts an editor of this machine',
};

/** The end of a sentence; undefined if a simulated experiment can have the command. */
export function whyNotSimulatedCommand(name: string): string | undefined {
  if (commandNames.includes(name)) return ownValue(notInExperiments, name);
  return ownValue(realCommands, name) ?? `a simulated cluster has no command "${name}"`;
}
