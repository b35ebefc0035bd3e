// The network, containers and volumes of a cluster of machines.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ClusterLayout, unlessCode } from '@wherry/clusters/home';
import { createRequest } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import type Docker from 'dockerode';
import { tarStream } from '../container/image.ts';
import { resourcePrefix } from '../container/record.ts';
import { hasStatus, unlessMissing } from '../engine/docker.ts';
import { containerProxies } from '../engine/endpoint.ts';
import { clientsSetting } from '../engine/loopback-ports.ts';
import { mtuOption } from '../nodes/network.ts';
import { LOOPBACK } from '../specs/addresses.ts';
import type { Machine } from './machine.ts';
import { API_PORT, type MachineCluster } from './machine-cluster.ts';

/** The value of this label is the cluster's prefix. */
const OWNER_LABEL = 'io.wherry.machines';
const PORTS_LABEL = 'io.wherry.ports';
/** The balancer listens on this and the following ports, since the user may publish any port, 6443 too. */
const FIRST_PUBLISHED_PORT = 10_000;
const BALANCER_SCRIPT = 'deploy/kubeadm/container/balancer.sh';
const STOP_SECONDS = 30;
const NOT_MODIFIED = 304;

/** containerd cannot work on an overlay, and with both folders a machine outlives `docker system prune`. */
export const volumeFolders = ['etc', 'var'];

export const machinesPrefix = (layout: ClusterLayout): string => `${resourcePrefix(layout)}-kubeadm`;

export const labelsOf = ({ record }: MachineCluster): Record<string, string> => ({ [OWNER_LABEL]: record.prefix });

export async function ensureMachineNetwork(cluster: MachineCluster): Promise<void> {
  const { context, docker, record } = cluster;
  if ((await unlessMissing(docker.getNetwork(record.prefix).inspect())) !== undefined) {
    return;
  }
  const network = {
    Name: record.prefix,
    Labels: labelsOf(cluster),
    IPAM: { Driver: 'default', Config: [{ Subnet: record.subnet.cidr, Gateway: record.subnet.gateway }] },
    Options: await mtuOption(context, docker),
    CheckDuplicate: true,
  };
  const created = await docker.createNetwork(network).catch((cause: unknown) => {
    throw new Failure(`Cannot create the machines' network on ${record.subnet.cidr}`, { cause });
  });
  // After `docker network prune`, stopped containers still have the ID of the former network.
  for (const machine of [...cluster.machines, cluster.balancer]) {
    if ((await machine.state()) !== 'stopped') {
      continue;
    }
    await created.disconnect({ Container: machine.container.id, Force: true });
    await created.connect({ Container: machine.container.id, EndpointConfig: endpointOf(machine) });
  }
}

const endpointOf = ({ name, address }: Machine): Docker.EndpointSettings => ({
  IPAMConfig: { IPv4Address: address },
  Aliases: [name],
});

async function create(
  cluster: MachineCluster,
  machine: Machine,
  options: Docker.ContainerCreateOptions,
): Promise<void> {
  const { prefix, image } = cluster.record;
  await cluster.docker.createContainer(
    createRequest({
      ...options,
      name: machine.container.id,
      Image: image,
      Hostname: machine.name,
      Labels: { ...labelsOf(cluster), ...options.Labels },
      // systemd writes its messages to the console, which is then `docker logs`.
      Tty: true,
      StopTimeout: STOP_SECONDS,
      NetworkingConfig: { EndpointsConfig: { [prefix]: endpointOf(machine) } },
      HostConfig: { ...options.HostConfig, NetworkMode: prefix, RestartPolicy: { Name: 'unless-stopped' } },
    }),
  );
}

export async function createMachine(cluster: MachineCluster, machine: Machine): Promise<void> {
  const { context, record } = cluster;
  const resolvers = context.environment['WHERRY_MACHINE_DNS'];
  await create(cluster, machine, {
    Env: [`WHERRY_ENDPOINT=${cluster.endpoint}`, `WHERRY_CNI=${record.cni}`, ...proxyVariables(cluster)],
    WorkingDir: '/root',
    HostConfig: {
      Privileged: true,
      UsernsMode: 'host',
      Init: false,
      PidsLimit: -1,
      // The types of dockerode lack this option, hence the spread.
      ...{ CgroupnsMode: 'private' },
      Dns: resolvers ? resolvers.split(',') : [],
      Tmpfs: { '/run': 'exec,mode=755' },
      Mounts: volumeFolders.map((folder) => ({
        Type: 'volume',
        Source: `${machine.container.id}-${folder}`,
        Target: `/${folder}`,
        VolumeOptions: { NoCopy: false, Labels: labelsOf(cluster), DriverConfig: { Name: 'local', Options: {} } },
      })),
    },
  });
  await copyKernelConfig(cluster.docker, machine);
}

/** kubeadm gives these variables to the control plane, whose own connections must not go to the proxy. */
function proxyVariables({ context, record, machines }: MachineCluster): readonly string[] {
  const proxies: Readonly<Record<string, string | undefined>> = containerProxies(context, record.engine.host);
  const entries = Object.entries(proxies).filter(([name, value]) => value && name.toLowerCase() !== 'no_proxy');
  if (entries.length === 0) {
    return [];
  }
  const own = [record.subnet.cidr, '10.96.0.0/12', '10.244.0.0/16', LOOPBACK, 'localhost', '.svc', '.cluster.local'];
  const given = proxies['NO_PROXY'] ?? proxies['no_proxy'];
  const direct = [...own, ...machines.map(({ name }) => name), ...(given ? [given] : [])].join();
  return [...entries.map(([name, value]) => `${name}=${value}`), `NO_PROXY=${direct}`, `no_proxy=${direct}`];
}

/** A `kubeadm join` that the user types looks for this file, unless the kernel has /proc/config.gz. */
async function copyKernelConfig(docker: Docker, machine: Machine): Promise<void> {
  const path = `boot/config-${(await docker.version()).KernelVersion}`;
  const content = unlessCode(['ENOENT', 'EACCES'], () => readFileSync(`/${path}`));
  if (content === undefined) {
    return;
  }
  await machine.container.putArchive(await tarStream([{ kind: 'file', path, mode: 0o644, content }]), { path: '/' });
}

/** Starts the balancer. A container's ports are fixed, so it is replaced when they change. */
export async function ensureBalancer(cluster: MachineCluster): Promise<void> {
  const { balancer, record } = cluster;
  const addresses = (machines: readonly Machine[]): string => machines.map(({ address }) => address).join(' ');
  const published = record.published.map((entry, index) => ({ ...entry, inner: FIRST_PUBLISHED_PORT + index }));
  const args = [
    addresses(cluster.controlPlanes),
    addresses(cluster.machines),
    ...published.map(({ inner, target }) => `${inner}:${target}`),
  ];
  const ports = [{ inner: API_PORT, port: record.port }, ...published];
  const clients = await clientsSetting(cluster.docker, record.prefix);
  const settings = [...clients, ...(record.tuning?.unreadyFallback ? ['WHERRY_UNREADY_FALLBACK=true'] : [])];
  const wanted = JSON.stringify([args, ports, ...settings]);
  const found = await unlessMissing(balancer.container.inspect());
  if (found?.Config.Labels[PORTS_LABEL] !== wanted) {
    if (found !== undefined) {
      await balancer.container.remove({ force: true });
    }
    await create(cluster, balancer, {
      // The image may be that of an earlier release, and so may its script.
      Entrypoint: ['sh', '-c', readFileSync(join(cluster.context.root, BALANCER_SCRIPT), 'utf8'), 'balancer.sh'],
      Env: settings,
      Cmd: args,
      User: 'haproxy',
      StopSignal: 'SIGKILL',
      Labels: { [PORTS_LABEL]: wanted },
      ExposedPorts: Object.fromEntries(ports.map(({ inner }) => [`${inner}/tcp`, {}])),
      HostConfig: {
        CapDrop: ['ALL'],
        PortBindings: Object.fromEntries(
          ports.map(({ inner, port }) => [`${inner}/tcp`, [{ HostIp: LOOPBACK, HostPort: String(port) }]]),
        ),
      },
    });
  }
  await balancer.start();
}

export const ownedBy = (prefix: string) => ({ filters: { label: [`${OWNER_LABEL}=${prefix}`] } });

export async function hasMachineData(docker: Docker, prefix: string): Promise<boolean> {
  return ((await docker.listVolumes(ownedBy(prefix))).Volumes ?? []).length > 0;
}

/** Shuts all machines down at once. */
export async function stopMachines(docker: Docker, prefix: string): Promise<void> {
  const stop = async ({ Id, State }: Docker.ContainerInfo): Promise<void> => {
    const container = docker.getContainer(Id);
    if (State === 'paused') {
      await container.unpause();
    }
    await container.stop({ t: STOP_SECONDS }).catch((error: unknown) => {
      if (!hasStatus(error, NOT_MODIFIED)) {
        throw error;
      }
    });
  };
  await Promise.all((await docker.listContainers(ownedBy(prefix))).map(stop));
}

/** Removes the containers, their volumes and their network. The image stays, for the next cluster. */
export async function removeMachines(docker: Docker, prefix: string): Promise<void> {
  const containers = await docker.listContainers({ all: true, ...ownedBy(prefix) });
  await Promise.all(containers.map(({ Id }) => unlessMissing(docker.getContainer(Id).remove({ force: true }))));
  const volumes = (await docker.listVolumes(ownedBy(prefix))).Volumes ?? [];
  await Promise.all(volumes.map(({ Name }) => unlessMissing(docker.getVolume(Name).remove())));
  for (const { Id } of await docker.listNetworks(ownedBy(prefix))) {
    await unlessMissing(docker.getNetwork(Id).remove());
  }
}
