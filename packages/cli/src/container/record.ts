import { createHash } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '@wherry/kubectl/failure';
import type { PublishedPort } from '../cluster/config.ts';
import { readVersioned, UnknownFormat, writeVersioned } from '../cluster/format-version.ts';
import type { ClusterLayout } from '../cluster/layout.ts';
import { unreadable } from '../cluster/stored-config.ts';
import type { ProcessIdentity } from '../daemons/process-identity.ts';
import type { Endpoint } from '../engine/endpoint.ts';

/** What this machine knows of a cluster that runs inside a container. Everything else is in the container's volumes. */
export interface ContainerRecord {
  /** The cluster stays on this engine, whatever Docker context is chosen later. */
  readonly engine: Endpoint;
  readonly container: string;
  /** Beginning of the names of its network and volumes. */
  readonly prefix: string;
  /** $WHERRY_HOME inside. It is the path that it was outside, so that paths in messages hold on both sides. */
  readonly home: string;
  /** Of the API, the same inside and outside. */
  readonly port: number;
  readonly published: readonly PublishedPort[];
  /** The process that forwards these ports, where the engine's own publishing does not reach this machine. */
  readonly tunnel?: ProcessIdentity;
}

const fileOf = ({ folder }: ClusterLayout): string => join(folder, 'container.json');

/** Clusters of one name in different folders share an engine. */
export const prefixOf = ({ name, folder }: ClusterLayout): string =>
  `wherry-${name}-${createHash('sha256').update(folder).digest('hex').slice(0, 8)}`;

export const portsOf = ({ port, published }: ContainerRecord): readonly number[] => [
  port,
  ...published.map((one) => one.port),
];

/** @returns undefined for a cluster that does not run inside a container, or does not exist */
export function readContainerRecord(layout: ClusterLayout): ContainerRecord | undefined {
  try {
    return readVersioned(fileOf(layout));
  } catch (cause) {
    if (hasCode(cause, 'ENOENT')) return undefined;
    if (cause instanceof UnknownFormat) throw cause;
    throw unreadable(layout, fileOf(layout), cause);
  }
}

export const writeContainerRecord = (layout: ClusterLayout, record: ContainerRecord): Promise<void> =>
  writeVersioned(fileOf(layout), record);

export const removeContainerRecord = (layout: ClusterLayout): Promise<void> => rm(fileOf(layout), { force: true });
