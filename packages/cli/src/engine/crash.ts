import { rm } from 'node:fs/promises';
import type { Context, ProcessIdentity } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { killProcess } from '../daemons/stop.ts';
import { engineVersion } from './docker.ts';
import { DEFAULT_DOCKER_HOST } from './endpoint.ts';
import { readHostFacts } from './host-facts.ts';
import { dockerHost } from './provider.ts';
import { readStarted, startEngine } from './start-engine.ts';

const pidFiles = ['/var/run/docker.pid', '/var/run/docker/containerd/containerd.pid'];

/**
 * Kills the engine with SIGKILL; its containers keep running.
 * @throws like `requireOwnEngine`
 */
export async function killEngine(context: Context): Promise<void> {
  await killProcess(context, requireOwnEngine(context));
  // containerd dies with it. Both may linger as zombies, which the next engine would take for running processes.
  for (const file of pidFiles) {
    await rm(file, { force: true });
  }
}

/** Restarts a killed engine. Does nothing if one is running. */
export async function restartEngine(context: Context): Promise<void> {
  if (readStarted(context) !== undefined || (await engineVersion(DEFAULT_DOCKER_HOST)) !== undefined) {
    return;
  }
  await startEngine(context, readHostFacts(context));
}

/** @throws Failure unless wherry started the engine: another could not be restarted, and might not use live-restore */
export function requireOwnEngine(context: Context): ProcessIdentity {
  const host = dockerHost(context);
  const identity = host === DEFAULT_DOCKER_HOST ? readStarted(context) : undefined;
  if (identity !== undefined) {
    return identity;
  }
  throw new Failure(
    `Cannot kill the Docker engine at ${host}: none runs there that wherry itself started. The fault "partition kubelet docker" and the experiment "engine-hangs" work with any engine`,
  );
}
