import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type Docker from 'dockerode';
import { connectEngine } from '../engine/docker.ts';
import { Machine } from './machine.ts';
import { type MachinesRecord, requireMachinesRecord } from './record.ts';

export const API_PORT = 6443;

/** The last numbers of addresses: control-plane-1 has 11, and node-1 has 21. */
const BALANCER_HOST = 10;
const FIRST_CONTROL_PLANE_HOST = 11;
const FIRST_WORKER_HOST = 21;

/** The machines that a record describes, whether or not they exist. */
export class MachineCluster {
  readonly context: Context;
  readonly layout: ClusterLayout;
  readonly record: MachinesRecord;
  readonly docker: Docker;
  readonly controlPlanes: readonly Machine[];
  readonly workers: readonly Machine[];
  /** The control planes, then the workers. */
  readonly machines: readonly Machine[];
  /** The container of HAProxy, which has the published ports. It is no node, and has no systemd. */
  readonly balancer: Machine;

  /** @throws Failure if the folder has no cluster of machines */
  constructor(context: Context, layout: ClusterLayout, record = requireMachinesRecord(layout)) {
    this.context = context;
    this.layout = layout;
    this.record = record;
    this.docker = connectEngine(record.engine);
    const machine = (name: string, host: number): Machine => {
      const address = record.subnet.gateway.replace(/\d+$/, String(host));
      return new Machine(context, name, address, this.docker.getContainer(`${record.prefix}-${name}`));
    };
    const series = (role: string, length: number, firstHost: number): readonly Machine[] =>
      Array.from({ length }, (_, index) => machine(`${role}-${index + 1}`, firstHost + index));
    this.controlPlanes = series('control-plane', record.controlPlanes, FIRST_CONTROL_PLANE_HOST);
    this.workers = series('node', record.nodes, FIRST_WORKER_HOST);
    this.machines = [...this.controlPlanes, ...this.workers];
    this.balancer = machine('balancer', BALANCER_HOST);
  }

  /** kubeadm's `controlPlaneEndpoint`. */
  get endpoint(): string {
    const server = this.controlPlanes.length > 1 ? this.balancer : this.machine('control-plane-1');
    return `${server.address}:${API_PORT}`;
  }

  /** @throws Failure that lists the names */
  machine(name: string): Machine {
    const found = this.machines.find((machine) => machine.name === name);
    if (found !== undefined) {
      return found;
    }
    const names = this.machines.map((machine) => machine.name);
    const advice = didYouMean(name, names) ?? `: it has ${names.join(', ')}`;
    throw new Failure(`Cluster "${this.layout.name}" has no node "${name}"${advice}`);
  }

  async running(): Promise<readonly Machine[]> {
    const states = await Promise.all(this.machines.map((machine) => machine.state()));
    return this.machines.filter((_, index) => states[index] === 'running');
  }

  /** A command line for this cluster, in quotation marks, for a message. */
  quote(words: string): string {
    return hintFor(this.layout, words);
  }
}
