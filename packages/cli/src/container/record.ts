import { createHash } from 'node:crypto';
import { join } from 'node:path';
import {
  type ClusterLayout,
  type ProcessIdentity,
  readVersionedIfExists,
  removeVersioned,
  writeVersioned,
} from '@wherry/clusters/home';
import type { Shape } from '@wherry/formats';
import { hintFor } from '@wherry/presets';
import type { Endpoint } from '../engine/endpoint.ts';
import type { Mount, PublishedPort } from '../state/config.ts';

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
  /** The `folder` of each mount is a path on the computer, not in the container. */
  readonly mounts?: readonly Mount[];
  /** The process that forwards the ports when the engine's published ports are not reachable from this machine. */
  readonly tunnel?: ProcessIdentity;
}

const recordShape: Shape = {
  engine: { host: 'string' },
  container: 'string',
  prefix: 'string',
  home: 'string',
  port: 'float',
  published: [{}],
};

const recordFile = ({ folder }: ClusterLayout): string => join(folder, 'container.json');

/** Includes a hash of the folder, because clusters of the same name in different homes may share an engine. */
export const resourcePrefix = ({ name, folder }: ClusterLayout): string =>
  `wherry-${name}-${createHash('sha256').update(folder).digest('hex').slice(0, 8)}`;

export const hostPorts = ({ port, published }: Pick<ContainerRecord, 'port' | 'published'>): readonly number[] => [
  port,
  ...published.map((entry) => entry.port),
];

/** @returns undefined for a cluster that does not run inside a container, or does not exist */
export function readContainerRecord(layout: ClusterLayout): ContainerRecord | undefined {
  const advice = `The cluster's data is untouched in its volumes: ${hintFor(layout, 'up --in-container')} writes the file anew`;
  return readVersionedIfExists(recordFile(layout), recordShape, advice);
}

export const writeContainerRecord = (layout: ClusterLayout, record: ContainerRecord): Promise<void> =>
  writeVersioned(recordFile(layout), record);

export const removeContainerRecord = (layout: ClusterLayout): Promise<void> => removeVersioned(recordFile(layout));

/** The mount of / stands for the container's own files. */
export const hostFolders = ({ mounts = [] }: ContainerRecord): readonly string[] => [
  ...new Set(mounts.map(({ folder }) => folder).filter((folder) => folder !== '/')),
];
