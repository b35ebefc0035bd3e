import { rm } from 'node:fs/promises';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context.ts';
import type { ProcessIdentity } from '../daemons/process-identity.ts';
import { killProcess } from '../daemons/stop.ts';
import { engineVersion } from './docker.ts';
import { usualDockerHost } from './endpoint.ts';
import { readHostFacts } from './host-facts.ts';
import { dockerHost } from './provider.ts';
import { readStarted, startEngine } from './start-engine.ts';

const pidFiles = ['/var/run/docker.pid', '/var/run/docker/containerd/containerd.pid'];

/** Ends the engine as a crash would; its containers run on. @throws as `requireOwnEngine` */
export async function killEngine(context: Context): Promise<void> {
  await killProcess(context, requireOwnEngine(context));
  // Its containerd dies with it. Both are zombies until somebody asks for them, and the next engine would take them for living.
  for (const file of pidFiles) await rm(file, { force: true });
}

/** Does nothing where somebody has started one meanwhile. */
export async function reviveEngine(context: Context): Promise<void> {
  if (readStarted(context) !== undefined || (await engineVersion(usualDockerHost)) !== undefined) return;
  await startEngine(context, readHostFacts(context));
}

/** @throws Failure for any other engine: we know neither how to start it, nor whether its containers would survive */
export function requireOwnEngine(context: Context): ProcessIdentity {
  const host = dockerHost(context);
  const identity = host === usualDockerHost ? readStarted(context) : undefined;
  if (identity !== undefined) return identity;
  throw new Failure(
    `Cannot kill the Docker engine at ${host}: none runs there that wherry itself started. The fault "cut kubelet docker" and the experiment "engine-hangs" work with any engine`,
  );
}
