// Whether packets with pod addresses pass between a node and the others. It needs no API: the kubelet's routes name them.

import type { Context } from '@wherry/clusters/home';
import { commandRunner, type RunCommand } from '@wherry/daemon';
import { familyOf, formatIpNumber, OVERLAY_DEVICES, OVERLAY_PORT, parseIpBlock, ROUTE_PROTOCOL } from '@wherry/formats';
import { KUBELET_PORT } from '../specs/node-specs.ts';
import { type Check, fail, ok, warn } from './check.ts';
import { connectArguments } from './connect-script.ts';

/** The number of peers is limited because each probe is a process. */
const PEERS_MAX = 10;
const CONNECT_MS_MAX = 3000;

interface Peer {
  readonly node: string;
  /** An address of its pod CIDR that the node itself answers for. */
  readonly podAddress: string;
  readonly isTunnelled: boolean;
}

/**
 * @param enter a command prefix that enters the node's network namespace
 * @returns undefined where no kubelet has routes to other nodes, and none is kept from making them
 */
export async function checkPodNetwork(context: Context, enter: readonly string[] = []): Promise<Check | undefined> {
  const run = commandRunner(enter);
  const found = await checkPeers(context, run);
  if (found !== undefined && found.verdict !== 'ok') {
    return found;
  }
  return (await checkTunnelSupport(run)) ?? found;
}

/**
 * Checks that the kernel supports VXLAN. Without VXLAN the routes to far nodes are missing, so no probe of a peer shows
 * the problem.
 */
export async function checkTunnelSupport(run: RunCommand): Promise<Check | undefined> {
  const isNode = (await run(['ip', 'route', 'show', 'proto', String(ROUTE_PROTOCOL)])).stdout !== '';
  if (!isNode) {
    return undefined;
  }
  // The device goes with its network namespace. Only root can make one; for others nothing is found.
  const device = ['probe', 'type', 'vxlan', 'id', '1', 'dstport', `${OVERLAY_PORT}`];
  const { stderr } = await run(['unshare', '--net', 'ip', 'link', 'add', ...device]);
  if (!stderr.includes('Unknown device type')) {
    return undefined;
  }
  return warn(
    'network',
    'the kernel has no VXLAN: pods do not reach nodes on other links, nor any with --pod-network=vxlan',
    'install its module ("modprobe vxlan" must succeed), or keep all nodes on one link',
  );
}

/**
 * `down`: the node itself does not answer. `dropped`: packets with pod addresses are lost on a direct route.
 * `blocked`: they are lost in the tunnel.
 */
type PeerOutcome = 'ok' | 'down' | 'dropped' | 'blocked';

async function probePeer(context: Context, run: RunCommand, peer: Peer): Promise<PeerOutcome> {
  const connect = async (host: string): Promise<string> => {
    const { stdout } = await run([context.node, ...connectArguments(context.root, host, KUBELET_PORT, CONNECT_MS_MAX)]);
    return stdout;
  };
  const [nodeProblem, podProblem] = await Promise.all([connect(peer.node), connect(peer.podAddress)]);
  if (!hasAnswered(nodeProblem)) {
    return 'down';
  }
  if (hasAnswered(podProblem)) {
    return 'ok';
  }
  if (peer.isTunnelled) {
    return 'blocked';
  }
  // A node without pods has no gateway address, and reports its pod CIDR as unreachable.
  return /E(HOST|NET)UNREACH/.test(podProblem) ? 'ok' : 'dropped';
}

async function checkPeers(context: Context, run: RunCommand): Promise<Check | undefined> {
  const peers = (await readPeers(run)).slice(0, PEERS_MAX);
  if (peers.length === 0) {
    return undefined;
  }
  const outcomes = await Promise.all(peers.map((peer) => probePeer(context, run, peer)));
  const nodesThatAre = (outcome: PeerOutcome): string => {
    const matching = peers.filter((_, index) => outcomes[index] === outcome);
    return matching.map(({ node }) => node).join(', ');
  };
  if (nodesThatAre('dropped') !== '') {
    return fail(
      'network',
      `the network drops packets with pod addresses on the way to or from ${nodesThatAre('dropped')}`,
      'give a kubelet --pod-network=vxlan (WHERRY_POD_NETWORK=vxlan in kubelet.env) and restart it; the other nodes follow',
    );
  }
  if (nodesThatAre('blocked') !== '') {
    return fail(
      'network',
      `VXLAN packets do not pass to or from ${nodesThatAre('blocked')}`,
      `open UDP port ${OVERLAY_PORT} among the hosts, in their firewalls and the cloud's, and see that their kubelets run`,
    );
  }
  if (nodesThatAre('down') !== '') {
    return warn(
      'network',
      `no answer from ${nodesThatAre('down')}`,
      `start the node, or open TCP port ${KUBELET_PORT}`,
    );
  }
  const ways = new Set(peers.map(({ isTunnelled }) => (isTunnelled ? 'VXLAN' : 'routes')));
  return ok('network', `pod addresses pass to ${nodesThatAre('ok')}, by ${[...ways].join(' and ')}`);
}

/**
 * A refusal is an answer too.
 * @param problem the output of deploy/connect.cjs
 */
const hasAnswered = (problem: string): boolean => problem === '' || problem.includes('ECONNREFUSED');

async function readPeers(run: RunCommand): Promise<readonly Peer[]> {
  // A table that cannot be listed is empty: the machine has no `ip`, no IPv6 or no tunnel.
  const list = async (program: string, ...words: readonly string[]): Promise<readonly Record<string, string>[]> =>
    JSON.parse((await run([program, '-json', ...words])).stdout || '[]');
  const peers: Peer[] = [];
  for (const flag of ['-4', '-6']) {
    const routes = await list('ip', flag, 'route', 'show', 'proto', String(ROUTE_PROTOCOL));
    const tunnel = routes.find(({ dev }) => dev === OVERLAY_DEVICES.IPv4 || dev === OVERLAY_DEVICES.IPv6)?.['dev'];
    const neighbours = tunnel === undefined ? [] : await list('ip', flag, 'neigh', 'show', 'dev', tunnel);
    const forwarding = tunnel === undefined ? [] : await list('bridge', 'fdb', 'show', 'dev', tunnel);
    for (const { dst = '', gateway, dev } of routes) {
      const first = parseIpBlock(dst)?.first;
      if (gateway === undefined || first === undefined) {
        continue;
      }
      const remoteMac = neighbours.find((neighbour) => neighbour['dst'] === gateway)?.['lladdr'];
      const isTunnelled = dev === tunnel;
      const node = isTunnelled ? forwarding.find(({ mac }) => mac === remoteMac)?.['dst'] : gateway;
      const podAddress = isTunnelled ? gateway : formatIpNumber(familyOf(dst), first + 1n);
      if (node !== undefined) {
        peers.push({ node, podAddress, isTunnelled });
      }
    }
  }
  return peers;
}
