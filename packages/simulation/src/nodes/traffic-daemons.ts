// The counterparts of the `main.ts` of the proxy and of DNS.
import { ApiClient } from '@wherry/client';
import { Health, parseFlags } from '@wherry/daemon';
import { flags as dnsFlags, type Exchange, runDns } from '@wherry/dns';
import { formatHostPort } from '@wherry/formats';
import { proxyFlags, runProxy } from '@wherry/proxy';
import { apiAddress, CLUSTER_CIDR, type ClusterSettings } from '../daemons/settings.ts';
import { simulatedPlatform, simulatedTransport } from '../process/platform.ts';
import type { DaemonSpec } from '../process/process.ts';
import type { SimulatedNode } from './node.ts';
import { type DnsService, exchange, udpAddress } from './resolver.ts';

export function proxySpec(settings: ClusterSettings, node: SimulatedNode): DaemonSpec {
  const identity = { name: 'system:kube-proxy', groups: [] };
  const status = { enforced: false, reason: 'a simulated node has no nftables' };
  return {
    name: `proxy-${node.name}`,
    kind: 'proxy',
    node: node.name,
    addresses: [`${node.ip}:10256`],
    args: ['--kubeconfig=proxy.conf', `--hostname-override=${node.name}`, `--cluster-cidr=${CLUSTER_CIDR}`],
    run: (args, host) =>
      runProxy(parseFlags(proxyFlags, args), host, {
        client: new ApiClient(simulatedTransport(host, apiAddress(settings), identity, 'kube-proxy')),
        dataplane: async () => node.rules,
        async enforce() {
          host.logger.info(
            { reason: status.reason },
            'network policies are not enforced: NetworkPolicy objects have no effect',
          );
          return { status, problem: () => undefined };
        },
        healthChecks: () => ({ update: () => undefined }),
        async serve(currentHealth) {
          host.health = new Health();
          host.health.addReady('rules', () => currentHealth().reason);
        },
      }),
  };
}

export function dnsSpec(settings: ClusterSettings, number: number): DaemonSpec {
  const ip = `10.0.4.${number}`;
  const isFirst = number === 1;
  return {
    name: isFirst ? 'dns' : `dns-${number}`,
    kind: 'dns',
    addresses: [`${ip}:53`],
    args: [
      '--kubeconfig=dns.conf',
      `--bind-address=${ip}`,
      ...(isFirst ? [] : [`--publish-name=kube-dns-wherry-${number}`]),
    ],
    run(args, host) {
      const { network } = host.world;
      const ask: Exchange = async ({ upstream, request, timeoutMs }) => {
        const address = formatHostPort(upstream.address, upstream.port);
        const response = await exchange(network, host, address, request, timeoutMs);
        if (response === undefined) {
          throw new Error(`Cannot ask ${address}: no answer`);
        }
        return response;
      };
      return runDns(parseFlags(dnsFlags, args), host, {
        ...simulatedPlatform(host, apiAddress(settings), { name: 'system:coredns', groups: [] }),
        // The server's resolv.conf is empty, since there are no resolvers outside the cluster.
        readFile: () => Buffer.alloc(0),
        exchanges: { udp: ask, tcp: ask },
        async listen({ host: bound, port, handle }) {
          const service: DnsService = (request) => handle(request, 'udp');
          const close = network.listen(host, udpAddress(formatHostPort(bound, port)), service);
          return { port, close: async () => close() };
        },
      });
    },
  };
}
