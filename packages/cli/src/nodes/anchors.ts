import { readFileSync } from 'node:fs';
import { bootIdFile, type ClusterLayout, unlessCode } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { sha256 } from '@wherry/formats';
import { createRequest, SANDBOX_IMAGE_REFERENCE } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type Docker from 'dockerode';
import { unlessMissing } from '../engine/docker.ts';
import { anchorName } from './anchor-name.ts';
import { CLUSTER_LABEL, HOME_LABEL, NODE_LABEL, networkName, ROLE_LABEL } from './network.ts';

/**
 * Creates or starts a virtual node's anchor: a pause container that holds the node's network namespace and address. The
 * kubelet and the proxy run in that namespace, and pods are connected to it.
 * @param addresses the IPv4 address, then the IPv6 address if any
 * @returns the process that owns the namespace
 */
export async function ensureAnchor(
  docker: Docker,
  layout: ClusterLayout,
  node: string,
  addresses: readonly string[],
): Promise<number> {
  const container = docker.getContainer(anchorName(layout.name, node));
  const name = networkName(layout.name);
  const [found, network] = await Promise.all([
    unlessMissing(container.inspect()),
    unlessMissing(docker.getNetwork(name).inspect()),
  ]);
  if (network === undefined) {
    throw new Failure(`The Docker network "${name}" was removed: ${hintFor(layout, 'up')} creates it again`);
  }
  // The anchor may have been disconnected, or belong to a network that was pruned. It holds no data.
  const isAttached = found?.NetworkSettings.Networks[name]?.NetworkID === network.Id;
  if (isAttached && found?.State.Running === true) {
    return booted(layout, node, found);
  }
  if (found !== undefined && !isAttached) {
    await container.remove({ force: true });
  }
  if (!isAttached) {
    await create(docker, layout, node, addresses);
  }
  await container.start();
  return booted(layout, node, await container.inspect());
}

/**
 * Each start of a node's anchor is a boot of the node, and gives the node another boot ID.
 * @returns the anchor's PID
 */
async function booted(layout: ClusterLayout, node: string, anchor: Docker.ContainerInspectInfo): Promise<number> {
  const digits = sha256(`${anchor.Id} ${anchor.State.StartedAt}`).toString('hex');
  const bootId = digits.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12}).*/, '$1-$2-$3-$4-$5');
  await writeAtomically(bootIdFile(layout, node), `${bootId}\n`);
  return checkedPid(anchor);
}

/** The PID of the node's anchor; undefined if it is not running. */
export async function anchorPid(docker: Docker, cluster: string, node: string): Promise<number | undefined> {
  const found = await unlessMissing(docker.getContainer(anchorName(cluster, node)).inspect());
  return found?.State.Running === true ? checkedPid(found) : undefined;
}

async function create(
  docker: Docker,
  layout: ClusterLayout,
  node: string,
  [IPv4Address = '', IPv6Address]: readonly string[],
): Promise<void> {
  await docker.createContainer(
    createRequest({
      name: anchorName(layout.name, node),
      Image: SANDBOX_IMAGE_REFERENCE,
      Hostname: node,
      Labels: { [CLUSTER_LABEL]: layout.name, [NODE_LABEL]: node, [ROLE_LABEL]: 'anchor', [HOME_LABEL]: layout.folder },
      HostConfig: {
        NetworkMode: networkName(layout.name),
        CapDrop: ['ALL'],
        ReadonlyRootfs: true,
        // The node routes for its pods, and replies may take a different path than requests, so rp_filter is off.
        Sysctls: {
          'net.ipv4.ip_forward': '1',
          'net.ipv4.conf.all.rp_filter': '0',
          'net.ipv4.conf.default.rp_filter': '0',
          // Hairpin traffic (a pod reaching itself through a Service) leaves by the link it came in on. An ICMP
          // redirect for it would be wrong, and would use up the ICMP rate limit, delaying rejections to that pod.
          'net.ipv4.conf.all.send_redirects': '0',
          'net.ipv4.conf.default.send_redirects': '0',
          ...(IPv6Address !== undefined && forwardIpv6),
        },
        RestartPolicy: { Name: 'no' },
      },
      NetworkingConfig: {
        EndpointsConfig: {
          [networkName(layout.name)]: {
            IPAMConfig: { IPv4Address, ...(IPv6Address !== undefined && { IPv6Address }) },
          },
        },
      },
    }),
  );
}

/** Docker disables IPv6 on all links but its own, and the kubelet adds one link per pod. */
const forwardIpv6 = { 'net.ipv6.conf.all.forwarding': '1', 'net.ipv6.conf.default.disable_ipv6': '0' };

/** @throws Failure if the engine is in another PID namespace, as one inside a container is */
function checkedPid(found: Docker.ContainerInspectInfo): number {
  const pid = found.State.Pid;
  // A container's cgroup path contains its ID from the start.
  if (unlessCode(['ENOENT'], () => readFileSync(`/proc/${pid}/cgroup`, 'utf8'))?.includes(found.Id)) {
    return pid;
  }
  throw new Failure(
    `The Docker engine does not share this host's processes: nodes cannot be entered (container ${found.Name})`,
  );
}
