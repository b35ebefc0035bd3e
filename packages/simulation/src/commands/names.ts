// Apart from the definitions, so that the check of an experiment does not load them.
import { ownValue } from '@wherry/formats';

/** In the order of the help. */
export const commandGroups = {
  Objects: [
    ...(['get', 'describe', 'explain', 'apply', 'diff', 'create', 'run', 'expose', 'patch', 'replace'] as const),
    ...(['delete', 'label', 'annotate', 'set', 'scale', 'autoscale', 'rollout'] as const),
  ],
  Pods: ['logs', 'wait', 'events', 'why', 'top'],
  Nodes: ['cordon', 'uncordon', 'drain', 'taint'],
  Server: ['auth', 'certificate', 'api-resources', 'api-versions', 'cluster-info', 'version'],
  'Daemons and faults': ['status', 'daemon', 'fault', 'store', 'up', 'down'],
} as const;

export type CommandName = (typeof commandGroups)[keyof typeof commandGroups][number];

export const commandNames: readonly string[] = Object.values(commandGroups).flat();

const NO_PROCESS = 'a simulated container has no process and no files';
const NO_PORT = 'a simulated cluster cannot listen on a port of this machine';
const NO_MACHINE = 'it works on a real machine';

/** The commands of `wherry` that cannot be simulated, and why. */
export const realCommands: Readonly<Record<string, string>> = {
  exec: 'a simulated container has no process to run a command in',
  attach: NO_PROCESS,
  cp: NO_PROCESS,
  debug: NO_PROCESS,
  'port-forward': NO_PORT,
  proxy: NO_PORT,
  edit: 'it starts an editor of this machine',
  config: 'there is no kubeconfig, so name a namespace with -n and a user with --as',
  pki: 'simulated connections have no TLS, so no certificate can expire',
  image: 'simulated pods run only the sample images',
  ...Object.fromEntries(
    'node doctor engine secrets-encrypt addons container console playground lab token join reset completion'
      .split(' ')
      .map((name) => [name, NO_MACHINE]),
  ),
};

/** The end of a sentence; undefined if the command can be simulated. */
export const whyNotSimulatedCommand = (name: string): string | undefined =>
  commandNames.includes(name)
    ? undefined
    : (ownValue(realCommands, name) ?? `a simulated cluster has no command "${name}"`);
