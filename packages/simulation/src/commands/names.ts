// The names of the commands. They are apart from the definitions, so that checking an experiment does not load those.

/** The commands are in the order in which the help lists them. */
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
