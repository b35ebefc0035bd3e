import type { Host } from '@wherry/daemon';
import { keepApiServices } from '../controllers/apiservice-controller.ts';
import { keepDefinitions } from '../controllers/crd-controller.ts';
import { OwnEndpoints } from '../controllers/endpoint-reconciler.ts';
import { keepFlowControlObjects } from '../controllers/flowcontrol-controller.ts';
import { compactRegularly, repairRegularly } from '../controllers/maintenance.ts';
import type { Storage } from '../storage/storage.ts';
import type { Apiserver } from './assemble.ts';

export interface BackgroundOptions {
  readonly storage: Storage;
  /** Where clients in the cluster reach this server. */
  readonly address: string;
  readonly port: number;
  /** 0: somebody else compacts. */
  readonly compactEveryMs: number;
}

/** What a server does beside answering, from when it is ready until its scope closes. */
export function runBackground(
  server: Apiserver,
  { scope, clock, logger }: Pick<Host, 'scope' | 'clock' | 'logger'>,
  { storage, address, port, compactEveryMs }: BackgroundOptions,
): void {
  const { allocation } = server.registry;
  const endpoints = new OwnEndpoints(server, clock, address, port);
  scope.run('own endpoints', (signal) => endpoints.run(signal));
  scope.run('endpoints of others', (signal) => endpoints.followLeases(signal));
  const { flowControl } = server;
  if (flowControl !== undefined) {
    scope.run('flow control', (signal) => flowControl.run(signal));
    scope.run('flow control objects', (signal) => keepFlowControlObjects(server, clock, logger, signal));
  }
  scope.run('APIServices', (signal) => keepApiServices(server, clock, logger, signal));
  scope.run('custom resource definitions', (signal) => keepDefinitions(server, clock, logger, signal));
  scope.run('bookmarks', (signal) => server.bookmarks.run(signal));
  scope.run('allocation repair', (signal) => repairRegularly(allocation, clock, logger, signal));
  if (compactEveryMs > 0) {
    scope.run('compaction', (signal) => compactRegularly(storage, clock, logger, compactEveryMs, signal));
  }
}
