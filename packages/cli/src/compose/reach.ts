// How this host reaches a port of a container. With Docker Desktop or a rootless engine it cannot use their addresses.
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { pipeline } from 'node:stream/promises';
import { quoted } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { type Cluster, nodePortUrl } from '@wherry/lab';
import { dialIn } from '../container/exec.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import { ipAddressesOf, type Project, type Service } from './project.ts';

const VISIT_SECONDS_MAX = 2;
const ANSWER_CHARACTERS_MAX = 200;

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Trying an address would not tell, since another computer may have the same one. */
function isOnThisHost({ info }: Service): boolean {
  const own = Object.values(networkInterfaces()).flatMap((entries = []) => entries.map(({ address }) => address));
  return Object.values(info.NetworkSettings.Networks).some(({ Gateway }) => own.includes(Gateway));
}

export class Ports {
  readonly #project: Project;
  /** A key consists of the container's ID and the port. */
  readonly #tunnels = new Map<string, Promise<Address>>();

  constructor(project: Project) {
    this.#project = project;
  }

  /** A published port, or else the container's own address, or else a tunnel through the engine. */
  async addressOf(service: Service, port: number): Promise<Address> {
    const [published] = service.info.HostConfig.PortBindings?.[`${port}/tcp`] ?? [];
    if (published?.HostIp === LOOPBACK) {
      return { host: LOOPBACK, port: Number(published.HostPort) };
    }
    const [host] = ipAddressesOf(service);
    if (host !== undefined && isOnThisHost(service)) {
      return { host, port };
    }
    return this.tunnelTo(service, port);
  }

  /** An address on 127.0.0.1, for as long as this process runs. */
  tunnelTo(service: Service, port: number): Promise<Address> {
    const key = `${service.info.Id}:${port}`;
    const tunnel = this.#tunnels.get(key) ?? this.#openTunnel(service, port);
    this.#tunnels.set(key, tunnel);
    return tunnel;
  }

  async #openTunnel(service: Service, port: number): Promise<Address> {
    const container = this.#project.containerOf(service);
    const server = createServer((client) => {
      // The client learns of any error by the end of its connection.
      const end = () => client.destroy();
      client.on('error', end);
      dialIn(container, port, ['busybox', 'nc', service.name, String(port)])
        .then((far) => pipeline(client, far, client))
        .catch(end);
    });
    await once(server.listen(0, LOOPBACK).unref(), 'listening');
    return { host: LOOPBACK, port: (server.address() as AddressInfo).port };
  }
}

/** Where the nodes' addresses are out of reach, a container of the control plane sends the users' requests. */
export function reachService(project: Project, directly: Cluster['reach']): Cluster['reach'] {
  return async (name, client, lost) => {
    const sender = (await project.services()).find(({ role, state }) => role === 'store' && state === 'running');
    if (sender === undefined) {
      throw new Failure(`Cannot reach Service ${name}: no container of the store runs`);
    }
    if (isOnThisHost(sender)) {
      return directly(name, client, lost);
    }
    const url = await nodePortUrl(client, name, lost);
    return async (signal) => {
      const script = `timeout ${VISIT_SECONDS_MAX} busybox wget -Y off -qO- ${quoted(url())}`;
      const { code, output } = await project.run(sender, script).catch(() => ({ code: 1, output: '' }));
      return code === 0 && !signal.aborted ? output.slice(0, ANSWER_CHARACTERS_MAX) : undefined;
    };
  };
}
