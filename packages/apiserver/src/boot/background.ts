import type { Host } from '@wherry/daemon';
import { isGateOn } from '@wherry/formats';
import { runApiServiceController } from '../controllers/apiservice-controller.ts';
import { runCrdController } from '../controllers/crd-controller.ts';
import type { EndpointReconciler } from '../controllers/endpoint-reconciler.ts';
import { runFlowControlController } from '../controllers/flowcontrol-controller.ts';
import { IdentityLease } from '../controllers/identity-lease.ts';
import { compactRegularly, repairRegularly } from '../controllers/maintenance.ts';
import { restoreSystemObjects, type SystemObjects } from '../controllers/system-objects.ts';
import type { Storage } from '../storage/storage.ts';
import type { Apiserver } from './assemble.ts';

export interface BackgroundOptions {
  readonly storage: Storage;
  readonly hostname: string;
  /** Undefined with --endpoint-reconciler-type=none. */
  readonly endpoints: EndpointReconciler | undefined;
  /** 0 disables compaction. */
  readonly compactEveryMs: number;
  readonly systemObjects: readonly SystemObjects[];
}

/** Starts the background tasks, which run from readiness until the scope closes. */
export function runBackground(
  server: Apiserver,
  host: Pick<Host, 'scope' | 'clock' | 'random' | 'logger' | 'gates'>,
  { storage, hostname, endpoints, compactEveryMs, systemObjects }: BackgroundOptions,
): void {
  const { scope, clock, random, logger } = host;
  if (endpoints !== undefined) {
    scope.run('endpoint lease renewal', (signal) => endpoints.run(signal));
  }
  if (isGateOn(host, 'APIServerIdentity')) {
    const identity = new IdentityLease(server, clock, random, hostname);
    scope.run('identity lease renewal', (signal) => identity.run(signal));
    scope.run('identity lease collection', (signal) => identity.collect(signal));
  }
  for (const each of systemObjects) {
    const name = `system ${each.resource.resource}`;
    scope.run(name, (signal) => restoreSystemObjects(server, each, clock, logger, signal));
  }
  const { flowControl } = server;
  if (flowControl !== undefined) {
    scope.run('flow control', (signal) => flowControl.run(signal));
    scope.run('flow control objects', (signal) => runFlowControlController(server, clock, logger, signal));
  }
  scope.run('APIServices', (signal) => runApiServiceController(server, clock, logger, signal));
  scope.run('custom resource definitions', (signal) => runCrdController(server, clock, logger, signal));
  scope.run('bookmarks', (signal) => server.bookmarks.run(signal));
  scope.run('allocation repair', (signal) => repairRegularly(server, clock, logger, signal));
  if (compactEveryMs > 0) {
    scope.run('compaction', (signal) => compactRegularly(storage, clock, logger, compactEveryMs, signal));
  }
}
