import { join } from 'node:path';
import type { ClusterLayout } from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { CertificateSpec } from '@wherry/pki';
import { HOLLOW_USER, timings } from '@wherry/presets';
import type { ClusterConfig } from '../state/config.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { ALL_ADDRESSES, kubeconfigFile, LOOPBACK, localServer } from './addresses.ts';
import type { HostInfo } from './host-info.ts';

const DAEMON = 'hollow-nodes';
const PREFIX = 'hollow-node';
/** Position in listings: after all other nodes. */
const ORDER = 1000;
const CLIENT_NAME = 'hollow-nodes/client';
/** Every client parses all SANs of a certificate, and Node.js cannot resume a TLS session with more than 1,300. */
const NODES_PER_CERTIFICATE = 250;

const servingNames = (nodes: number): readonly string[] =>
  Array.from({ length: Math.ceil(nodes / NODES_PER_CERTIFICATE) }, (_, index) => `hollow-nodes/serving-${index + 1}`);

/** A part of the loopback range that is otherwise unused. */
const network = { cidr: '127.128.0.0/16', first: '127.128' };

/** The hollow nodes among `names` whose index is above the configured count. */
export function surplusNodes(
  names: readonly string[],
  { hollowNodes = 0 }: Pick<ClusterConfig, 'hollowNodes'>,
): string[] {
  return names.filter((name) => {
    const index = new RegExp(`^${PREFIX}-([1-9]\\d*)$`).exec(name)?.[1];
    return index !== undefined && Number(index) > hollowNodes;
  });
}

/** The address that `--node-network` gives to the node at this index. */
const hollowNodeAddress = (index: number): string => `${network.first}.${(index + 1) >> 8}.${(index + 1) & 255}`;

/** The daemon's client certificate, and serving certificates whose SANs cover the address of every node. */
export function hollowCertificates({
  hollowNodes = 0,
}: Pick<ClusterConfig, 'hollowNodes'>): readonly CertificateSpec[] {
  if (hollowNodes === 0) {
    return [];
  }
  const common = { commonName: HOLLOW_USER, organizations: [], signedBy: 'ca', dnsNames: [] } as const;
  const ipAddresses = Array.from({ length: hollowNodes }, (_, index) => hollowNodeAddress(index));
  return [
    { ...common, name: CLIENT_NAME, usages: ['client'], ipAddresses: [] },
    ...servingNames(hollowNodes).map((name, index): CertificateSpec => {
      const own = ipAddresses.slice(index * NODES_PER_CERTIFICATE, (index + 1) * NODES_PER_CERTIFICATE);
      return { ...common, name, usages: ['server'], ipAddresses: own };
    }),
  ];
}

export function hollowKubeconfigs(config: ClusterConfig, layout: ClusterLayout) {
  if (config.hollowNodes === undefined) {
    return [];
  }
  return [
    { path: kubeconfigFile(layout, DAEMON), user: HOLLOW_USER, identity: CLIENT_NAME, server: localServer(config) },
  ];
}

export function hollowSpecs(config: ClusterConfig, layout: ClusterLayout, host: HostInfo): readonly DaemonSpec[] {
  const { hollowNodes } = config;
  if (hollowNodes === undefined) {
    return [];
  }
  const port = config.ports.hollowProcess;
  if (port === undefined) {
    throw new Failure(`${layout.config} names no port for its hollow nodes`);
  }
  const kubeconfig = kubeconfigFile(layout, DAEMON);
  const file = (name: string): string => join(layout.pki, name);
  const serving = (extension: string) => servingNames(hollowNodes).map((name) => file(name) + extension);
  return [
    {
      name: DAEMON,
      kind: 'hollow-nodes',
      order: ORDER,
      flags: [
        `--kubeconfig=${kubeconfig}`,
        `--hollow-nodes=${hollowNodes}`,
        `--hollow-node-prefix=${PREFIX}`,
        `--node-network=${network.cidr}`,
        `--client-ca-file=${file('ca.crt')}`,
        `--tls-cert-file=${serving('.crt').join()}`,
        `--tls-private-key-file=${serving('.key').join()}`,
        ...listenFlags(config, host),
        `--port=${port}`,
        `--healthz-bind-address=${LOOPBACK}`,
        `--healthz-port=${port + 1}`,
        ...timings[config.profile].hollowNodes,
      ],
      files: [kubeconfig, ...serving('.crt'), file('ca.crt')],
      addresses: [`${host.hasLoopbackNetwork ? hollowNodeAddress(0) : LOOPBACK}:${port}`],
      probe: { scheme: 'http', host: LOOPBACK, port: port + 1 },
    },
  ];
}

/** Binding 0.0.0.0 serves all nodes from one socket. */
function listenFlags({ bindAddress }: ClusterConfig, { hasLoopbackNetwork }: HostInfo): readonly string[] {
  if (bindAddress === ALL_ADDRESSES) {
    return [`--address=${ALL_ADDRESSES}`];
  }
  return [`--address=${LOOPBACK}`, `--listen-on-node-addresses=${hasLoopbackNetwork}`];
}
