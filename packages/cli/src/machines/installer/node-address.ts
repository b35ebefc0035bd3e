// Chooses the address at which the other nodes reach this one. Left alone, kubeadm takes the address of the default
// route (cmd/kubeadm/app/util/config/common.go), which under Vagrant and Lima is the same on every VM.
import { Failure } from '@wherry/kubectl/failure';
import { type InterfaceAddress, natAddresses } from '../../specs/host-info.ts';

export interface AddressFlags {
  readonly nodeIp?: string;
  readonly interface?: string;
}

export interface HostNetwork {
  readonly addresses: readonly InterfaceAddress[];
  /** The contents of /proc/net/route. */
  readonly routes: string;
  /** The value of the kubelet's `--node-ip`, from the user or an earlier installation. */
  readonly configured: string | undefined;
  /** Whether `kubeadm init` or `kubeadm join` has run. */
  readonly isInCluster: boolean;
}

export interface AddressChoice {
  /** Undefined if the programs' own choice is right. A single address may then change, as in a cloned VM. */
  readonly node?: InterfaceAddress;
  readonly note?: string;
  readonly warning?: string;
}

/** @throws Failure if the flags name no address of this host, or if it has several and the default is of no use */
export function chooseAddress(flags: AddressFlags, host: HostNetwork): AddressChoice {
  const addresses = host.addresses.filter(({ isOfContainers }) => !isOfContainers);
  const configured = host.addresses.find(({ address }) => host.configured?.split(',').includes(address));

  if (flags.nodeIp !== undefined || flags.interface !== undefined) {
    const node = findNamed(flags, host.addresses);
    const note = `the node's address is ${describe(node)}`;
    if (!host.isInCluster || node === configured) {
      return { node, note };
    }
    const warning = 'kubeadm has run on this host, and a control plane keeps its former address until "kubeadm reset"';
    return { node, note, warning };
  }
  // The cluster knows this node by the address that it has, and the user may have set the files by hand.
  if (host.isInCluster) {
    return {};
  }
  if (configured !== undefined) {
    return { node: configured, note: `the node's address is ${describe(configured)}, as in the kubelet's --node-ip` };
  }
  if (host.configured !== undefined) {
    const flag = `--node-ip=${host.configured}`;
    return { warning: `the kubelet's ${flag} is no IPv4 address of this host. Give --node-ip to replace it` };
  }
  return addresses.length > 1 ? chooseAmongSeveral(addresses, host.routes) : acceptSingle(addresses[0]);
}

function findNamed(flags: AddressFlags, addresses: readonly InterfaceAddress[]): InterfaceAddress {
  const matches = ({ address, device }: InterfaceAddress): boolean =>
    (flags.nodeIp ?? address) === address && (flags.interface ?? device) === device;
  const found = addresses.find(matches);
  if (found !== undefined) {
    return found;
  }
  const which = flags.nodeIp === undefined ? '' : ` ${JSON.stringify(flags.nodeIp)}`;
  const where = flags.interface === undefined ? '' : ` on ${JSON.stringify(flags.interface)}`;
  const own = addresses.filter(({ isOfContainers }) => !isOfContainers);
  throw new Failure(`This host has no IPv4 address${which}${where}. It has ${list(own) || 'none'}`);
}

function acceptSingle(only: InterfaceAddress | undefined): AddressChoice {
  if (only === undefined || !natAddresses.has(only.address)) {
    return {};
  }
  const cure = 'For several nodes, give the VMs a common network, and name its address with --node-ip';
  return { warning: `${describeNat(only)}. ${cure}` };
}

function chooseAmongSeveral(addresses: readonly InterfaceAddress[], routes: string): AddressChoice {
  // The kernel lists the route with the lowest metric first. Its columns 2 and 8 are destination and mask.
  const routed = /^(\S+)\s+0{8}(?:\s+\S+){5}\s+0{8}\s/m.exec(routes)?.[1];
  const node = addresses.find(({ device }) => device === routed);
  const others = list(addresses.filter((address) => address !== node));
  if (node === undefined) {
    return { warning: `this host has no default route. Choose from ${others} with --node-ip or --interface` };
  }
  if (natAddresses.has(node.address)) {
    throw new Failure(
      `Cannot choose the node's address: ${describeNat(node)}. Name another with --node-ip or --interface: ${others}`,
    );
  }
  const hint = `--node-ip or --interface chooses another: ${others}`;
  return { node, note: `the node's address is ${describe(node)}, which has the default route. ${hint}` };
}

const describe = ({ address, device }: InterfaceAddress): string => `${address} on ${device}`;

const list = (addresses: readonly InterfaceAddress[]): string => addresses.map(describe).join(', ');

const describeNat = (node: InterfaceAddress): string =>
  `${describe(node)} is the NAT address of every guest of ${natAddresses.get(node.address)}, where no other node can reach this one`;
