// Upstream: pkg/apis/core/validation/validation.go, validateProjectionSources.
import type {
  ClusterTrustBundleProjection,
  PodCertificateProjection,
  ProjectedVolumeSource,
  ServiceAccountTokenProjection,
  VolumeProjection,
} from '@wherry/api';
import { type ErrorList, forbidden, invalid, required } from '../../validation/errors.ts';
import {
  validateLabelSelector,
  validateRequired,
  validateSupported,
  validateUserAnnotations,
} from '../../validation/fields.ts';
import { validateNonReservedPath } from '../../validation/paths.ts';
import {
  CERTIFICATE_SECONDS_MIN,
  certificateSecondsMax,
  trustBundleName,
  validateSignerName,
} from '../../validation/signer-names.ts';
import { validateDownwardFile, validateKeysToPaths, validateMode } from './files.ts';

const TOKEN_SECONDS_MIN = 600;
const TOKEN_SECONDS_MAX = 2 ** 32;
const keyTypes = ['RSA3072', 'RSA4096', 'ECDSAP256', 'ECDSAP384', 'ECDSAP521', 'ED25519'];
const CONFLICTING_PATHS = 'conflicting duplicate paths';

/** All sources share one directory, so no path may appear twice. */
export function validateProjected(errors: ErrorList, source: ProjectedVolumeSource, path: string): void {
  validateMode(errors, source.defaultMode, `${path}.defaultMode`);
  const taken = new Set<string>();
  for (const [index, projection] of (source.sources ?? []).entries()) {
    validateProjection(errors, projection, taken, `${path}.sources[${index}]`, path);
  }
}

function validateProjection(
  errors: ErrorList,
  projection: VolumeProjection,
  taken: Set<string>,
  path: string,
  volumePath: string,
): void {
  const { clusterTrustBundle, configMap, downwardAPI, podCertificate, secret, serviceAccountToken } = projection;
  const claimPath = (file: string, owner: string): void => {
    if (taken.has(file)) {
      errors.push(invalid(volumePath, owner, CONFLICTING_PATHS));
    }
    taken.add(file);
  };
  for (const [field, keys] of [
    ['secret', secret],
    ['configMap', configMap],
  ] as const) {
    if (keys === undefined) {
      continue;
    }
    validateRequired(errors, keys.name, `${path}.${field}.name`);
    validateKeysToPaths(errors, keys.items, `${path}.${field}.items`);
    for (const item of keys.items ?? []) {
      if (item.path !== '') {
        claimPath(item.path, keys.name ?? '');
      }
    }
  }
  for (const file of downwardAPI?.items ?? []) {
    validateDownwardFile(errors, file, `${path}.downwardAPI`);
    if (file.path !== '') {
      claimPath(file.path, file.path);
    }
  }
  if (serviceAccountToken !== undefined) {
    validateToken(errors, serviceAccountToken, `${path}.serviceAccountToken`, volumePath);
  }
  if (clusterTrustBundle !== undefined) {
    validateTrustBundle(errors, clusterTrustBundle, `${path}.clusterTrustBundle`);
    claimPath(clusterTrustBundle.path, clusterTrustBundle.path);
  }
  if (podCertificate !== undefined) {
    validatePodCertificate(errors, podCertificate, claimPath, `${path}.podCertificate`);
  }
  if (Object.values(projection).filter((source) => source !== undefined).length > 1) {
    errors.push(forbidden(path, 'may not specify more than 1 volume type per source'));
  }
}

/** Upstream reports errors in a token's `path` at the volume, not at the source. */
function validateToken(
  errors: ErrorList,
  token: ServiceAccountTokenProjection,
  path: string,
  volumePath: string,
): void {
  const seconds = token.expirationSeconds ?? 0;
  const at = `${path}.expirationSeconds`;
  if (seconds < TOKEN_SECONDS_MIN) {
    errors.push(invalid(at, seconds, 'may not specify a duration less than 10 minutes'));
  }
  if (seconds > TOKEN_SECONDS_MAX) {
    errors.push(invalid(at, seconds, 'may not specify a duration larger than 2^32 seconds'));
  }
  if (validateRequired(errors, token.path, `${volumePath}.path`)) {
    validateNonReservedPath(errors, token.path, `${volumePath}.path`);
  }
}

function validateTrustBundle(errors: ErrorList, bundle: ClusterTrustBundleProjection, path: string): void {
  const { labelSelector, name, signerName } = bundle;
  if (name !== undefined && signerName !== undefined) {
    errors.push(invalid(path, bundle, 'only one of name and signerName may be used'));
  } else if (name !== undefined) {
    validateRequired(errors, name, `${path}.name`, 'must be a valid object name');
    for (const message of trustBundleName(name)) {
      errors.push(invalid(`${path}.name`, name, `not a valid clustertrustbundlename: ${message}`));
    }
    if (labelSelector !== undefined) {
      const detail = 'labelSelector must be unset if name is specified';
      errors.push(invalid(`${path}.labelSelector`, labelSelector, detail));
    }
  } else if (signerName !== undefined) {
    validateRequired(errors, signerName, `${path}.signerName`, 'must be a valid signer name');
    validateSignerName(errors, signerName, `${path}.signerName`);
    validateLabelSelector(errors, labelSelector, `${path}.labelSelector`);
  } else {
    errors.push(required(path, 'either name or signerName must be specified'));
  }
  validateRequired(errors, bundle.path, `${path}.path`);
  validateNonReservedPath(errors, bundle.path, `${path}.path`);
}

function validatePodCertificate(
  errors: ErrorList,
  certificate: PodCertificateProjection,
  claimPath: (file: string, owner: string) => void,
  path: string,
): void {
  validateSignerName(errors, certificate.signerName ?? '', `${path}.signerName`);
  validateUserAnnotations(errors, certificate.userAnnotations, `${path}.userAnnotations`);
  validateSupported(errors, certificate.keyType ?? '', keyTypes, `${path}.keyType`);
  const seconds = certificate.maxExpirationSeconds;
  if (seconds !== undefined && seconds < CERTIFICATE_SECONDS_MIN) {
    const detail = `if provided, maxExpirationSeconds must be >= ${CERTIFICATE_SECONDS_MIN}`;
    errors.push(invalid(`${path}.maxExpirationSeconds`, seconds, detail));
  }
  const secondsMax = certificateSecondsMax(certificate.signerName ?? '');
  if (seconds !== undefined && seconds > secondsMax) {
    const detail = `if provided, maxExpirationSeconds must be <= ${secondsMax}`;
    errors.push(invalid(`${path}.maxExpirationSeconds`, seconds, detail));
  }
  let count = 0;
  for (const field of ['credentialBundlePath', 'keyPath', 'certificateChainPath'] as const) {
    const file = certificate[field];
    if (!file) {
      continue;
    }
    count++;
    validateNonReservedPath(errors, file, `${path}.${field}`);
    claimPath(file, file);
  }
  if (count === 0) {
    const detail = 'specify at least one of credentialBundlePath, keyPath, and certificateChainPath';
    errors.push(required(path, detail));
  }
}
