import type { Lease, LeaseCandidate } from '@wherry/api';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { checkQualifiedName, checkRequired, notNegative } from '../validation/common.ts';
import { type Findings, forbidden, invalid, notSupported, required } from '../validation/errors.ts';
import { asPrefix, configMapKey, dns1123Subdomain } from '../validation/names.ts';
import { compareSemantic, isSemanticVersion } from '../validation/semantic-version.ts';

const oldestVersion = 'OldestEmulationVersion';
const noVersion = '0.0.0';

export const leaseStrategy = strategyOf<Lease>({
  validateName: asPrefix(dns1123Subdomain),
  allowUnqualifiedFinalizers: true,
  allowCreateOnUpdate: true,
  allowUnconditionalUpdate: false,
  check: (findings, { spec }) => {
    const seconds = spec?.leaseDurationSeconds;
    if (seconds !== undefined && seconds <= 0) {
      findings.push(invalid('spec.leaseDurationSeconds', seconds, 'must be greater than 0'));
    }
    const transitions = spec?.leaseTransitions;
    if (transitions !== undefined && transitions < 0) {
      findings.push(invalid('spec.leaseTransitions', transitions, notNegative));
    }
    if (spec?.strategy !== undefined) checkLeaseStrategy(findings, spec.strategy);
    if (spec?.preferredHolder && !spec.strategy) {
      findings.push(forbidden('spec.preferredHolder', 'may only be specified if `strategy` is defined'));
    }
  },
  columns: [nameColumn, text('Holder', (lease) => lease.spec?.holderIdentity ?? ''), ageColumn],
});

export const leaseCandidateStrategy = strategyOf<LeaseCandidate>({
  validateName: configMapKey,
  allowUnqualifiedFinalizers: true,
  allowCreateOnUpdate: true,
  allowUnconditionalUpdate: false,
  check: (findings, { spec }) => {
    checkRequired(findings, spec?.leaseName, 'spec.leaseName');
    const emulated = checkVersion(findings, spec?.emulationVersion || noVersion, 'spec.emulationVersion');
    if (checkRequired(findings, spec?.binaryVersion, 'spec.binaryVersion')) {
      const binary = checkVersion(findings, spec?.binaryVersion ?? '', 'spec.binaryVersion');
      if (compareSemantic(binary, emulated) < 0) {
        const detail = 'must be greater than or equal to `emulationVersion`';
        findings.push(invalid('spec.binaryVersion', spec?.binaryVersion, detail));
      }
    }
    if (!checkRequired(findings, spec?.strategy, 'spec.strategy')) return;
    if (spec?.strategy === oldestVersion && compareSemantic(emulated, noVersion) === 0) {
      const detail = "must be specified when `strategy` is 'OldestEmulationVersion'";
      findings.push(required('spec.emulationVersion', detail));
    }
    checkLeaseStrategy(findings, spec?.strategy ?? '');
  },
  checkUpdate: (findings, next, old) => {
    if (next.spec?.leaseName !== old.spec?.leaseName) {
      findings.push(invalid('spec.leaseName', next.spec?.leaseName, 'field is immutable'));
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

/** Of the names without a domain Kubernetes knows one. The path says it twice, as upstream's. */
function checkLeaseStrategy(findings: Findings, strategy: string): void {
  if (strategy.includes('/')) checkQualifiedName(findings, strategy, 'spec.strategy.strategy');
  else if (strategy !== oldestVersion) {
    findings.push(notSupported('spec.strategy.strategy', strategy, [oldestVersion]));
  }
}

/** @returns the version, or the oldest of all instead of one that is none */
function checkVersion(findings: Findings, version: string, path: string): string {
  if (isSemanticVersion(version)) return version;
  findings.push(invalid(path, version, 'must be a valid semantic version'));
  return noVersion;
}
