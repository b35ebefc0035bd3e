import { createHash } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Endpoint } from '../engine/endpoint.ts';
import type { ProcessIdentity } from '../host/process-identity.ts';
import type { PublishedPort } from '../state/config.ts';
import { readVersionedIfExists, writeVersioned } from '../state/format-version.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { unreadable } from '../state/stored-config.ts';

/** container.json: the host's record of a cluster inside a container. All other state is in the container's volumes. */
export interface ContainerRecord {
  /** The cluster stays on this engine even if the Docker context changes. */
  readonly engine: Endpoint;
  readonly container: string;
  /** Name prefix of the network and volumes. */
  readonly prefix: string;
  /** $WHERRY_HOME in the container. It equals the host's, so that paths in messages are valid on both sides. */
  readonly home: string;
  /** The API port, the same on the host and in the container. */
  readonly port: number;
  readonly published: readonly PublishedPort[];
  /** The process that forwards the ports when the engine's published ports are not reachable from this machine. */
  readonly tunnel?: ProcessIdentity;
}

const recordFile = ({ folder }: ClusterLayout): string => join(folder, 'container.json');

/** Includes a hash of the folder, because clusters of the same name in different homes may share an engine. */
export const resourcePrefix = ({ name, folder }: ClusterLayout): string =>
  `wherry-${name}-${createHash('sha256').update(folder).digest('hex').slice(0, 8)}`;

export const hostPorts = ({ port, published }: ContainerRecord): readonly number[] => [
  port,
  ...published.map((entry) => entry.port),
];

/** @returns undefined for a cluster that does not run inside a container, or does not exist */
export function readContainerRecord(layout: ClusterLayout): ContainerRecord | undefined {
  return readVersionedIfExists(recordFile(layout), (cause) => unreadable(layout, recordFile(layout), cause));
}

export const writeContainerRecord = (layout: ClusterLayout, record: ContainerRecord): Promise<void> =>
  writeVersioned(recordFile(layout), record);

export const removeContainerRecord = (layout: ClusterLayout): Promise<void> => rm(recordFile(layout), { force: true });
