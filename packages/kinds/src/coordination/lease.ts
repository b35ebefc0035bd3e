// Upstream: pkg/apis/coordination/validation/validation.go.

import type { Lease, LeaseCandidate } from '@wherry/api';
import { compareSemver, parseSemver, type Semver } from '@wherry/formats';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { type ErrorList, forbidden, invalid, notSupported, required } from '../validation/errors.ts';
import { validateNonNegative, validateQualifiedName, validateRequired } from '../validation/fields.ts';
import { configMapKey } from '../validation/names.ts';

const OLDEST_VERSION = 'OldestEmulationVersion';
const noVersion: Semver = { numbers: ['0', '0', '0'], preRelease: [] };

export const leaseStrategy = defineStrategy<Lease>({
  allowUnqualifiedFinalizers: true,
  allowCreateOnUpdate: true,
  allowUnconditionalUpdate: false,
  validateObject: (errors, { spec }) => {
    const seconds = spec?.leaseDurationSeconds;
    if (seconds !== undefined && seconds <= 0) {
      errors.push(invalid('spec.leaseDurationSeconds', seconds, 'must be greater than 0'));
    }
    validateNonNegative(errors, spec?.leaseTransitions, 'spec.leaseTransitions');
    if (spec?.strategy !== undefined) {
      validateLeaseStrategy(errors, spec.strategy);
    }
    if (spec?.preferredHolder && !spec.strategy) {
      errors.push(forbidden('spec.preferredHolder', 'may only be specified if `strategy` is defined'));
    }
  },
  columns: [nameColumn, text('Holder', (lease) => lease.spec?.holderIdentity ?? ''), ageColumn],
});

export const leaseCandidateStrategy = defineStrategy<LeaseCandidate>({
  validateName: configMapKey,
  allowUnqualifiedFinalizers: true,
  allowCreateOnUpdate: true,
  allowUnconditionalUpdate: false,
  validateObject: (errors, { spec }) => {
    validateRequired(errors, spec?.leaseName, 'spec.leaseName');
    const emulated = validateVersion(errors, spec?.emulationVersion || '0.0.0', 'spec.emulationVersion');
    if (validateRequired(errors, spec?.binaryVersion, 'spec.binaryVersion')) {
      const binary = validateVersion(errors, spec?.binaryVersion ?? '', 'spec.binaryVersion');
      if (compareSemver(binary, emulated) < 0) {
        const detail = 'must be greater than or equal to `emulationVersion`';
        errors.push(invalid('spec.binaryVersion', spec?.binaryVersion, detail));
      }
    }
    if (!validateRequired(errors, spec?.strategy, 'spec.strategy')) {
      return;
    }
    if (spec?.strategy === OLDEST_VERSION && compareSemver(emulated, noVersion) === 0) {
      const detail = "must be specified when `strategy` is 'OldestEmulationVersion'";
      errors.push(required('spec.emulationVersion', detail));
    }
    validateLeaseStrategy(errors, spec?.strategy ?? '');
  },
  validateChange: (errors, next, old) => {
    if (next.spec?.leaseName !== old.spec?.leaseName) {
      errors.push(invalid('spec.leaseName', next.spec?.leaseName, 'field is immutable'));
    }
  },
  columns: [
    nameColumn,
    text('LeaseName', (candidate) => candidate.spec?.leaseName ?? ''),
    text('BinaryVersion', (candidate) => candidate.spec?.binaryVersion ?? ''),
    text('EmulationVersion', (candidate) => candidate.spec?.emulationVersion ?? ''),
    ageColumn,
  ],
});

/** OldestEmulationVersion is the only strategy without a domain. Upstream's path repeats `strategy`. */
function validateLeaseStrategy(errors: ErrorList, strategy: string): void {
  if (strategy.includes('/')) {
    validateQualifiedName(errors, strategy, 'spec.strategy.strategy');
  } else if (strategy !== OLDEST_VERSION) {
    errors.push(notSupported('spec.strategy.strategy', strategy, [OLDEST_VERSION]));
  }
}

/** Returns the version, or 0.0.0 if it is invalid. */
function validateVersion(errors: ErrorList, version: string, path: string): Semver {
  const parsed = parseSemver(version);
  if (typeof parsed !== 'string') {
    return parsed;
  }
  errors.push(invalid(path, version, 'must be a valid semantic version'));
  return noVersion;
}
