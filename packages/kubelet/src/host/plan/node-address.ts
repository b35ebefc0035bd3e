// Chooses the node's address when --node-ip names none.
// Upstream: pkg/kubelet/nodestatus/setters.go, NodeAddress, and apimachinery's pkg/util/net/interface.go.
import { familyOf, type IpFamily } from '@wherry/formats';

export interface HostAddresses {
  /** The addresses that the node's name resolves to. */
  readonly ofName: readonly string[];
  readonly ofInterfaces: ReadonlyMap<string, readonly string[]>;
  /** The contents of /proc/net/route and /proc/net/ipv6_route. */
  readonly routes: Readonly<Record<IpFamily, string>>;
}

const loopbackOrLinkLocal = /^(?:127\.|169\.254\.|::1$|fe[89ab].:)/;

/** An address of the node's name that the host has, or else that of the interface with the default route. */
export function chooseNodeAddress(host: HostAddresses, preferred: IpFamily): string | undefined {
  const best = (addresses: readonly string[]): string | undefined => {
    const usable = addresses.filter((address) => !loopbackOrLinkLocal.test(address));
    return usable.find((address) => familyOf(address) === preferred) ?? usable[0];
  };
  const routed = (family: IpFamily): readonly string[] =>
    defaultInterfaces(host.routes[family], family)
      .flatMap((name) => host.ofInterfaces.get(name) ?? [])
      .filter((address) => familyOf(address) === family);
  const own = [...host.ofInterfaces.values()].flat();
  return best(host.ofName.filter((address) => own.includes(address))) ?? best([...routed('IPv4'), ...routed('IPv6')]);
}

function defaultInterfaces(table: string, family: IpFamily): readonly string[] {
  const defaultRoute = family === 'IPv4' ? /^(\S+)\s+0{8}\s/gm : /^0{32} 00 .* (\S+)$/gm;
  return [...table.matchAll(defaultRoute)].map(([, name = '']) => name);
}
