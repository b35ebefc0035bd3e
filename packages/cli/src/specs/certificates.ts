import { readFile } from 'node:fs/promises';
import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import type { ClusterLayout } from '@wherry/clusters/home';
import { allSettledOrThrow, writeAtomically } from '@wherry/daemon';
import { encodePem, parseCertificates } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import {
  type CertificateSpec,
  clientIdentities,
  controlPlaneCertificates,
  ensureTree,
  type IssuedCertificate,
  nodeCertificates,
  nodeClientName,
  readIfExists,
  readPair,
  renderKubeconfig,
  renderMergeableKubeconfig,
} from '@wherry/pki';
import type { Say } from '../host/generated-file.ts';
import {
  CLUSTER_DOMAIN,
  type ClusterConfig,
  nodeAddresses,
  nodeNames,
  nodeNetworks,
  serviceIp,
} from '../state/config.ts';
import { replaceKubeconfig, updateKubeconfig } from '../state/kubeconfig-file.ts';
import { kubeconfigFile, LOOPBACK, localServer, nodeServer, serverAddresses } from './addresses.ts';
import { hollowCertificates, hollowKubeconfigs } from './hollow-nodes.ts';
import { hostAddresses } from './host-info.ts';
import { signerFile } from './official-specs.ts';

/**
 * Creates missing or outdated certificates and kubeconfigs.
 * @returns the certificates that were issued, and why
 */
export async function ensureIdentities(
  config: ClusterConfig,
  layout: ClusterLayout,
  nowMs: number,
  say: Say,
): Promise<readonly IssuedCertificate[]> {
  const issued = await ensureTree(layout.pki, clusterCertificates(config), nowMs);
  for (const copy of issued.flatMap(({ copies = [] }) => copies)) {
    say(`a file of a certificate that another authority has signed is kept as ${copy}`);
  }
  await writeKubeconfigs(layout, config.name, kubeconfigsOf(config, layout), say);
  if (config.official?.['controller-manager'] !== undefined) {
    const [first] = parseCertificates(await readFile(join(layout.pki, 'ca.crt'), 'utf8'));
    await writeAtomically(signerFile(layout), encodePem('CERTIFICATE', first.raw), 0o644);
  }
  return issued;
}

export function clusterCertificates(config: ClusterConfig): readonly CertificateSpec[] {
  const { tlsSans = [] } = config;
  return [
    ...controlPlaneCertificates({
      ipAddresses: [
        ...nodeNetworks(config).map(({ gateway }) => gateway),
        ...serverAddresses(config),
        ...hostAddresses(),
        // The bind address is included so that the address shown by "wherry status" passes verification.
        config.bindAddress ?? LOOPBACK,
        ...tlsSans.filter((name) => isIP(name) !== 0),
      ],
      dnsNames: [hostname().toLowerCase(), ...tlsSans.filter((name) => isIP(name) === 0)],
      serviceIp: serviceIp(config),
      clusterDomain: CLUSTER_DOMAIN,
    }),
    ...nodeNames(config).flatMap((name, index) => {
      const ipAddresses = nodeAddresses(config, index);
      return nodeCertificates({ name, ipAddresses: ipAddresses.length === 0 ? [LOOPBACK] : ipAddresses });
    }),
    ...hollowCertificates(config),
  ];
}

/** Daemons that run on the same host as the API server. */
const localClients = [
  'scheduler',
  'controller-manager',
  'dns',
  'metrics-server',
  'local-path',
  'ingress',
  'vertical-pod-autoscaler',
] as const;

function kubeconfigsOf(config: ClusterConfig, layout: ClusterLayout): readonly KubeconfigSpec[] {
  const local = localServer(config);
  const remote = config.runtime !== 'hollow' ? nodeServer(config) : local;
  return [
    { path: layout.kubeconfig, user: 'kubernetes-admin', identity: clientIdentities.admin.name, server: local },
    ...([...localClients, 'proxy'] as const).map((name) => ({
      path: kubeconfigFile(layout, name),
      user: clientIdentities[name].commonName,
      identity: clientIdentities[name].name,
      server: name === 'proxy' ? remote : local,
    })),
    ...nodeNames(config).map((node) => ({
      path: kubeconfigFile(layout, node),
      user: `system:node:${node}`,
      identity: nodeClientName(node),
      server: remote,
    })),
    ...hollowKubeconfigs(config, layout),
  ];
}

export interface KubeconfigSpec {
  readonly path: string;
  readonly user: string;
  /** The name of its certificate. */
  readonly identity: string;
  readonly server: string;
}

/** @param cluster its name in the files */
export async function writeKubeconfigs(
  layout: ClusterLayout,
  cluster: string,
  files: readonly KubeconfigSpec[],
  say: Say,
): Promise<void> {
  const authority = await readFile(join(layout.pki, 'ca.crt'), 'utf8');
  await allSettledOrThrow(
    files.map(async ({ path, user, identity, server }) => {
      const pair = await readPair(layout.pki, identity);
      if (pair === undefined) {
        throw new Failure(`Cannot write ${path}: certificate ${identity} is missing`);
      }
      const options = { cluster: `wherry-${cluster}`, user, server, authority, identity: pair };
      if (path === layout.kubeconfig) {
        return updateKubeconfig(path, renderMergeableKubeconfig(options), say);
      }
      const text = renderKubeconfig(options);
      if ((await readIfExists(path)) !== text) {
        await replaceKubeconfig(path, text);
      }
    }),
  );
}
