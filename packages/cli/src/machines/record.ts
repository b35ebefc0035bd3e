import { join } from 'node:path';
import { type ClusterLayout, readVersionedIfExists, type UpstreamProgram, writeVersioned } from '@wherry/clusters/home';
import type { Shape } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type { Endpoint } from '../engine/endpoint.ts';
import type { PublishedPort } from '../state/config.ts';
import type { Subnet } from '../state/ranges/subnet.ts';
import type { Tuning } from './tuning.ts';

/** What the flags of `wherry up --kubeadm` ask for. */
export interface MachineSettings {
  readonly controlPlanes: number;
  /** The number of worker nodes. */
  readonly nodes: number;
  readonly official: readonly UpstreamProgram[];
  /** The user runs kubeadm. */
  readonly bare: boolean;
  /** The cluster began on the official programs, and its machines have Wherry as the next version. */
  readonly upgradable?: true;
  readonly cni: 'ptp' | 'none';
  readonly published: readonly PublishedPort[];
  /** Only the machines that a run of the lab has made have this setting. */
  readonly tuning?: Tuning;
}

/** machines.json. All that kubeadm writes is on the machines. */
export interface MachinesRecord extends MachineSettings {
  /** The cluster stays on this engine even if the Docker context changes. */
  readonly engine: Endpoint;
  /** The name of the network, and the start of the names of containers and volumes. */
  readonly prefix: string;
  /** Like a VM, a machine keeps the release with which it was installed. */
  readonly image: string;
  /** Certificates and etcd's members have the machines' addresses, so these never change. */
  readonly subnet: Subnet;
  /** The API's port on this host. */
  readonly port: number;
}

const recordShape: Shape = {
  controlPlanes: 'float',
  nodes: 'float',
  official: ['string'],
  bare: 'boolean',
  cni: 'string',
  published: [{ port: 'float', target: 'float' }],
  engine: { host: 'string' },
  prefix: 'string',
  image: 'string',
  subnet: { cidr: 'string', gateway: 'string' },
  port: 'float',
};

const recordFile = ({ folder }: ClusterLayout): string => join(folder, 'machines.json');

/** @throws Damaged */
export function readMachinesRecord(layout: ClusterLayout): MachinesRecord | undefined {
  const advice = `The machines are untouched, and "docker exec" reaches them. ${hintFor(layout, 'down --delete')} removes them`;
  return readVersionedIfExists(recordFile(layout), recordShape, advice);
}

/** @throws Failure if the cluster has no machines */
export function requireMachinesRecord(layout: ClusterLayout): MachinesRecord {
  const record = readMachinesRecord(layout);
  if (record !== undefined) {
    return record;
  }
  throw new Failure(
    `There is no cluster "${layout.name}" whose nodes are machines: "wherry up --kubeadm" starts one, under a --name that is not in use`,
  );
}

export const writeMachinesRecord = (layout: ClusterLayout, record: MachinesRecord): Promise<void> =>
  writeVersioned(recordFile(layout), record);
