import {
  type ISCSIPersistentVolumeSource,
  type PersistentVolume,
  type PersistentVolumeSpec,
  quantityValue,
  type SecretReference,
  type VolumeNodeAffinity,
} from '@wherry/api';
import { ageColumn, nameColumn, text, unset, wide } from '../../strategy/columns.ts';
import { strategyOf } from '../../strategy/define.ts';
import {
  checkDnsLabel,
  checkDnsSubdomain,
  checkImmutable,
  checkRequired,
  checkSupported,
  fieldIsImmutable,
  notPositive,
} from '../../validation/common.ts';
import { describeDifference, semanticEqual } from '../../validation/equality.ts';
import { type Findings, forbidden, invalid, notSupported, required } from '../../validation/errors.ts';
import { asPrefix, dns1123Subdomain } from '../../validation/names.ts';
import { checkNoBacksteps } from '../../validation/paths.ts';
import { isNegativeQuantity, isPositiveQuantity } from '../../validation/quantities.ts';
import { checkNodeSelector } from '../scheduling/affinity.ts';
import { nodeLabelWarning, stableNodeLabels } from '../scheduling/node-labels.ts';
import { checkAccessModes, volumeModes } from './claim-spec.ts';
import {
  checkCsiDriverName,
  checkFibreChannel,
  checkFlocker,
  checkHostPath,
  checkIscsi,
  checkNfs,
  checkOtherSource,
  type OtherSource,
  type Source,
} from './sources.ts';
import { accessModesText, classAnnotation, classAnnotationWarning } from './texts.ts';
import { deadSourceWarnings } from './warnings.ts';

const mountOptionsAnnotation = 'volume.beta.kubernetes.io/mount-options';
const reclaimPolicies = ['Delete', 'Recycle', 'Retain'];

type SourceField = keyof PersistentVolumeSpec & keyof typeof sourceChecks;
type Check<F extends keyof PersistentVolumeSpec> = (
  findings: Findings,
  source: NonNullable<PersistentVolumeSpec[F]>,
  path: string,
) => void;

const other =
  (kind: OtherSource): ((findings: Findings, source: object, path: string) => void) =>
  (findings, source, path) =>
    checkOtherSource(findings, kind, { ...source }, path);

const csiSecrets = [
  'controllerPublishSecretRef',
  'controllerExpandSecretRef',
  'nodePublishSecretRef',
  'nodeExpandSecretRef',
] as const;

const sourceChecks = {
  hostPath: checkHostPath,
  gcePersistentDisk: other('gcePersistentDisk'),
  awsElasticBlockStore: other('awsElasticBlockStore'),
  glusterfs: other('glusterfs'),
  flocker: (findings: Findings, source: object, path: string) => checkFlocker(findings, { ...source }, path),
  nfs: checkNfs,
  rbd: other('rbd'),
  quobyte: other('quobyte'),
  cephfs: other('cephfs'),
  iscsi: (findings: Findings, source: ISCSIPersistentVolumeSource, path: string) =>
    checkIscsi(findings, source, path, 'must be valid format'),
  cinder: other('cinder'),
  fc: (findings: Findings, source: object, path: string) => checkFibreChannel(findings, { ...source }, path),
  flexVolume: other('flexVolume'),
  azureFile: other('azureFile'),
  vsphereVolume: other('vsphereVolume'),
  photonPersistentDisk: other('photonPersistentDisk'),
  portworxVolume: other('portworxVolume'),
  azureDisk: other('azureDisk'),
  scaleIO: other('scaleIO'),
  local: ((findings, source, path) => {
    if (checkRequired(findings, source.path, `${path}.path`)) checkNoBacksteps(findings, source.path, `${path}.path`);
  }) satisfies Check<'local'>,
  storageos: other('storageos'),
  csi: ((findings, source, path) => {
    checkCsiDriverName(findings, source.driver, `${path}.driver`);
    checkRequired(findings, source.volumeHandle, `${path}.volumeHandle`);
    for (const field of csiSecrets) {
      if (source[field] !== undefined) checkSecretReference(findings, source[field], `${path}.${field}`);
    }
  }) satisfies Check<'csi'>,
};
const sourceFields = Object.keys(sourceChecks) as SourceField[];
/** Upstream's words where they are not the field's name: for a source too many, and for a source's own fields. */
const extraNames: Readonly<Partial<Record<SourceField, string>>> = { cephfs: 'cephFS' };
const ownPaths: Readonly<Partial<Record<SourceField, string>>> = { gcePersistentDisk: 'persistentDisk' };

export const persistentVolumeStrategy = strategyOf<PersistentVolume>({
  validateName: asPrefix(dns1123Subdomain),
  prepareForCreate: (volume, context) => ({
    ...volume,
    status: { phase: 'Pending', lastPhaseTransitionTime: context.now },
  }),
  check: (findings, volume) => checkVolume(findings, volume.spec ?? {}),
  checkUpdate: (findings, next, old) => checkVolumeUpdate(findings, next.spec ?? {}, old.spec ?? {}),
  prepareForStatus: (next, old, context) => {
    const isNewPhase = next.status?.phase !== old.status?.phase;
    const given = next.status?.lastPhaseTransitionTime;
    const before = old.status?.lastPhaseTransitionTime;
    const time = isNewPhase && (given === undefined || given === before) ? context.now : (given ?? before);
    return time === undefined ? next : { ...next, status: { ...next.status, lastPhaseTransitionTime: time } };
  },
  warnings: volumeWarnings,
  columns: [
    nameColumn,
    text('Capacity', (volume) => volume.spec?.capacity?.['storage'] ?? '0'),
    text('Access Modes', (volume) => accessModesText(volume.spec?.accessModes)),
    text('Reclaim Policy', (volume) => volume.spec?.persistentVolumeReclaimPolicy ?? ''),
    text('Status', (volume) =>
      volume.metadata?.deletionTimestamp === undefined ? (volume.status?.phase ?? '') : 'Terminating',
    ),
    text('Claim', ({ spec }) =>
      spec?.claimRef === undefined ? '' : `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}`,
    ),
    text('StorageClass', storageClass),
    text('VolumeAttributesClass', (volume) => volume.spec?.volumeAttributesClassName ?? unset),
    text('Reason', (volume) => volume.status?.reason ?? ''),
    ageColumn,
    wide(text('VolumeMode', (volume) => volume.spec?.volumeMode ?? unset)),
  ],
});

function volumeWarnings({ metadata, spec = {} }: PersistentVolume): readonly string[] {
  const warnings: string[] = [];
  if (metadata?.annotations?.[classAnnotation] !== undefined) warnings.push(classAnnotationWarning);
  if (metadata?.annotations?.[mountOptionsAnnotation] !== undefined) {
    const advice = 'deprecated since v1.31; use "mountOptions" attribute instead';
    warnings.push(`metadata.annotations[${mountOptionsAnnotation}]: ${advice}`);
  }
  if (spec.persistentVolumeReclaimPolicy === 'Recycle') {
    const advice =
      'The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.';
    warnings.push(`spec.persistentVolumeReclaimPolicy: ${advice}`);
  }
  for (const [index, { matchExpressions = [] }] of (spec.nodeAffinity?.required?.nodeSelectorTerms ?? []).entries()) {
    for (const [position, { key }] of matchExpressions.entries()) {
      const advice = nodeLabelWarning(key);
      const at = `spec.nodeAffinity.required.nodeSelectorTerms[${index}].matchExpressions[${position}].key`;
      if (advice !== undefined) warnings.push(`${at}: ${key} is ${advice}`);
    }
  }
  return [...warnings, ...deadSourceWarnings(spec, 'spec')];
}

function checkVolume(findings: Findings, spec: PersistentVolumeSpec): void {
  const modes = spec.accessModes ?? [];
  if (modes.length === 0) findings.push(required('spec.accessModes', ''));
  checkAccessModes(findings, modes, 'spec.accessModes');
  const capacity = spec.capacity ?? {};
  const names = Object.keys(capacity);
  if (names.length === 0) findings.push(required('spec.capacity', ''));
  if (names.length !== 1 || names[0] !== 'storage')
    findings.push(notSupported('spec.capacity', spec.capacity, ['storage']));
  for (const name of names) {
    const quantity = capacity[name] ?? '';
    const at = `spec.capacity[${name}]`;
    if (isNegativeQuantity(quantity)) {
      findings.push(invalid(at, Math.ceil(quantityValue(quantity)), 'must be a valid resource quantity'));
    }
    if (!isPositiveQuantity(quantity)) findings.push(invalid(at, quantity, notPositive));
  }
  if (spec.persistentVolumeReclaimPolicy) {
    checkSupported(findings, spec.persistentVolumeReclaimPolicy, reclaimPolicies, 'spec.persistentVolumeReclaimPolicy');
  }
  checkAffinity(findings, spec);
  checkSources(findings, spec);
  if (spec.storageClassName) checkDnsSubdomain(findings, spec.storageClassName, 'spec.storageClassName');
  checkSupported(findings, spec.volumeMode, volumeModes, 'spec.volumeMode');
  if (spec.volumeAttributesClassName !== undefined) {
    const at = 'spec.volumeAttributesClassName';
    if (checkRequired(findings, spec.volumeAttributesClassName, at, 'an empty string is disallowed')) {
      checkDnsSubdomain(findings, spec.volumeAttributesClassName, at);
    }
    if (spec.csi === undefined) {
      findings.push(required('spec.csi', 'has to be specified when using volumeAttributesClassName'));
    }
  }
}

function checkSecretReference(findings: Findings, reference: SecretReference, path: string): void {
  const { name, namespace } = reference;
  if (checkRequired(findings, name, `${path}.name`)) checkDnsSubdomain(findings, name ?? '', `${path}.name`);
  if (checkRequired(findings, namespace, `${path}.namespace`)) {
    checkDnsLabel(findings, namespace ?? '', `${path}.namespace`);
  }
}

function checkAffinity(findings: Findings, spec: PersistentVolumeSpec): void {
  if (spec.nodeAffinity === undefined) return;
  const needed = spec.nodeAffinity.required;
  if (needed === undefined) {
    findings.push(required('spec.nodeAffinity.required', 'must specify required node constraints'));
  } else {
    checkNodeSelector(findings, needed, 'spec.nodeAffinity.required');
  }
}

function checkSources(findings: Findings, spec: PersistentVolumeSpec): void {
  let count = 0;
  for (const field of sourceFields) {
    const source = spec[field];
    if (source === undefined) continue;
    count++;
    // The table's functions and the fields correspond; their union cannot say so.
    const check = sourceChecks[field] as (findings: Findings, source: object, path: string) => void;
    if (count === 1) {
      check(findings, source, `spec.${ownPaths[field] ?? field}`);
      checkSecretOf(findings, field, source as Source, `spec.${field}.secretRef`);
    } else if (field === 'flexVolume') {
      check(findings, source, `spec.${field}`);
    } else {
      findings.push(forbidden(`spec.${extraNames[field] ?? field}`, 'may not specify more than 1 volume type'));
    }
  }
  if (count === 0) findings.push(required('spec', 'must specify a volume type'));
  if (count === 1 && spec.local !== undefined && spec.nodeAffinity === undefined) {
    findings.push(required('spec.nodeAffinity', 'Local volume requires node affinity'));
  }
  if (spec.hostPath?.path === '/' && spec.persistentVolumeReclaimPolicy === 'Recycle') {
    const detail = "may not be 'recycle' for a hostPath mount of '/'";
    findings.push(forbidden('spec.persistentVolumeReclaimPolicy', detail));
  }
}

/** Upstream asks for the secrets of some sources only, and leaves out their namespace in one. */
function checkSecretOf(findings: Findings, field: SourceField, { secretRef }: Source, path: string): void {
  const { name, namespace } = (secretRef ?? {}) as SecretReference;
  if (field === 'iscsi' && secretRef !== undefined) checkRequired(findings, name, `${path}.name`);
  const isNamed = field === 'cinder' || field === 'storageos';
  if (isNamed && secretRef !== undefined) checkRequired(findings, namespace, `${path}.namespace`);
}

function checkVolumeUpdate(findings: Findings, next: PersistentVolumeSpec, old: PersistentVolumeSpec): void {
  // A secret for growing the volume may be added later, and never changed.
  const mayAdd = old.csi !== undefined && old.csi.controllerExpandSecretRef === undefined;
  const sourceOf = (spec: PersistentVolumeSpec): object =>
    Object.fromEntries(
      sourceFields.flatMap((field): (readonly [string, unknown])[] => {
        const source = spec[field];
        if (source === undefined) return [];
        if (field !== 'csi' || !mayAdd) return [[field, source]];
        const { controllerExpandSecretRef: _secret, ...rest } = spec.csi ?? {};
        return [[field, rest]];
      }),
    );
  if (!semanticEqual(sourceOf(next), sourceOf(old))) {
    const difference = describeDifference(sourceOf(old), sourceOf(next));
    const detail = `spec.persistentvolumesource is immutable after creation\n${difference}`;
    findings.push(forbidden('spec.persistentvolumesource', detail));
  }
  checkImmutable(findings, next.volumeMode, old.volumeMode, 'volumeMode');
  if (old.nodeAffinity !== undefined && !semanticEqual(next.nodeAffinity, withStableKeys(old.nodeAffinity, next))) {
    const detail = `${fieldIsImmutable}, except for updating from beta label to GA`;
    findings.push(invalid('nodeAffinity', next.nodeAffinity, detail));
  }
  if (old.volumeAttributesClassName !== undefined && next.volumeAttributesClassName === undefined) {
    findings.push(forbidden('spec.volumeAttributesClassName', 'update from non-nil value to nil is forbidden'));
  }
}

/** The old affinity, with the stable names of labels wherever the new one uses them in place of the beta ones. */
function withStableKeys(old: VolumeNodeAffinity, next: PersistentVolumeSpec): VolumeNodeAffinity {
  const terms = next.nodeAffinity?.required?.nodeSelectorTerms ?? [];
  return {
    required: {
      nodeSelectorTerms: (old.required?.nodeSelectorTerms ?? []).map((term, index) => ({
        ...term,
        ...(term.matchExpressions === undefined
          ? {}
          : {
              matchExpressions: term.matchExpressions.map((requirement, position) => {
                const key = terms[index]?.matchExpressions?.[position]?.key;
                const isRenamed = key === (stableNodeLabels.get(requirement.key) ?? '');
                return isRenamed ? { ...requirement, key } : requirement;
              }),
            }),
      })),
    },
  };
}

function storageClass(volume: PersistentVolume): string {
  const annotated = volume.metadata?.annotations?.[classAnnotation];
  return annotated ?? volume.spec?.storageClassName ?? '';
}
