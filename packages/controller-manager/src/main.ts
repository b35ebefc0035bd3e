import { nodePlatform } from '@wherry/client';
import { runDaemon } from '@wherry/daemon';
import { flags } from './flags.ts';
import { NAME, runControllerManager } from './run.ts';
import { runHostCommand } from './runtime/host-commands.ts';
import { nodeCryptography } from './runtime/node-cryptography.ts';
import { listMachines } from './runtime/node-machines.ts';

runDaemon({
  name: NAME,
  standIn: { program: 'kube-controller-manager', defaults: () => ({ 'bind-address': ['0.0.0.0'] }) },
  flags,
  featureGates: ['DynamicResourceAllocation', 'MaxUnavailableStatefulSet'],
  cachesPods: true,
  hasBuildInfo: true,
  start: (values, host) =>
    runControllerManager(values, host, {
      ...nodePlatform(host),
      runHostCommand,
      listMachines,
      cryptography: nodeCryptography,
    }),
});
