// The counterparts of the kubelet's two `main.ts`.
import { ApiClient } from '@wherry/client';
import { parseFlags } from '@wherry/daemon';
import {
  checkFlags,
  configOf,
  failureChoices,
  hollowFlags,
  kubeletClients,
  kubeletFlags,
  runHollowNodes,
  runKubelet,
} from '@wherry/kubelet';
import { HOLLOW_USER, timings } from '@wherry/presets';
import { apiAddress, CLUSTER_CIDR, CLUSTER_DNS, type ClusterSettings } from '../daemons/settings.ts';
import { simulatedTransport } from '../process/platform.ts';
import type { DaemonSpec } from '../process/process.ts';
import { serveKubeletPort } from './kubelet-port.ts';
import { machine, machineAdapters } from './machine.ts';
import type { SimulatedNode } from './node.ts';
import type { Routes } from './routes.ts';

export function kubeletSpec(settings: ClusterSettings, node: SimulatedNode, routes: Routes): DaemonSpec {
  const identity = { name: `system:node:${node.name}`, groups: ['system:nodes'] };
  return {
    name: `kubelet-${node.name}`,
    kind: 'kubelet',
    node: node.name,
    addresses: [`${node.ip}:10250`],
    args: [
      `--kubeconfig=${node.name}.conf`,
      `--hostname-override=${node.name}`,
      `--node-ip=${node.ip}`,
      '--runtime=hollow',
      `--cluster-cidr=${CLUSTER_CIDR}`,
      `--cluster-dns=${CLUSTER_DNS}`,
      '--client-ca-file=ca.crt',
      ...timings[settings.profile].kubelet,
    ],
    async run(args, host) {
      const flags = parseFlags(kubeletFlags, args);
      for (const warning of checkFlags(flags)) {
        host.logger.warn({}, warning);
      }
      const config = configOf(flags, host);
      if (config.manifestPath !== undefined) {
        throw new Error('A simulated kubelet has no files, and so no static pods');
      }
      const transport = simulatedTransport(host, apiAddress(settings), identity, 'kubelet');
      const closeIdleConnections = () => transport.closeIdleConnections?.();
      const clients = {
        ...kubeletClients(new ApiClient(transport), flags, failureChoices(host).qps, host),
        closeIdleConnections,
      };
      const adapters = { ...machineAdapters(host, clients.client, node, routes, flags['sync-frequency']), ...clients };
      await runKubelet(flags, config, adapters, async (serving) =>
        serveKubeletPort(host, serving, [node.ip], flags.port),
      );
    },
  };
}

export function hollowNodesSpecs(settings: ClusterSettings): readonly DaemonSpec[] {
  if (settings.hollowNodes === 0) {
    return [];
  }
  const spec: DaemonSpec = {
    name: 'hollow-nodes',
    kind: 'hollow-nodes',
    addresses: ['127.128.0.1:10250'],
    args: [
      '--kubeconfig=hollow-nodes.conf',
      `--hollow-nodes=${settings.hollowNodes}`,
      '--client-ca-file=ca.crt',
      '--tls-cert-file=hollow-nodes.crt',
      '--tls-private-key-file=hollow-nodes.key',
      '--listen-on-node-addresses=true',
      ...timings[settings.profile].hollowNodes,
    ],
    run(args, host) {
      const flags = parseFlags(hollowFlags, args);
      return runHollowNodes(flags, host, {
        transport: simulatedTransport(host, apiAddress(settings), { name: HOLLOW_USER, groups: [] }, 'kubelet'),
        architecture: machine.architecture,
        systemInfo: () => machine.systemInfo('hollow://1'),
        serve: async (serving, ips) => serveKubeletPort(host, serving, ips, flags.port),
      });
    },
  };
  return [spec];
}
