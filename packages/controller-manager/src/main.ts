// The controller-manager, which runs the controllers of workloads, nodes, Services and storage.
//
// The problem. Users declare what should exist. Pods die, nodes fall silent, and this process itself can be killed
// between any two writes.
//
// The idea. Each controller reads its caches, works out a plan as a pure function, and performs it. The next reconcile
// starts from what exists then, so there is no code for recovery.
//
// The invariant. Controllers run only while this process holds the leader's Lease. When it loses that, it exits.
//
// Read on in runtime/controller.ts. Upstream: cmd/kube-controller-manager.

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
