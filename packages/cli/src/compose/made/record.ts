import { join } from 'node:path';
import { type ClusterLayout, readVersionedIfExists, writeVersioned } from '@wherry/clusters/home';
import type { Shape } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { ClusterSetup } from '@wherry/lab';
import { type ExtraFlags, hintFor } from '@wherry/presets';
import type { Endpoint } from '../../engine/endpoint.ts';

/** compose.json: a Compose project that the lab has made. Its keys, its store's data and its flags are in its folder. */
export interface ComposeRecord extends Omit<ClusterSetup, 'official'> {
  /** The project stays on this engine even if the Docker context changes. */
  readonly engine: Endpoint;
  readonly image: string;
  /** `uid:gid` of the control plane, which reads and writes the folder's files. */
  readonly user: string;
  /** The ports on 127.0.0.1: of the API, of each API server, and of each store member. */
  readonly apiPort: number;
  readonly apiserverPorts: readonly number[];
  readonly storePorts: readonly number[];
  readonly schedulers: number;
  readonly controllerManagers: number;
  readonly dns: number;
  readonly nodes: number;
  readonly hollowNodes: number;
  readonly extraFlags?: ExtraFlags | undefined;
  /** Absent until the store's membership has changed. */
  readonly storeMembers?: readonly string[] | undefined;
  /** Maps each daemon to a hash of the flags and certificates with which `up` last started it. */
  readonly started?: Readonly<Record<string, string>>;
}

const shape: Shape = { engine: { host: 'string' }, image: 'string', storePorts: ['float'], apiserverPorts: ['float'] };

const recordFile = ({ folder }: ClusterLayout): string => join(folder, 'compose.json');

/** @throws Damaged; Failure if it is gone */
export function readRecord(layout: ClusterLayout): ComposeRecord {
  const advice = `${hintFor(layout, 'down --delete')} removes the cluster`;
  const record = readVersionedIfExists<ComposeRecord>(recordFile(layout), shape, advice);
  if (record === undefined) {
    throw new Failure(`Cluster "${layout.name}" has been removed`);
  }
  return record;
}

export const writeRecord = (layout: ClusterLayout, record: ComposeRecord): Promise<void> =>
  writeVersioned(recordFile(layout), record);
