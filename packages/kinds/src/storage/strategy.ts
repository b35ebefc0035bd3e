// Upstream: pkg/apis/storage/validation/validation.go, ValidateStorageClass, ValidateVolumeAttachment.

import {
  defaultClassName,
  resources,
  type StorageClass,
  type TopologySelectorTerm,
  type VolumeAttachment,
  type VolumeAttachmentSource,
  type VolumeAttributesClass,
} from '@wherry/api';
import { utf8Length } from '@wherry/formats';
import { nodeLabelWarning } from '../core/scheduling/node-labels.ts';
import { validateCsiDriverName, validateDeclaredDriverName } from '../core/volume/sources.ts';
import { ageColumn, flag, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { duplicate, type ErrorList, forbidden, immutable, invalid, required, tooLong } from '../validation/errors.ts';
import {
  validateDnsSubdomain,
  validateQualifiedName,
  validateRange,
  validateRequired,
  validateSupported,
} from '../validation/fields.ts';
import { qualifiedName } from '../validation/names.ts';

const classSchema = schemaOf(resources.storageclasses);
const attributesSchema = schemaOf(resources.volumeattributesclasses).field('parameters');
const attachmentSchema = schemaOf(resources.volumeattachments).field('spec');

const PARAMETERS_MAX = 512;
const PARAMETERS_SIZE_BYTES_MAX = 256 * 1024;
const ERROR_CODE_MAX = 2_147_483_647;
const ERROR_LENGTH_MAX = 1024;

export const storageClassStrategy = defineStrategy<StorageClass>({
  validateObject: (errors, storageClass) => {
    validateProvisioner(errors, storageClass.provisioner, 'provisioner');
    validateParameters(errors, storageClass.parameters, 'parameters');
    if (storageClass.reclaimPolicy) {
      validateSupported(errors, storageClass.reclaimPolicy, ['Delete', 'Retain'], 'reclaimPolicy');
    }
    validateSupported(
      errors,
      storageClass.volumeBindingMode,
      ['Immediate', 'WaitForFirstConsumer'],
      'volumeBindingMode',
    );
    validateTopologies(errors, storageClass.allowedTopologies);
  },
  validateChange: (errors, next, old) => {
    for (const field of ['provisioner', 'parameters', 'reclaimPolicy', 'volumeBindingMode'] as const) {
      if (!classSchema.field(field).equal(next[field], old[field])) {
        errors.push(immutable(field));
      }
    }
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
    {
      ...nameColumn,
      // As upstream, only a list marks the default, since that depends on the other classes.
      cell: ({ metadata: { name = '' } = {} }, _nowMs, listed = []) =>
        name === defaultClassName('StorageClass', listed) ? `${name} (default)` : name,
    },
    text('Provisioner', (storageClass) => storageClass.provisioner),
    text('ReclaimPolicy', (storageClass) => storageClass.reclaimPolicy ?? 'Delete'),
    text('VolumeBindingMode', (storageClass) => storageClass.volumeBindingMode ?? 'Immediate'),
    text('AllowVolumeExpansion', (storageClass) => storageClass.allowVolumeExpansion ?? false),
    ageColumn,
  ],
});

export const volumeAttributesClassStrategy = defineStrategy<VolumeAttributesClass>({
  validationOnUpdate: 'change first',
  validateObject: (errors, attributes) => {
    validateProvisioner(errors, attributes.driverName, 'driverName');
    validateParameters(errors, attributes.parameters, 'parameters');
    if (Object.keys(attributes.parameters ?? {}).length === 0) {
      errors.push(required('parameters', 'must contain at least one key/value pair'));
    }
  },
  validateChange: (errors, next, old) => {
    if (next.driverName !== old.driverName) {
      errors.push(forbidden('driverName', 'updates to driverName are forbidden.'));
    }
    if (!attributesSchema.equal(next.parameters, old.parameters)) {
      errors.push(forbidden('parameters', 'updates to parameters are forbidden.'));
    }
  },
  columns: [nameColumn, text('DriverName', (attributes) => attributes.driverName), ageColumn],
});

export const volumeAttachmentStrategy = defineStrategy<VolumeAttachment>({
  statusKeepsMetadata: true,
  allowUnconditionalUpdate: false,
  validationOnUpdate: 'change first',
  validateObject: (errors, { spec }) => {
    const volume = spec.source.persistentVolumeName;
    validateAttachmentSource(errors, spec.source);
    validateDnsSubdomain(errors, spec.nodeName, 'spec.nodeName');
    if (volume !== undefined) {
      validateDnsSubdomain(errors, volume, 'spec.source.persistentVolumeName');
    }
  },
  validateCreate: (errors, { spec }) => validateDeclaredDriverName(errors, spec.attacher, 'spec.attacher'),
  validateStatus: (errors, { status }) => {
    const texts = Object.entries(status?.attachmentMetadata ?? {}).flat();
    if (utf8Length(texts.join('')) > PARAMETERS_SIZE_BYTES_MAX) {
      errors.push(tooLong('status.attachmentMetadata', PARAMETERS_SIZE_BYTES_MAX));
    }
    for (const field of ['attachError', 'detachError'] as const) {
      // Upstream's message names the limit for attachment metadata, not the one that it applies.
      if (utf8Length(status?.[field]?.message ?? '') > ERROR_LENGTH_MAX) {
        errors.push(tooLong(`status.${field}.message`, PARAMETERS_SIZE_BYTES_MAX));
      }
      validateRange(errors, status?.[field]?.errorCode ?? 0, 0, ERROR_CODE_MAX, `status.${field}.errorCode`);
    }
  },
  validateChange: (errors, next, old) => {
    validateCsiDriverName(errors, next.spec.attacher, 'spec.attacher');
    if (!attachmentSchema.equal(next.spec, old.spec)) {
      errors.push(immutable('spec'));
    }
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

function validateProvisioner(errors: ErrorList, name: string, path: string): void {
  if (!validateRequired(errors, name, path)) {
    return;
  }
  const lower = name.toLowerCase();
  for (const message of qualifiedName(lower)) {
    errors.push(invalid(path, lower, message));
  }
}

function validateAttachmentSource(errors: ErrorList, source: VolumeAttachmentSource): void {
  const { inlineVolumeSpec, persistentVolumeName } = source;
  const detail = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
  if (inlineVolumeSpec === undefined && persistentVolumeName === undefined) {
    errors.push(required('spec.source', detail));
  } else if (inlineVolumeSpec !== undefined && persistentVolumeName !== undefined) {
    errors.push(forbidden('spec.source', detail));
  } else if (persistentVolumeName === '') {
    errors.push(required('spec.source.persistentVolumeName', 'must specify non empty persistentVolumeName'));
  }
}

function validateParameters(errors: ErrorList, parameters: StorageClass['parameters'], path: string): void {
  const keys = Object.keys(parameters ?? {});
  if (keys.length > PARAMETERS_MAX) {
    errors.push(tooLong(path, PARAMETERS_MAX));
    return;
  }
  let sizeBytes = 0;
  for (const key of keys) {
    if (key === '') {
      errors.push(invalid(path, key, 'field can not be empty.'));
    }
    sizeBytes += utf8Length(key) + utf8Length(parameters?.[key] ?? '');
  }
  if (sizeBytes > PARAMETERS_SIZE_BYTES_MAX) {
    errors.push(tooLong(path, PARAMETERS_SIZE_BYTES_MAX));
  }
}

function validateTopologies(errors: ErrorList, topologies: StorageClass['allowedTopologies'] = []): void {
  for (const [index, term] of topologies.entries()) {
    const path = `allowedTopologies[${index}].matchLabelExpressions`;
    const keys = new Set<string>();
    for (const [position, { key, values }] of (term.matchLabelExpressions ?? []).entries()) {
      const at = `${path}[${position}]`;
      if (values.length === 0) {
        errors.push(required(`${at}.values`));
      }
      for (const [i, value] of values.entries()) {
        if (values.indexOf(value) < i) {
          errors.push(duplicate(`${at}.values[${i}]`, value));
        }
      }
      validateQualifiedName(errors, key, `${at}.key`);
      if (keys.has(key)) {
        errors.push(duplicate(`${at}.key`, key));
      }
      keys.add(key);
    }
    // An empty term counts as a duplicate too, as upstream.
    const isRepeated = topologies.slice(0, index).some((earlier) => sameTopology(earlier, term));
    if (isRepeated || (term.matchLabelExpressions ?? []).length === 0) {
      errors.push(duplicate(path, ''));
    }
  }
}

/** Compares two terms, ignoring the order of keys and values. */
function sameTopology(left: TopologySelectorTerm, right: TopologySelectorTerm): boolean {
  const sorted = ({ matchLabelExpressions = [] }: TopologySelectorTerm): string =>
    JSON.stringify(matchLabelExpressions.map(({ key, values }) => [key, values.toSorted()].flat()).sort());
  return sorted(left) === sorted(right);
}
