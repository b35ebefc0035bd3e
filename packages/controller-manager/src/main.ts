import { checkSecurePortFlags, nodePlatform, readConnection } from '@wherry/client';
import { runDaemon } from '@wherry/daemon';
import { flags } from './flags.ts';
import { NAME, runControllerManager } from './run.ts';
import { runHostCommand } from './runtime/host-commands.ts';
import { nodeCryptography } from './runtime/node-cryptography.ts';
import { listMachines } from './runtime/node-machines.ts';
import { fixedFlags, standIn } from './stand-in.ts';

runDaemon({
  name: NAME,
  standIn,
  fixedFlags,
  flags,
  check: checkSecurePortFlags,
  cachesPods: true,
  hasBuildInfo: true,
  start: (values, host) =>
    runControllerManager(values, host, {
      ...nodePlatform(host, { master: values.master, environment: process.env }),
      runHostCommand,
      listMachines,
      authorityOf: (kubeconfig) => (kubeconfig === '' ? undefined : readConnection(kubeconfig).ca),
      cryptography: nodeCryptography,
    }),
});
