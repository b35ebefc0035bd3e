// The files in the folder of a project that the lab has made, which its containers mount.
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { sha256 } from '@wherry/formats';
import {
  clientIdentities,
  controlPlaneCertificates,
  ensureTree,
  nodeCertificates,
  storeCertificates,
} from '@wherry/pki';
import { auditPolicy } from '@wherry/presets';
import { kubeconfigFile, LOOPBACK } from '../../specs/addresses.ts';
import { writeKubeconfigs } from '../../specs/certificates.ts';
import { hollowCertificates } from '../../specs/hollow-nodes.ts';
import { CLUSTER_DOMAIN, serviceIp } from '../../state/config.ts';
import type { Daemon } from '../roles.ts';
import {
  certificatesOf,
  composeFile,
  flagsOf,
  kubeconfigNameOf,
  namesOf,
  plannedDaemons,
  serverUrl,
  settingsFolder,
} from './plan.ts';
import type { ComposeRecord } from './record.ts';

export const composeFileOf = ({ folder }: ClusterLayout): string => join(folder, 'compose.yaml');

/** Writes all that is missing or outdated, and renews the certificates that expire soon. */
export async function writeFiles(context: Context, layout: ClusterLayout, record: ComposeRecord): Promise<void> {
  for (const folder of [layout.data, layout.logs, layout.kubeconfigs, settingsFolder(layout)]) {
    await mkdir(folder, { recursive: true, mode: 0o700 });
  }
  await writeIdentities(context, layout, record);
  await writeFlags(layout, record);
  await writeAtomically(join(settingsFolder(layout), 'audit-policy.yaml'), auditPolicy);
  await writeAtomically(composeFileOf(layout), JSON.stringify(composeFile(layout, record), undefined, 2));
}

/** A daemon reads its file at each start. */
export async function writeFlags(layout: ClusterLayout, record: ComposeRecord): Promise<void> {
  for (const daemon of plannedDaemons(record)) {
    const lines = flagsOf(record, daemon).map((flag) => `${flag}\n`);
    await writeAtomically(join(settingsFolder(layout), `${daemon.name}.flags`), lines.join(''));
  }
}

/** Changes when the daemon needs a restart. A member's own data say whether it has joined. */
export async function fingerprintOf(layout: ClusterLayout, record: ComposeRecord, daemon: Daemon): Promise<string> {
  const kubeconfig = kubeconfigNameOf(daemon);
  const paths = certificatesOf(record, daemon).map((file) => join(layout.pki, file));
  if (kubeconfig !== undefined) {
    paths.push(kubeconfigFile(layout, kubeconfig));
  }
  const texts = await Promise.all(paths.map((path) => readFile(path, 'utf8')));
  return sha256([...flagsOf({ ...record, storeMembers: undefined }, daemon), ...texts].join('\n')).toString('hex');
}

async function writeIdentities(context: Context, layout: ClusterLayout, record: ComposeRecord): Promise<void> {
  const ofNodes = namesOf(record, 'worker').map((name) => ({
    name,
    specs: nodeCertificates({ name, ipAddresses: [] }),
  }));
  const ofHollowNodes = hollowCertificates(record);
  const dnsNames = ['balancer', ...namesOf(record, 'apiserver')];
  const certificates = [
    ...controlPlaneCertificates({ ipAddresses: [], dnsNames, serviceIp: serviceIp({}), clusterDomain: CLUSTER_DOMAIN }),
    ...namesOf(record, 'store').flatMap((name) => storeCertificates({ name, ipAddresses: [], dnsNames: [name] })),
    ...ofNodes.flatMap(({ specs }) => specs),
    ...ofHollowNodes,
  ];
  await ensureTree(layout.pki, certificates, context.clock.now());

  const clients = [
    ...Object.entries(clientIdentities),
    ...ofNodes.map(({ name, specs }) => [name, specs[0]] as const),
    ['hollow-nodes', ofHollowNodes[0]] as const,
  ];
  const files = clients.flatMap(([name, spec]) => {
    const place =
      name === 'admin'
        ? { path: layout.kubeconfig, server: `https://${LOOPBACK}:${record.apiPort}` }
        : { path: kubeconfigFile(layout, name), server: serverUrl(record) };
    return spec === undefined ? [] : { ...place, user: spec.commonName, identity: spec.name };
  });
  await writeKubeconfigs(layout, layout.name, files, context.terminal.err);
}
