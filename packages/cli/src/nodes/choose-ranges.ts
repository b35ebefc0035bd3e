// Chooses the ranges of a cluster's nodes, pods and Services. Without virtual nodes the host has no route to a cluster's pods,
// so only then may they share a range with another cluster's. It never has a route to Services.
import { counted, type IpFamily } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { reservePodRangeNumber } from '../host/port-reservations.ts';
import { CLUSTER_CIDR, type Ipv6Networks, NODES_MAX, WIDE_CLUSTER_CIDR } from '../state/config.ts';
import type { GivenRanges } from '../state/ranges/range-flags.ts';
import {
  blockOf,
  enclosing,
  findOverlap,
  IPV6_SERVICE_CIDR,
  overlaps,
  podCandidates,
  SERVICE_CIDR,
  serviceCandidates,
  type TakenRange,
} from '../state/ranges/ranges.ts';
import {
  chooseIpv6Subnet,
  chooseSubnet,
  ipv6PodNetwork,
  podNetwork,
  reserveSubnet,
  type Subnet,
  subnetAt,
} from '../state/ranges/subnet.ts';
import type { Ranges } from './taken-ranges.ts';

export interface RangeRequest {
  readonly name: string;
  readonly given: GivenRanges;
  /** Undefined for a new cluster. */
  readonly before: Ranges | undefined;
  readonly taken: readonly TakenRange[];
  readonly isDual: boolean;
  /** Whether it has virtual nodes, to whose pods the host has routes. */
  readonly isRouted: boolean;
  readonly wasRouted: boolean;
  /** Whether virtual nodes or several API servers need a subnet. */
  readonly needsSubnet: boolean;
  /** Whether a Docker network or running API servers hold its subnet. Otherwise something else may have taken it. */
  readonly holdsSubnet: boolean;
  /** `nodes` counts all nodes, and `hollowNodes` the hollow ones among them. */
  readonly nodes: number;
  readonly hollowNodes: number;
  /** Whether other processes are kept from the same choice. */
  readonly reserves: boolean;
  /** Whether a Node may have a part of the pods' range. It is asked only when that range should change. */
  hasNodes(): Promise<boolean>;
}

/** The prefix length of a node's part of the pods' range, that of a usual range, and that of a wide one. */
const podPrefixes = { IPv4: { node: 24, usual: 16, wide: 10 }, IPv6: { node: 64, usual: 56, wide: 48 } } as const;

/** @throws Failure if a given range cannot be used, or none is free */
export async function chooseRanges(request: RangeRequest): Promise<Ranges> {
  const { before, given, isDual } = request;
  const givenIpv6 = given.pods.IPv6 ?? given.services.IPv6 ?? given.subnet.IPv6;
  if (givenIpv6 !== undefined && !isDual) {
    throw new Failure(`Cannot use ${givenIpv6}: a range of IPv6 needs a new cluster with --ip-family dual`);
  }
  const pods = before && (before.clusterCidr ?? CLUSTER_CIDR);
  const services = chooseServices(request, 'IPv4', before && (before.serviceCidr ?? SERVICE_CIDR));
  const subnet = await chooseOwnSubnet(request, 'IPv4', before?.subnet, [services, given.pods.IPv4 ?? pods], (taken) =>
    request.reserves ? reserveSubnet(taken) : chooseSubnet(taken),
  );
  const usual = [(request.isRouted && subnet && podNetwork(subnet)) || CLUSTER_CIDR, ...podCandidates(16)];
  const isWide = request.isRouted ? !hasRoom(CLUSTER_CIDR, request.nodes) : request.hollowNodes > 0;
  const wide = [WIDE_CLUSTER_CIDR, ...podCandidates(10), ...podCandidates(prefixFor('IPv4', request.nodes))];
  const clusterCidr = await choosePods(request, 'IPv4', pods, [services, subnet?.cidr], isWide ? wide : usual);
  // The IPv6 range has the digits of the IPv4 one.
  const digits = clusterCidr.endsWith('/16') ? [clusterCidr, ...usual] : usual;
  const prefixLength = isWide ? podPrefixes.IPv6.wide : podPrefixes.IPv6.usual;
  const ipv6Candidates = digits.map((cidr) => enclosing(ipv6PodNetwork(cidr), prefixLength));
  return {
    ...(subnet && { subnet }),
    ...(clusterCidr !== CLUSTER_CIDR && { clusterCidr }),
    ...(services !== SERVICE_CIDR && { serviceCidr: services }),
    ...(isDual && { ipv6: await chooseIpv6(request, subnet, ipv6Candidates) }),
  };
}

async function chooseIpv6(
  request: RangeRequest,
  ipv4: Subnet | undefined,
  candidates: readonly string[],
): Promise<Ipv6Networks> {
  const before = request.before?.ipv6;
  const services = chooseServices(request, 'IPv6', before && (before.serviceCidr ?? IPV6_SERVICE_CIDR));
  const own = [services, request.given.pods.IPv6 ?? before?.clusterCidr];
  const subnet =
    request.isRouted && ipv4 !== undefined
      ? await chooseOwnSubnet(request, 'IPv6', before?.subnet, own, (taken) => chooseIpv6Subnet(taken, ipv4))
      : undefined;
  return {
    clusterCidr: await choosePods(request, 'IPv6', before?.clusterCidr, [services, subnet?.cidr], candidates),
    ...(services !== IPV6_SERVICE_CIDR && { serviceCidr: services }),
    ...(subnet && { subnet }),
  };
}

type OwnRanges = readonly (string | undefined)[];

const asTaken = (own: OwnRanges): readonly TakenRange[] =>
  own.flatMap((cidr) => (cidr === undefined ? [] : [{ cidr, owner: 'this cluster' }]));

const avoided = ({ taken, isRouted }: RangeRequest): readonly TakenRange[] =>
  taken.filter(({ isCluster }) => isRouted || !isCluster);

/** The user may overrule a route of the host, and is then warned. Two clusters would take each other's routes. */
function checkGiven(flag: string, cidr: string, taken: readonly TakenRange[], own: OwnRanges): string {
  const clash = findOverlap(cidr, [...asTaken(own), ...taken.filter(({ isCluster }) => isCluster)]);
  if (clash !== undefined) {
    throw new Failure(`Cannot use ${flag} ${cidr}: it overlaps ${clash.cidr} of ${clash.owner}`);
  }
  return cidr;
}

function cannotChange(request: RangeRequest, flag: string, from: string, to: string): Failure {
  return new Failure(
    `Cannot change ${flag} of cluster "${request.name}" from ${from} to ${to}: use another --name, or start over with ${hintFor(request, 'down --delete')}`,
  );
}

/** A cluster without routes cuts nothing off, so it can keep the usual range. */
function noneIsFree({ isRouted }: RangeRequest, flag: string, [usual]: readonly string[]): string {
  if (isRouted || usual === undefined) {
    throw new Failure(`Cannot find a range that neither this host nor another cluster uses: give one with ${flag}`);
  }
  return usual;
}

function chooseServices(request: RangeRequest, family: IpFamily, current: string | undefined): string {
  const { given } = request;
  const wanted = given.services[family];
  if (current !== undefined) {
    if (wanted !== undefined && wanted !== current) {
      throw cannotChange(request, '--service-cidr', current, wanted);
    }
    return current;
  }
  if (wanted !== undefined) {
    return checkGiven('--service-cidr', wanted, avoided(request), []);
  }
  const taken = [...avoided(request), ...asTaken([given.pods[family], given.subnet[family]])];
  const candidates = serviceCandidates[family];
  return candidates.find((cidr) => !findOverlap(cidr, taken)) ?? noneIsFree(request, '--service-cidr', candidates);
}

async function chooseOwnSubnet(
  request: RangeRequest,
  family: IpFamily,
  current: Subnet | undefined,
  own: OwnRanges,
  choose: (taken: readonly string[]) => Subnet | Promise<Subnet>,
): Promise<Subnet | undefined> {
  const wanted = request.given.subnet[family];
  if (current !== undefined && request.holdsSubnet) {
    if (wanted !== undefined && wanted !== current.cidr) {
      throw cannotChange(request, '--subnet', current.cidr, wanted);
    }
    return current;
  }
  if (wanted !== undefined) {
    return subnetAt(checkGiven('--subnet', wanted, request.taken, own));
  }
  if (!request.needsSubnet || (current !== undefined && !findOverlap(current.cidr, request.taken))) {
    return current;
  }
  return choose([...request.taken, ...asTaken(own)].map(({ cidr }) => cidr));
}

function hasRoom(cidr: string, nodes: number): boolean {
  const { family, prefixLength } = blockOf(cidr);
  return 2 ** (podPrefixes[family].node - prefixLength) >= nodes;
}

/** The longest prefix with room for these nodes, and for further ones that join or are added. */
const prefixFor = (family: IpFamily, nodes: number): number =>
  podPrefixes[family].node - Math.ceil(Math.log2(nodes + NODES_MAX));

async function choosePods(
  request: RangeRequest,
  family: IpFamily,
  current: string | undefined,
  own: OwnRanges,
  candidates: readonly string[],
): Promise<string> {
  const wanted = request.given.pods[family];
  if (wanted !== undefined) {
    return checkGivenPods(request, wanted, current, own);
  }
  const taken = [...avoided(request), ...asTaken(own)];
  if (current !== undefined) {
    const clash = request.isRouted && !request.wasRouted ? findOverlap(current, taken) : undefined;
    // The user may have chosen to overlap a route of the host.
    const shouldMove = clash !== undefined && (clash.isCluster || candidates.includes(current));
    if (!shouldMove || (await request.hasNodes())) {
      return widened(request, current, taken, own);
    }
  }
  for (const cidr of candidates) {
    if (!findOverlap(cidr, taken) && (await reserve(request, cidr))) {
      return cidr;
    }
  }
  return noneIsFree(request, '--pod-network-cidr', candidates);
}

async function checkGivenPods(
  request: RangeRequest,
  wanted: string,
  current: string | undefined,
  own: OwnRanges,
): Promise<string> {
  if (!hasRoom(wanted, request.nodes)) {
    throw new Failure(`Cannot use --pod-network-cidr ${wanted}: it is too small for ${counted(request.nodes, 'node')}`);
  }
  if (current !== undefined) {
    const { prefixLength } = blockOf(wanted);
    const containsCurrent = prefixLength <= blockOf(current).prefixLength && overlaps(wanted, current);
    if (!containsCurrent && (await request.hasNodes())) {
      throw cannotChange(request, '--pod-network-cidr', current, wanted);
    }
  }
  return wanted === current && request.wasRouted
    ? wanted
    : checkGiven('--pod-network-cidr', wanted, avoided(request), own);
}

/** The parts that nodes have must stay inside the range, so it can only grow, even over what others use. */
function widened(request: RangeRequest, current: string, taken: readonly TakenRange[], own: OwnRanges): string {
  const isDefaultWithHollowNodes = current === CLUSTER_CIDR && request.hollowNodes > 0 && !request.isRouted;
  if (hasRoom(current, request.nodes) && !isDefaultWithHollowNodes) {
    return current;
  }
  const { family, prefixLength } = blockOf(current);
  const wide = enclosing(current, podPrefixes[family].wide);
  if (!findOverlap(wide, taken)) {
    return wide;
  }
  const least = enclosing(current, Math.min(prefixLength, prefixFor(family, request.nodes)));
  if (findOverlap(least, asTaken(own))) {
    throw new Failure(`Cannot start ${counted(request.nodes, 'node')}: the pods' range ${current} has no room to grow`);
  }
  return least;
}

/** A wide range takes the lock of each usual one in it. */
async function reserve({ reserves, isRouted }: RangeRequest, cidr: string): Promise<boolean> {
  const parts = reserves && isRouted ? [...podCandidates(16).entries()] : [];
  for (const [index, part] of parts) {
    if (overlaps(cidr, part) && !(await reservePodRangeNumber(index))) {
      return false;
    }
  }
  return true;
}
