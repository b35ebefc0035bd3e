// Sets up pod networking with iproute2 in this process's network namespace, which is the node's. Spawning a process
// from Node costs more than the commands themselves, so one shell configures both namespaces of a pod.
import { writeFile } from 'node:fs/promises';
import { commandRunner, silentLogger } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { RunCommand } from '../host/commands.ts';
import { type AttachedSandbox, type NetworkPlugin, PeerRouteError } from './network-plugin.ts';
import { NodeFirewall } from './node-firewall.ts';
import { ipv4, ipv6, type KernelFamily, kernelFamilyOf } from './plan/ip-family.ts';
import { type Link, parseLinks } from './plan/ip-output.ts';
import type { PodRange } from './plan/ipam.ts';
import {
  type NodeRoute,
  ownRange,
  parseRoutes,
  routeChanges,
  routeRemovals,
  withoutForeign,
} from './plan/node-routes.ts';
import type { NodeRules } from './plan/node-ruleset.ts';
import { connectedNetworks, overlayLinkChanges, overlayPeerChanges, podMtu, throughOverlay } from './plan/overlay.ts';
import {
  attachInPod,
  attachOnNode,
  DEFAULT_MTU,
  defaultLink,
  linkNames,
  restoreOnNode,
  routedLinks,
  vethName,
} from './plan/pod-links.ts';

/** `$1` node's batch, `$2` pod's batch, `$3` pid in the pod's namespace. */
const ATTACH_SCRIPT = 'printf %s "$1" | ip -batch - && printf %s "$2" | nsenter --net=/proc/"$3"/ns/net ip -batch -';

/** `$1` node's end of the veth, `$2` pid in the pod's namespace, `$3` MTU. The node's end shows that both are set. */
const MTU_SCRIPT = 'nsenter --net=/proc/"$2"/ns/net ip link set eth0 mtu "$3" && ip link set "$1" mtu "$3"';

/** `$1` is the link. It may have disappeared with its namespace, before or during the call. */
const DETACH_SCRIPT = 'ip link del "$1" 2>/dev/null || ! ip link show "$1" >/dev/null 2>&1';

/**
 * Deletes a pod's stale eth0, which survives while anything holds the node's former namespace. `$1` is a pid in the
 * pod.
 */
const DELETE_STALE_LINK_SCRIPT =
  'enter="nsenter --net=/proc/$1/ns/net"; $enter ip link del eth0 2>/dev/null || ! $enter ip link show eth0 >/dev/null 2>&1';

/**
 * Enables IPv6 forwarding. A forwarding host ignores router advertisements and drops the routes learned from them
 * unless accept_ra is 2, so that is set first: the host must not lose its default route.
 */
const forwardScript = `cd /proc/sys/net/ipv6/conf && [ "$(cat all/forwarding)" = 1 ] || {
  for link in */accept_ra; do [ "$(cat "$link")" != 1 ] || echo 2 >"$link"; done
  echo 1 >all/forwarding
}`;

export class KernelNetworkPlugin implements NetworkPlugin {
  readonly #run: RunCommand;
  readonly #firewall: NodeFirewall;
  readonly #nodeIps: readonly string[];
  #defaultLinkMtu = DEFAULT_MTU;
  #podMtu = DEFAULT_MTU;
  #forwardsIpv6 = false;
  /** The nodes behind each family's tunnel. Unset until the first sync, since a previous kubelet may have left a tunnel. */
  readonly #farNodes = new Map<KernelFamily, readonly string[]>();

  /** @param nodeIps the link that has them carries the tunnels; by default that of the default route */
  constructor(
    run: RunCommand,
    firewall = new NodeFirewall(commandRunner(), silentLogger),
    nodeIps: readonly string[] = [],
  ) {
    this.#run = run;
    this.#firewall = firewall;
    this.#nodeIps = nodeIps;
  }

  async prepare(): Promise<void> {
    await this.#firewall.prepare();
    await writeFile('/proc/sys/net/ipv4/ip_forward', '1');
    // Needed for host ports on 127.0.0.1. The node's rules keep other machines away from loopback addresses.
    if (this.noHostPorts() === undefined) {
      await writeFile('/proc/sys/net/ipv4/conf/all/route_localnet', '1');
    }
    const showDefault = async ({ flag }: KernelFamily) =>
      defaultLink(await this.#run('ip', ['-json', flag, 'route', 'show', 'default']));
    const link = (await showDefault(ipv4)) ?? (await showDefault(ipv6));
    const links = await this.#links();
    this.#defaultLinkMtu = links.find(({ name }) => name === link)?.mtu ?? DEFAULT_MTU;
    this.#podMtu = podMtu(links, this.#defaultLinkMtu);
  }

  async attach(sandbox: AttachedSandbox, ranges: readonly PodRange[]): Promise<void> {
    const onNode = attachOnNode(vethName(sandbox.id), sandbox.pid, sandbox.ips, ranges, this.#podMtu);
    const inPod = attachInPod(sandbox.ips, ranges);
    await this.#run('sh', ['-c', ATTACH_SCRIPT, 'attach', onNode, inPod, String(sandbox.pid)]);
  }

  async reattach(sandboxes: readonly AttachedSandbox[], ranges: readonly PodRange[]): Promise<void> {
    const links = linkNames(await this.#run('ip', ['-json', 'link', 'show', 'type', 'veth']));
    const lost = sandboxes.filter(({ id }) => !links.has(vethName(id)));
    const outcomes = await Promise.allSettled(
      lost.map(async (sandbox) => {
        await this.#run('sh', ['-c', DELETE_STALE_LINK_SCRIPT, 'forget', String(sandbox.pid)]);
        await this.attach(sandbox, ranges);
      }),
    );
    const failures = outcomes.flatMap((outcome) => (outcome.status === 'rejected' ? [outcome.reason] : []));
    if (failures.length > 0) {
      throw new AggregateError(failures, `Cannot reattach ${failures.length} running pods`);
    }
  }

  async detach(sandboxId: string): Promise<void> {
    await this.#run('sh', ['-c', DETACH_SCRIPT, 'detach', vethName(sandboxId)]);
  }

  async setRoutes(routes: readonly NodeRoute[], own: PodRange, pods: readonly AttachedSandbox[] = []): Promise<void> {
    if (own.family === ipv6 && !this.#forwardsIpv6) {
      await this.#run('sh', ['-c', forwardScript]);
      this.#forwardsIpv6 = true;
    }
    const routesJson = await this.#routes(own.family);
    await this.#batch('ip', ownRange(own, routesJson));
    await this.#restorePodRoutes(pods, own, routesJson);
    try {
      await this.#setPeerRoutes(routes, own, pods, routesJson);
    } catch (cause) {
      throw new PeerRouteError(`Cannot route to other nodes: ${messageOf(cause)}`, { cause });
    }
  }

  async removeRoutes(own: PodRange): Promise<void> {
    await this.#batch('ip', routeRemovals(await this.#routes(own.family)));
    if (this.#farNodes.get(own.family)?.length !== 0) {
      await this.#setOverlay([], own, []);
    }
  }

  async #restorePodRoutes(pods: readonly AttachedSandbox[], own: PodRange, routesJson: string): Promise<void> {
    const routed = routedLinks(routesJson);
    const unrouted = pods.filter(({ id }) => !routed.has(vethName(id)));
    if (unrouted.length === 0) {
      return;
    }
    // The link of an exited sandbox no longer exists.
    const links = linkNames(await this.#run('ip', ['-json', 'link', 'show', 'up', 'type', 'veth']));
    const commands = unrouted.flatMap(({ id, ips }) =>
      links.has(vethName(id)) ? restoreOnNode(vethName(id), ips, [own]) : [],
    );
    await this.#batch('ip', commands.join('\n'));
  }

  async #setPeerRoutes(
    routes: readonly NodeRoute[],
    own: PodRange,
    pods: readonly AttachedSandbox[],
    routesJson: string,
  ): Promise<void> {
    const { family } = own;
    const wanted = throughOverlay(withoutForeign(routes, routesJson), connectedNetworks(routesJson));
    const far = wanted.filter((route) => route.far === true);
    const setRoutes = (json: string) => this.#batch('ip', routeChanges(parseRoutes(json), wanted));
    if (far.length === 0 && this.#farNodes.get(family)?.length === 0) {
      return setRoutes(routesJson);
    }

    // A tunnel that cannot be made must not block the routes to nodes on this link.
    const errors: unknown[] = [];
    try {
      await this.#setOverlay(far, own, pods);
    } catch (error) {
      errors.push(error);
    }
    try {
      // Routes go with a device that is deleted, so they are read again.
      await setRoutes(await this.#routes(family));
    } catch (error) {
      errors.push(error);
    }
    if (errors.length > 0) {
      throw errors[0];
    }
  }

  /** The tunnel exists only while a node needs it, because it lowers the pods' MTU. */
  async #setOverlay(far: readonly NodeRoute[], own: PodRange, pods: readonly AttachedSandbox[]): Promise<void> {
    const { flag, overlayDevice: device } = own.family;
    const nodeIp = this.#nodeIps.find((address) => kernelFamilyOf(address) === own.family) ?? '';
    let links = await this.#links();
    const linkMtu = links.find(({ addresses }) => addresses.includes(nodeIp))?.mtu ?? this.#defaultLinkMtu;
    const changes = overlayLinkChanges(links, own, far.length === 0 ? undefined : linkMtu);
    if (changes !== '') {
      // The flag decides the family of the tunnel's socket.
      await this.#run('ip', [flag, '-batch', '-'], { stdin: `${changes}\n` });
      links = await this.#links();
    }
    if (far.length > 0) {
      const present = {
        neighbours: await this.#run('ip', ['-json', flag, 'neigh', 'show', 'dev', device]),
        forwarding: await this.#run('bridge', ['-json', 'fdb', 'show', 'dev', device]),
      };
      const { neighbours, forwarding } = overlayPeerChanges(present, far, own.family);
      await this.#batch('ip', neighbours);
      await this.#batch('bridge', forwarding);
    }
    this.#podMtu = podMtu(links, this.#defaultLinkMtu);
    const farAddresses = far.map(({ via }) => via);
    this.#farNodes.set(own.family, farAddresses);
    const outdated = new Set(links.filter(({ mtu }) => mtu !== this.#podMtu).map(({ name }) => name));
    for (const { id, pid } of pods.filter((pod) => outdated.has(vethName(pod.id)))) {
      await this.#run('sh', ['-c', MTU_SCRIPT, 'mtu', vethName(id), String(pid), String(this.#podMtu)]);
    }
  }

  #routes({ flag }: KernelFamily): Promise<string> {
    return this.#run('ip', ['-json', flag, 'route', 'show']);
  }

  async #links(): Promise<readonly Link[]> {
    return parseLinks(await this.#run('ip', ['-json', 'addr', 'show']));
  }

  /** The batch runs with -force, since a command that fails for one node or pod must not block the others. */
  async #batch(program: 'ip' | 'bridge', commands: string): Promise<void> {
    if (commands !== '') {
      await this.#run(program, ['-force', '-batch', '-'], { stdin: `${commands}\n` });
    }
  }

  async setRules(rules: readonly NodeRules[], check = false): Promise<void> {
    if (check) {
      await this.#firewall.check();
    }
    // Packets to a node's own address do not take the tunnel. The network between would drop them with a pod's address.
    const far = new Set([...this.#farNodes.values()].flat());
    const withoutFarNodes = rules.map((ofFamily) => ({
      ...ofFamily,
      cluster: ofFamily.cluster.filter((destination) => !far.has(destination)),
    }));
    await this.#firewall.set(withoutFarNodes);
  }

  noHostPorts(): string | undefined {
    return this.#firewall.noHostPorts;
  }
}
