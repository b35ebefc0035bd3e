// Health checks verify no certificate, so `status` and `doctor` read the files.
import { readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import type { ClusterLayout } from '@wherry/clusters/home';
import { authorities, certificateNames, endsAtMs } from '@wherry/pki';
import { hintFor } from '@wherry/presets';
import type { ObservedDaemon } from '../daemons/records.ts';
import { clusterCertificates } from '../specs/certificates.ts';
import { joinedFiles } from '../specs/joined-node.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import { readConfig } from '../state/stored-config.ts';

/** The field names are those of `wherry status -o json`. */
export interface ExpiredCertificate {
  /** The name that `wherry pki expiration` shows. For a file outside the cluster's `pki`, this is its path. */
  readonly name: string;
  readonly expiredAt: string;
  /** Whether the cluster needs it. It does not need one that was issued for another host. */
  readonly inUse: boolean;
  /** The daemons whose flags name it as their own. */
  readonly daemons: readonly string[];
  readonly repair: string;
}

const OWN_CERTIFICATE =
  /^--(?:tls-cert-file|(?:peer-|proxy-client-)?cert-file|etcd-certfile|kubelet-client-certificate)=(.+)$/s;

const ownCertificates = (layout: ClusterLayout, { flags }: DaemonSpec): readonly string[] =>
  flags.flatMap((flag) => OWN_CERTIFICATE.exec(flag)?.[1] ?? []).map((path) => resolve(layout.folder, path));

export async function expiredCertificates(
  layout: ClusterLayout,
  daemons: readonly ObservedDaemon[],
  nowMs: number,
): Promise<readonly ExpiredCertificate[]> {
  const specs = daemons.map(({ record }) => record.spec);
  const fileOf = (name: string): string => join(layout.pki, `${name}.crt`);
  const config = readConfig(layout);
  const renewed = config === undefined ? [] : clusterCertificates(config).map(({ name }) => fileOf(name));
  const signers = authorities.map(({ name }) => fileOf(name));
  const ofJoinedNode = joinedFiles(layout).certificate;
  const repairOf = (path: string, name: string): string => {
    if (renewed.includes(path)) {
      return `${hintFor(layout, 'up')} renews it`;
    }
    if (config === undefined && (path === ofJoinedNode || signers.includes(path))) {
      return `${hintFor(layout, 'join')} with a new token gets another`;
    }
    if (signers.includes(path)) {
      return `${hintFor(layout, 'pki rotate-ca')} replaces it`;
    }
    return name === path
      ? `replace the file, and run ${hintFor(layout, 'up')}`
      : `${hintFor(layout, `pki renew ${name}`)} renews it`;
  };
  const listed = (await certificateNames(layout.pki)).map(fileOf);
  const paths = new Set([...listed, ofJoinedNode, ...specs.flatMap((spec) => ownCertificates(layout, spec))]);
  return [...paths].flatMap((path) => {
    const endMs = endOf(path);
    if (endMs === undefined || endMs >= nowMs) {
      return [];
    }
    const name = listed.includes(path) ? relative(layout.pki, path).slice(0, -'.crt'.length) : path;
    const users = specs.filter((spec) => ownCertificates(layout, spec).includes(path)).map((spec) => spec.name);
    const inUse = users.length > 0 || [...renewed, ...signers, ofJoinedNode].includes(path);
    return { name, expiredAt: new Date(endMs).toISOString(), inUse, daemons: users, repair: repairOf(path, name) };
  });
}

/** @returns undefined for a file that is missing or damaged, which the daemons that need it report */
function endOf(path: string): number | undefined {
  try {
    return endsAtMs(readFileSync(path, 'utf8'));
  } catch {
    return undefined;
  }
}

export function describeExpiry({ name, expiredAt }: ExpiredCertificate): string {
  return `certificate ${name} expired at ${expiredAt}`;
}
