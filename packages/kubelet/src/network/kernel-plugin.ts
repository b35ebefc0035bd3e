// Wires pods with iproute2 in the network namespace this process runs in, which is the node's. Starting
// a program from Node costs more than what it does here, so a pod costs one shell for both namespaces.
import { writeFile } from 'node:fs/promises';
import { commandRunner, silentLogger } from '@wherry/daemon';
import type { RunCommand } from '../host/commands.ts';
import { PeerRouteError, type WiredSandbox, type Wiring } from './network-plugin.ts';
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
  linkMtu,
  linkNames,
  restoreOnNode,
  routedLinks,
  usualMtu,
  vethName,
} from './plan/pod-links.ts';

/** `$1` node's batch, `$2` pod's batch, `$3` pid in the pod's namespace. */
const attachScript = 'printf %s "$1" | ip -batch - && printf %s "$2" | nsenter --net=/proc/"$3"/ns/net ip -batch -';

/** `$1` the link. It may have gone with its namespace, before or meanwhile. */
const detachScript = 'ip link del "$1" 2>/dev/null || ! ip link show "$1" >/dev/null 2>&1';

/** `$1` pid in the pod's namespace. Its end of a link lives on while anything still holds the node's former namespace. */
const forgetScript =
  'enter="nsenter --net=/proc/$1/ns/net"; $enter ip link del eth0 2>/dev/null || ! $enter ip link show eth0 >/dev/null 2>&1';

/**
 * Lets the node forward IPv6. Who forwards takes no routes from routers any more, and forgets those it has, unless its
 * links are told to go on: a host must not lose its way out.
 */
const forwardScript = `cd /proc/sys/net/ipv6/conf && [ "$(cat all/forwarding)" = 1 ] || {
  for link in */accept_ra; do [ "$(cat "$link")" != 1 ] || echo 2 >"$link"; done
  echo 1 >all/forwarding
}`;

export class KernelWiring implements Wiring {
  readonly #run: RunCommand;
  readonly #firewall: NodeFirewall;
  #mtu = usualMtu;
  #forwardsIpv6 = false;
  /** Where each family's tunnel leads; none before the first look: a former kubelet may have left one. */
  readonly #overlays = new Map<KernelFamily, string>();

  constructor(run: RunCommand, firewall = new NodeFirewall(commandRunner(), silentLogger)) {
    this.#run = run;
    this.#firewall = firewall;
  }

  async prepare(): Promise<void> {
    await this.#firewall.prepare();
    await writeFile('/proc/sys/net/ipv4/ip_forward', '1');
    // For host ports on 127.0.0.1; the node's rules keep other machines from such addresses.
    if (this.noHostPorts() === undefined) await writeFile('/proc/sys/net/ipv4/conf/all/route_localnet', '1');
    const showDefault = async ({ flag }: KernelFamily) =>
      defaultLink(await this.#run('ip', ['-json', flag, 'route', 'show', 'default']));
    const link = (await showDefault(ipv4)) ?? (await showDefault(ipv6));
    if (link !== undefined) this.#mtu = linkMtu(await this.#run('ip', ['-json', 'link', 'show', 'dev', link]));
  }

  async attach(sandbox: WiredSandbox, ranges: readonly PodRange[]): Promise<void> {
    const onNode = attachOnNode(vethName(sandbox.id), sandbox.pid, sandbox.ips, ranges, this.#podMtu);
    const inPod = attachInPod(sandbox.ips, ranges);
    await this.#run('sh', ['-c', attachScript, 'attach', onNode, inPod, String(sandbox.pid)]);
  }

  get #podMtu(): number {
    const inUse = [...this.#overlays].filter(([, leadsTo]) => leadsTo !== '');
    return this.#mtu - Math.max(0, ...inUse.map(([{ overlayBytes }]) => overlayBytes));
  }

  async reattach(sandboxes: readonly WiredSandbox[], ranges: readonly PodRange[]): Promise<void> {
    const links = linkNames(await this.#run('ip', ['-json', 'link', 'show', 'type', 'veth']));
    const lost = sandboxes.filter(({ id }) => !links.has(vethName(id)));
    const outcomes = await Promise.allSettled(
      lost.map(async (sandbox) => {
        await this.#run('sh', ['-c', forgetScript, 'forget', String(sandbox.pid)]);
        await this.attach(sandbox, ranges);
      }),
    );
    const failures = outcomes.flatMap((outcome) => (outcome.status === 'rejected' ? [outcome.reason] : []));
    if (failures.length > 0) throw new AggregateError(failures, `Cannot wire ${failures.length} running pods again`);
  }

  async detach(sandboxId: string): Promise<void> {
    await this.#run('sh', ['-c', detachScript, 'detach', vethName(sandboxId)]);
  }

  async setRoutes(routes: readonly NodeRoute[], own: PodRange, pods: readonly WiredSandbox[] = []): Promise<void> {
    if (own.family === ipv6 && !this.#forwardsIpv6) {
      await this.#run('sh', ['-c', forwardScript]);
      this.#forwardsIpv6 = true;
    }
    const shown = await this.#run('ip', ['-json', own.family.flag, 'route', 'show']);
    const range = ownRange(own, shown);
    if (range !== '') await this.#run('ip', ['-batch', '-'], { stdin: `${range}\n` });
    await this.#restorePodRoutes(pods, own, shown);
    try {
      await this.#setPeerRoutes(routes, own, shown);
    } catch (cause) {
      throw new PeerRouteError(`Cannot route to other nodes: ${cause instanceof Error ? cause.message : cause}`, {
        cause,
      });
    }
  }

  async #restorePodRoutes(pods: readonly WiredSandbox[], own: PodRange, shown: string): Promise<void> {
    const routed = routedLinks(shown);
    const unrouted = pods.filter(({ id }) => !routed.has(vethName(id)));
    if (unrouted.length === 0) return;
    // The link of a sandbox that has ended is gone with it.
    const links = linkNames(await this.#run('ip', ['-json', 'link', 'show', 'up', 'type', 'veth']));
    const commands = unrouted.flatMap(({ id, ips }) =>
      links.has(vethName(id)) ? restoreOnNode(vethName(id), ips, [own]) : [],
    );
    if (commands.length > 0) await this.#run('ip', ['-force', '-batch', '-'], { stdin: `${commands.join('\n')}\n` });
  }

  async #setPeerRoutes(routes: readonly NodeRoute[], own: PodRange, shown: string): Promise<void> {
    const wanted = throughOverlay(routes, connectedNetworks(shown));
    const far = wanted.filter((route) => route.far === true);
    const changes = routeChanges(parseRoutes(shown), wanted);
    // Routes go with the tunnel's device: it comes before them and goes after them. If they are missing, it may be too.
    if (far.length > 0) await this.#setOverlay(far, own, changes !== '');
    // One route that cannot be set (its node's link is down) must not keep out the others.
    if (changes !== '') await this.#run('ip', ['-force', '-batch', '-'], { stdin: `${changes}\n` });
    if (far.length === 0) await this.#setOverlay(far, own, false);
  }

  /** The tunnel exists only where it is needed: it makes packets smaller. */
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
