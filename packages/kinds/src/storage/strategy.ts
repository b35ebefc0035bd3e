import type {
  StorageClass,
  TopologySelectorTerm,
  VolumeAttachment,
  VolumeAttachmentSource,
  VolumeAttributesClass,
} from '@wherry/api';
import { nodeLabelWarning } from '../core/scheduling/node-labels.ts';
import { checkCsiDriverName } from '../core/volume/sources.ts';
import { ageColumn, flag, nameColumn, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import {
  checkDnsSubdomain,
  checkImmutable,
  checkLabelName,
  checkRequired,
  checkSupported,
} from '../validation/common.ts';
import { semanticEqual } from '../validation/equality.ts';
import { duplicate, type Findings, forbidden, invalid, required, tooLong } from '../validation/errors.ts';
import { asPrefix, dns1123Subdomain, qualifiedName } from '../validation/names.ts';

const parametersMax = 512;
const parametersSizeBytesMax = 256 * 1024;
const errorLengthMax = 1024;
const defaultClassAnnotations = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

export const storageClassStrategy = strategyOf<StorageClass>({
  validateName: asPrefix(dns1123Subdomain),
  check: (findings, storageClass) => {
    checkProvisioner(findings, storageClass.provisioner, 'provisioner');
    checkParameters(findings, storageClass.parameters, 'parameters');
    if (storageClass.reclaimPolicy) {
      checkSupported(findings, storageClass.reclaimPolicy, ['Delete', 'Retain'], 'reclaimPolicy');
    }
    checkSupported(
      findings,
      storageClass.volumeBindingMode,
      ['Immediate', 'WaitForFirstConsumer'],
      'volumeBindingMode',
    );
    checkTopologies(findings, storageClass.allowedTopologies);
  },
  checkUpdate: (findings, next, old) => {
    for (const field of ['parameters', 'provisioner', 'reclaimPolicy'] as const) {
      if (!semanticEqual(next[field], old[field], field)) {
        findings.push(forbidden(field, `updates to ${field} are forbidden.`));
      }
    }
    checkImmutable(findings, next.volumeBindingMode, old.volumeBindingMode, 'volumeBindingMode');
  },
  warnings: ({ allowedTopologies = [] }) =>
    allowedTopologies.flatMap(({ matchLabelExpressions = [] }, index) =>
      matchLabelExpressions.flatMap(({ key }, position) => {
        const advice = nodeLabelWarning(key);
        const at = `allowedTopologies[${index}].matchLabelExpressions[${position}].key`;
        return advice === undefined ? [] : [`${at}: ${advice}`];
      }),
    ),
  columns: [
    nameColumnWithDefault(defaultClassAnnotations),
    text('Provisioner', (storageClass) => storageClass.provisioner),
    text('ReclaimPolicy', (storageClass) => storageClass.reclaimPolicy ?? 'Delete'),
    text('VolumeBindingMode', (storageClass) => storageClass.volumeBindingMode ?? 'Immediate'),
    text('AllowVolumeExpansion', (storageClass) => storageClass.allowVolumeExpansion ?? false),
    ageColumn,
  ],
});

export const volumeAttributesClassStrategy = strategyOf<VolumeAttributesClass>({
  validateName: asPrefix(dns1123Subdomain),
  check: (findings, attributes) => {
    checkProvisioner(findings, attributes.driverName, 'driverName');
    checkParameters(findings, attributes.parameters, 'parameters');
    if (Object.keys(attributes.parameters ?? {}).length === 0) {
      findings.push(required('parameters', 'must contain at least one key/value pair'));
    }
  },
  checkUpdate: (findings, next, old) => {
    if (next.driverName !== old.driverName) {
      findings.push(forbidden('driverName', 'updates to driverName are forbidden.'));
    }
    if (!semanticEqual(next.parameters, old.parameters, 'parameters')) {
      findings.push(forbidden('parameters', 'updates to parameters are forbidden.'));
    }
  },
  columns: [nameColumn, text('DriverName', (attributes) => attributes.driverName), ageColumn],
});

export const volumeAttachmentStrategy = strategyOf<VolumeAttachment>({
  validateName: asPrefix(dns1123Subdomain),
  statusKeepsMetadata: true,
  allowUnconditionalUpdate: false,
  check: (findings, { spec }) => {
    checkRequired(findings, spec.attacher, 'spec.attacher');
    checkAttachmentSource(findings, spec.source);
    checkDnsSubdomain(findings, spec.nodeName, 'spec.nodeName');
  },
  checkCreate: (findings, { spec }) => {
    const volume = spec.source.persistentVolumeName;
    checkCsiDriverName(findings, spec.attacher, 'spec.attacher');
    if (volume !== undefined) checkDnsSubdomain(findings, volume, 'spec.source.persistentVolumeName');
  },
  checkStatus: (findings, { status }) => {
    for (const field of ['attachError', 'detachError'] as const) {
      // Upstream names the limit of the metadata here.
      if ((status?.[field]?.message ?? '').length > errorLengthMax) {
        findings.push(tooLong(`status.${field}.message`, '', parametersSizeBytesMax));
      }
    }
  },
  checkUpdate: (findings, next, old) => {
    if (!semanticEqual(next.spec, old.spec)) findings.push(invalid('spec', next.spec, 'field is immutable'));
  },
  columns: [
    nameColumn,
    { ...text<VolumeAttachment>('Attacher', ({ spec }) => spec.attacher), format: 'name' },
    text('PV', ({ spec }) => spec.source.persistentVolumeName ?? ''),
    text('Node', ({ spec }) => spec.nodeName),
    flag('Attached', ({ status }) => status?.attached),
    ageColumn,
  ],
});

function nameColumnWithDefault(annotations: readonly string[]): typeof nameColumn {
  return {
    ...nameColumn,
    cell: ({ metadata }) => {
      const isDefault = annotations.some((annotation) => metadata?.annotations?.[annotation] === 'true');
      return isDefault ? `${metadata?.name ?? ''} (default)` : (metadata?.name ?? '');
    },
  };
}

function checkProvisioner(findings: Findings, name: string, path: string): void {
  if (!checkRequired(findings, name, path)) return;
  const lower = name.toLowerCase();
  for (const message of qualifiedName(lower)) findings.push(invalid(path, lower, message));
}

function checkAttachmentSource(findings: Findings, source: VolumeAttachmentSource): void {
  const { inlineVolumeSpec, persistentVolumeName } = source;
  const detail = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
  if (inlineVolumeSpec === undefined && persistentVolumeName === undefined) {
    findings.push(required('spec.source', detail));
  } else if (inlineVolumeSpec !== undefined && persistentVolumeName !== undefined) {
    findings.push(forbidden('spec.source', detail));
  } else if (persistentVolumeName === '') {
    findings.push(required('spec.source.persistentVolumeName', 'must specify non empty persistentVolumeName'));
  }
}

function checkParameters(findings: Findings, parameters: StorageClass['parameters'], path: string): void {
  const keys = Object.keys(parameters ?? {});
  if (keys.length > parametersMax) {
    findings.push(tooLong(path, '', parametersMax));
    return;
  }
  let sizeBytes = 0;
  for (const key of keys) {
    if (key === '') findings.push(invalid(path, key, 'field can not be empty.'));
    sizeBytes += key.length + (parameters?.[key] ?? '').length;
  }
  if (sizeBytes > parametersSizeBytesMax) findings.push(tooLong(path, '', parametersSizeBytesMax));
}

function checkTopologies(findings: Findings, topologies: StorageClass['allowedTopologies'] = []): void {
  for (const [index, term] of topologies.entries()) {
    const path = `allowedTopologies[${index}].matchLabelExpressions`;
    const keys = new Set<string>();
    for (const [position, { key, values }] of (term.matchLabelExpressions ?? []).entries()) {
      const at = `${path}[${position}]`;
      if (values.length === 0) findings.push(required(`${at}.values`, ''));
      for (const [i, value] of values.entries()) {
        if (values.indexOf(value) < i) findings.push(duplicate(`${at}.values[${i}]`, value));
      }
      checkLabelName(findings, key, `${at}.key`);
      if (keys.has(key)) findings.push(duplicate(`${at}.key`, key));
      keys.add(key);
    }
    // An empty term says the same as none at all.
    const isRepeated = topologies.slice(0, index).some((earlier) => sameTopology(earlier, term));
    if (isRepeated || (term.matchLabelExpressions ?? []).length === 0) findings.push(duplicate(path, ''));
  }
}

/** Neither the order of keys nor that of their values makes a difference. */
function sameTopology(left: TopologySelectorTerm, right: TopologySelectorTerm): boolean {
  const sorted = ({ matchLabelExpressions = [] }: TopologySelectorTerm): string =>
    JSON.stringify(matchLabelExpressions.map(({ key, values }) => [key, values.toSorted()].flat()).sort());
  return sorted(left) === sorted(right);
}
