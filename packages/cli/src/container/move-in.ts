// Moves a cluster of this host into a container. That is how one that began without an engine gets real nodes, where
// these cannot run on the host. Its folder has the same path inside, so no file changes.
import { createReadStream } from 'node:fs';
import { rm } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { type Context, removeVersioned } from '@wherry/clusters/home';
import { runProgram } from '../host/run-program.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import type { ClusterConfig } from '../state/config.ts';
import type { ClusterContainer } from './cluster-container.ts';

/** @returns why the cluster cannot run inside a container; undefined if it can */
export function obstacleToMove({ etcd, official, bindAddress, extraFlags = {} }: ClusterConfig): string | undefined {
  if (etcd !== undefined) {
    return 'it keeps its objects in an external etcd';
  }
  if (official !== undefined) {
    return 'it runs official programs of this host';
  }
  if (bindAddress !== undefined && bindAddress !== LOOPBACK) {
    return `it listens on ${bindAddress}`;
  }
  const flags = Object.values(extraFlags).flatMap((ofKind) => Object.entries(ofKind));
  const [name] = flags.find(([, value]) => value.startsWith('/')) ?? [];
  return name && `its flag ${name} names a file of this host`;
}

/**
 * The cluster must be down. It belongs to the host until its cluster.json is removed there, so a move that was
 * interrupted can be repeated.
 */
export async function moveIn(context: Context, container: ClusterContainer): Promise<void> {
  const { layout, folder } = container;
  const parts = [layout.config, layout.pki, layout.kubeconfigs, layout.data, layout.auditPolicy];
  const archive = join(layout.folder, 'move.tar');
  try {
    const names = parts.map((part) => basename(part));
    await runProgram('tar', ['-cf', archive, '-C', layout.folder, ...names], context);
    // The tar of macOS adds a file `._name` for extended attributes.
    const script = 'rm -rf "$1"; mkdir -m 700 "$1"; tar -x --no-same-owner --exclude "._*" -C "$1"; sync';
    await container.shell(script, [folder], { input: createReadStream(archive) });
  } finally {
    await rm(archive, { force: true });
  }
  await removeVersioned(layout.config);
  for (const part of [...parts, layout.logs, layout.run]) {
    await rm(part, { recursive: true, force: true });
  }
}
