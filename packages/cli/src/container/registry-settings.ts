// Lets the engine inside a cluster's container reach registries as the user's engine does.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { type Context, unlessCode } from '@wherry/clusters/home';
import { dockerFolder, isOnLoopback } from '../engine/endpoint.ts';
import type { ClusterContainer } from './cluster-container.ts';

const CERTIFICATES = '/etc/docker/certs.d';
const SNAP_CERTIFICATES = '/var/snap/docker/common/etc/certs.d';
const PODMAN_CERTIFICATES = '/etc/containers/certs.d';

/** A part of the response to `docker info`. */
interface RegistryConfig {
  readonly Mirrors?: readonly string[] | null;
  readonly InsecureRegistryCIDRs?: readonly string[] | null;
  readonly IndexConfigs?: Readonly<Record<string, { readonly Secure: boolean }>> | null;
}

/** The inner engine reads mirrors and insecure registries when it starts, and CAs at each pull. */
export async function copyRegistrySettings(context: Context, container: ClusterContainer): Promise<void> {
  const { Mirrors, InsecureRegistryCIDRs, IndexConfigs }: RegistryConfig =
    (await container.docker.info()).RegistryConfig ?? {};
  const insecure = Object.entries(IndexConfigs ?? {}).flatMap(([name, { Secure }]) => (Secure ? [] : [name]));
  const settings = {
    'registry-mirrors': (Mirrors ?? []).filter((mirror) => !isOnLoopback(mirror)),
    'insecure-registries': [...(InsecureRegistryCIDRs ?? []), ...insecure],
  };
  // A link, so that a daemon.json of the user's, from the base image or from `docker cp`, stays.
  const link = 'mkdir -p /etc/docker; [ -e /etc/docker/daemon.json ] || ln -s /run/daemon.json /etc/docker/';
  await container.shell(`printf %s "$1" >/run/daemon.json; ${link}`, [JSON.stringify(settings)]);
  // Docker Desktop and Colima take CAs from the last folder. Client certificates and keys stay outside.
  const folders = [
    CERTIFICATES,
    SNAP_CERTIFICATES,
    PODMAN_CERTIFICATES,
    join(dockerFolder(context.environment), 'certs.d'),
  ];
  for (const folder of folders) {
    for (const name of globSync('*/*.crt', { cwd: folder })) {
      const authority = unlessCode(['EACCES', 'ENOENT'], () => readFileSync(join(folder, name), 'utf8'));
      if (authority !== undefined) {
        await container.copyIn(join(CERTIFICATES, name), Readable.from([authority], { objectMode: false }));
      }
    }
  }
}
