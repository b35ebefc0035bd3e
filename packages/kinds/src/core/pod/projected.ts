import type {
  ClusterTrustBundleProjection,
  PodCertificateProjection,
  ProjectedVolumeSource,
  ServiceAccountTokenProjection,
  VolumeProjection,
} from '@wherry/api';
import { checkLabelSelector, checkRequired, checkSupported } from '../../validation/common.ts';
import { type Findings, forbidden, invalid, required } from '../../validation/errors.ts';
import { checkNonReservedPath } from '../../validation/paths.ts';
import { checkSignerName, trustBundleName } from '../../validation/signer-names.ts';
import { checkDownwardFile, checkKeysToPaths, checkMode } from './files.ts';

const tokenSecondsMin = 600;
const tokenSecondsMax = 2 ** 32;
const certificateSecondsMin = 3600;
const keyTypes = ['RSA3072', 'RSA4096', 'ECDSAP256', 'ECDSAP384', 'ECDSAP521', 'ED25519'];
const conflictingPaths = 'conflicting duplicate paths';

/** Files of all sources share one directory: no path may appear twice. */
export function checkProjected(findings: Findings, source: ProjectedVolumeSource, path: string): void {
  checkMode(findings, source.defaultMode, `${path}.defaultMode`);
  const taken = new Set<string>();
  for (const [index, projection] of (source.sources ?? []).entries()) {
    checkProjection(findings, projection, taken, `${path}.sources[${index}]`, path);
  }
}

function checkProjection(
  findings: Findings,
  projection: VolumeProjection,
  taken: Set<string>,
  path: string,
  volumePath: string,
): void {
  const { clusterTrustBundle, configMap, downwardAPI, podCertificate, secret, serviceAccountToken } = projection;
  const take = (file: string, owner: string): void => {
    if (taken.has(file)) findings.push(invalid(volumePath, owner, conflictingPaths));
    taken.add(file);
  };
  for (const [field, keys] of [
    ['secret', secret],
    ['configMap', configMap],
  ] as const) {
    if (keys === undefined) continue;
    checkRequired(findings, keys.name, `${path}.${field}.name`);
    checkKeysToPaths(findings, keys.items, `${path}.${field}.items`);
    for (const item of keys.items ?? []) if (item.path !== '') take(item.path, keys.name ?? '');
  }
  for (const file of downwardAPI?.items ?? []) {
    checkDownwardFile(findings, file, `${path}.downwardAPI`);
    if (file.path !== '') take(file.path, file.path);
  }
  if (serviceAccountToken !== undefined) {
    checkToken(findings, serviceAccountToken, `${path}.serviceAccountToken`, volumePath);
  }
  if (clusterTrustBundle !== undefined) {
    checkTrustBundle(findings, clusterTrustBundle, `${path}.clusterTrustBundle`);
    take(clusterTrustBundle.path, clusterTrustBundle.path);
  }
  if (podCertificate !== undefined) checkPodCertificate(findings, podCertificate, take, `${path}.podCertificate`);
  if (Object.values(projection).filter((source) => source !== undefined).length > 1) {
    findings.push(forbidden(path, 'may not specify more than 1 volume type per source'));
  }
}

/** Upstream names the volume, not the source, in findings about a token's path. */
function checkToken(findings: Findings, token: ServiceAccountTokenProjection, path: string, volumePath: string): void {
  const seconds = token.expirationSeconds ?? 0;
  const at = `${path}.expirationSeconds`;
  if (seconds < tokenSecondsMin) {
    findings.push(invalid(at, seconds, 'may not specify a duration less than 10 minutes'));
  }
  if (seconds > tokenSecondsMax) {
    findings.push(invalid(at, seconds, 'may not specify a duration larger than 2^32 seconds'));
  }
  if (checkRequired(findings, token.path, `${volumePath}.path`)) {
    checkNonReservedPath(findings, token.path, `${volumePath}.path`);
  }
}

function checkTrustBundle(findings: Findings, bundle: ClusterTrustBundleProjection, path: string): void {
  const { labelSelector, name, signerName } = bundle;
  if (name !== undefined && signerName !== undefined) {
    findings.push(invalid(path, bundle, 'only one of name and signerName may be used'));
  } else if (name !== undefined) {
    checkRequired(findings, name, `${path}.name`, 'must be a valid object name');
    for (const message of trustBundleName(name)) {
      findings.push(invalid(`${path}.name`, name, `not a valid clustertrustbundlename: ${message}`));
    }
    if (labelSelector !== undefined) {
      const detail = 'labelSelector must be unset if name is specified';
      findings.push(invalid(`${path}.labelSelector`, labelSelector, detail));
    }
  } else if (signerName !== undefined) {
    checkRequired(findings, signerName, `${path}.signerName`, 'must be a valid signer name');
    checkSignerName(findings, signerName, `${path}.signerName`);
    checkLabelSelector(findings, labelSelector, `${path}.labelSelector`);
  } else {
    findings.push(required(path, 'either name or signerName must be specified'));
  }
  checkRequired(findings, bundle.path, `${path}.path`);
  checkNonReservedPath(findings, bundle.path, `${path}.path`);
}

function checkPodCertificate(
  findings: Findings,
  certificate: PodCertificateProjection,
  take: (file: string, owner: string) => void,
  path: string,
): void {
  checkSignerName(findings, certificate.signerName ?? '', `${path}.signerName`);
  checkSupported(findings, certificate.keyType ?? '', keyTypes, `${path}.keyType`);
  const seconds = certificate.maxExpirationSeconds;
  if (seconds !== undefined && seconds < certificateSecondsMin) {
    const detail = `if provided, maxExpirationSeconds must be >= ${certificateSecondsMin}`;
    findings.push(invalid(`${path}.maxExpirationSeconds`, seconds, detail));
  }
  let count = 0;
  for (const field of ['credentialBundlePath', 'keyPath', 'certificateChainPath'] as const) {
    const file = certificate[field];
    if (!file) continue;
    count++;
    checkNonReservedPath(findings, file, `${path}.${field}`);
    take(file, file);
  }
  if (count === 0) {
    const detail = 'specify at least one of credentialBundlePath, keyPath, and certificateChainPath';
    findings.push(required(path, detail));
  }
}
