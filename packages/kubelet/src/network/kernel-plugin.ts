// Sets up pod networking with iproute2 in this process's network namespace, which is the node's. Spawning a process
// from Node costs more than the commands themselves, so one shell configures both namespaces of a pod.
import { writeFile } from 'node:fs/promises';
import { commandRunner, silentLogger } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import type { RunCommand } from '../host/commands.ts';
import { type AttachedSandbox, type NetworkPlugin, PeerRouteError } from './network-plugin.ts';
import { NodeFirewall } from './node-firewall.ts';
import { ipv4, ipv6, type KernelFamily } from './plan/ip-family.ts';
import type { PodRange } from './plan/ipam.ts';
import { type NodeRoute, ownRange, parseRoutes, routeChanges } from './plan/node-routes.ts';
import type { NodeRules } from './plan/node-ruleset.ts';
import { connectedNetworks, overlayLink, overlayPeers, throughOverlay } from './plan/overlay.ts';
import {
  attachInPod,
  attachOnNode,
  defaultLink,
  defaultMtu,
  linkMtu,
  linkNames,
  restoreOnNode,
  routedLinks,
  vethName,
} from './plan/pod-links.ts';

/** `$1` node's batch, `$2` pod's batch, `$3` pid in the pod's namespace. */
const attachScript = 'printf %s "$1" | ip -batch - && printf %s "$2" | nsenter --net=/proc/"$3"/ns/net ip -batch -';

/** `$1` is the link. It may have disappeared with its namespace, before or during the call. */
const detachScript = 'ip link del "$1" 2>/dev/null || ! ip link show "$1" >/dev/null 2>&1';

/**
 * Deletes a pod's stale eth0, which survives while anything holds the node's former namespace. `$1` is a pid in the
 * pod.
 */
const deleteStaleLinkScript =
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
  #mtu = defaultMtu;
  #forwardsIpv6 = false;
  /** The peers of each family's tunnel. Unset until the first sync, since a previous kubelet may have left a tunnel. */
  readonly #overlays = new Map<KernelFamily, string>();

  constructor(run: RunCommand, firewall = new NodeFirewall(commandRunner(), silentLogger)) {
    this.#run = run;
    this.#firewall = firewall;
  }

  async prepare(): Promise<void> {
    await this.#firewall.prepare();
    await writeFile('/proc/sys/net/ipv4/ip_forward', '1');
    // Needed for host ports on 127.0.0.1. The node's rules keep other machines away from loopback addresses.
    if (this.noHostPorts() === undefined) await writeFile('/proc/sys/net/ipv4/conf/all/route_localnet', '1');
    const showDefault = async ({ flag }: KernelFamily) =>
      defaultLink(await this.#run('ip', ['-json', flag, 'route', 'show', 'default']));
    const link = (await showDefault(ipv4)) ?? (await showDefault(ipv6));
    if (link !== undefined) this.#mtu = linkMtu(await this.#run('ip', ['-json', 'link', 'show', 'dev', link]));
  }

  async attach(sandbox: AttachedSandbox, ranges: readonly PodRange[]): Promise<void> {
    const onNode = attachOnNode(vethName(sandbox.id), sandbox.pid, sandbox.ips, ranges, this.#podMtu);
    const inPod = attachInPod(sandbox.ips, ranges);
    await this.#run('sh', ['-c', attachScript, 'attach', onNode, inPod, String(sandbox.pid)]);
  }

  get #podMtu(): number {
    const inUse = [...this.#overlays].filter(([, leadsTo]) => leadsTo !== '');
    return this.#mtu - Math.max(0, ...inUse.map(([{ overlayBytes }]) => overlayBytes));
  }

  async reattach(sandboxes: readonly AttachedSandbox[], ranges: readonly PodRange[]): Promise<void> {
    const links = linkNames(await this.#run('ip', ['-json', 'link', 'show', 'type', 'veth']));
    const lost = sandboxes.filter(({ id }) => !links.has(vethName(id)));
    const outcomes = await Promise.allSettled(
      lost.map(async (sandbox) => {
        await this.#run('sh', ['-c', deleteStaleLinkScript, 'forget', String(sandbox.pid)]);
        await this.attach(sandbox, ranges);
      }),
    );
    const failures = outcomes.flatMap((outcome) => (outcome.status === 'rejected' ? [outcome.reason] : []));
    if (failures.length > 0) throw new AggregateError(failures, `Cannot reattach ${failures.length} running pods`);
  }

  async detach(sandboxId: string): Promise<void> {
    await this.#run('sh', ['-c', detachScript, 'detach', vethName(sandboxId)]);
  }

  async setRoutes(routes: readonly NodeRoute[], own: PodRange, pods: readonly AttachedSandbox[] = []): Promise<void> {
    if (own.family === ipv6 && !this.#forwardsIpv6) {
      await this.#run('sh', ['-c', forwardScript]);
      this.#forwardsIpv6 = true;
    }
    const routesJson = await this.#run('ip', ['-json', own.family.flag, 'route', 'show']);
    const range = ownRange(own, routesJson);
    if (range !== '') await this.#run('ip', ['-batch', '-'], { stdin: `${range}\n` });
    await this.#restorePodRoutes(pods, own, routesJson);
    try {
      await this.#setPeerRoutes(routes, own, routesJson);
    } catch (cause) {
      throw new PeerRouteError(`Cannot route to other nodes: ${messageOf(cause)}`, { cause });
    }
  }

  async #restorePodRoutes(pods: readonly AttachedSandbox[], own: PodRange, routesJson: string): Promise<void> {
    const routed = routedLinks(routesJson);
    const unrouted = pods.filter(({ id }) => !routed.has(vethName(id)));
    if (unrouted.length === 0) return;
    // The link of an exited sandbox no longer exists.
    const links = linkNames(await this.#run('ip', ['-json', 'link', 'show', 'up', 'type', 'veth']));
    const commands = unrouted.flatMap(({ id, ips }) =>
      links.has(vethName(id)) ? restoreOnNode(vethName(id), ips, [own]) : [],
    );
    if (commands.length > 0) await this.#run('ip', ['-force', '-batch', '-'], { stdin: `${commands.join('\n')}\n` });
  }

  async #setPeerRoutes(routes: readonly NodeRoute[], own: PodRange, routesJson: string): Promise<void> {
    const wanted = throughOverlay(routes, connectedNetworks(routesJson));
    const far = wanted.filter((route) => route.far === true);
    const changes = routeChanges(parseRoutes(routesJson), wanted);
    // Routes depend on the tunnel device, so it is created before them and deleted after them. Missing routes suggest
    // that the device is missing too.
    if (far.length > 0) await this.#setOverlay(far, own, changes !== '');
    // -force: a route that fails (its node's link is down) must not block the others.
    if (changes !== '') await this.#run('ip', ['-force', '-batch', '-'], { stdin: `${changes}\n` });
    if (far.length === 0) await this.#setOverlay(far, own, false);
  }

  /** The tunnel exists only while a node needs it, because it lowers the pods' MTU. */
  async #setOverlay(far: readonly NodeRoute[], own: PodRange, mayBeGone: boolean): Promise<void> {
    const { family } = own;
    const { neighbours, forwarding } = overlayPeers(far, family);
    if (!mayBeGone && forwarding === this.#overlays.get(family)) return;
    if (far.length === 0) await this.#run('sh', ['-c', detachScript, 'detach', family.overlayDevice]);
    else {
      await this.#run('sh', ['-c', overlayLink(own, this.#mtu)]);
      await this.#run('ip', ['-batch', '-'], { stdin: `${neighbours}\n` });
      await this.#run('bridge', ['-batch', '-'], { stdin: `${forwarding}\n` });
    }
    this.#overlays.set(family, forwarding);
  }

  async setRules(rules: readonly NodeRules[], check = false): Promise<void> {
    if (check) await this.#firewall.check();
    await this.#firewall.set(rules);
  }

  noHostPorts(): string | undefined {
    return this.#firewall.noHostPorts;
  }
}
