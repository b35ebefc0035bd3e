import type {
  CSIDriver,
  CSINode,
  CSINodeSpec,
  CSIStorageCapacity,
  StorageClass,
  VolumeAttachment,
  VolumeAttributesClass,
} from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { createErrors, received, row, updateErrors } from '../testing/validation-cases.ts';
import { csiDriverStrategy, csiNodeStrategy, csiStorageCapacityStrategy } from './csi.ts';
import { storageClassStrategy, volumeAttachmentStrategy, volumeAttributesClassStrategy } from './strategy.ts';

const apiVersion = 'storage.k8s.io/v1';
const metadata = { name: 'x' };

describe('a StorageClass', () => {
  const storageClass = (change: Partial<StorageClass> = {}): StorageClass => ({
    apiVersion,
    kind: 'StorageClass',
    metadata,
    provisioner: 'example.com/disk',
    ...change,
  });
  const cases: readonly (readonly [string, Partial<StorageClass>, readonly string[]])[] = [
    ['a provisioner', { parameters: { a: 'b' } }, []],
    ['no provisioner', { provisioner: '' }, ['provisioner: Required value']],
    [
      'an unknown policy',
      { reclaimPolicy: 'Burn' },
      ['reclaimPolicy: Unsupported value: "Burn": supported values: "Delete", "Retain"'],
    ],
    [
      'an unknown mode',
      { volumeBindingMode: 'Later' },
      ['volumeBindingMode: Unsupported value: "Later": supported values: "Immediate", "WaitForFirstConsumer"'],
    ],
    [
      'one key of a topology twice',
      {
        allowedTopologies: [
          {
            matchLabelExpressions: [
              { key: 'zone', values: ['a'] },
              { key: 'zone', values: [] },
            ],
          },
        ],
      },
      [
        'allowedTopologies[0].matchLabelExpressions[1].values: Required value',
        'allowedTopologies[0].matchLabelExpressions[1].key: Duplicate value: "zone"',
      ],
    ],
  ];
  it.each(cases)('with %s', (_name, change, expectedErrors) => {
    expect(createErrors(storageClassStrategy, storageClass(change))).toEqual(expectedErrors);
  });

  it('names each topology once', () => {
    const zone = (...values: string[]) => ({ matchLabelExpressions: [{ key: 'zone', values }] });
    expect(
      createErrors(storageClassStrategy, storageClass({ allowedTopologies: [zone('a', 'b'), zone('b', 'a')] })),
    ).toEqual(['allowedTopologies[1].matchLabelExpressions: Duplicate value: ""']);
  });

  it('has immutable provisioning fields', () => {
    const next = storageClass({ parameters: { a: 'c' }, provisioner: 'b.c/d', reclaimPolicy: 'Retain' });
    expect(updateErrors(storageClassStrategy, received(storageClass()), next)).toEqual([
      'provisioner: Invalid value: null: field is immutable',
      'parameters: Invalid value: null: field is immutable',
      'reclaimPolicy: Invalid value: null: field is immutable',
    ]);
    const later = storageClass({ volumeBindingMode: 'WaitForFirstConsumer' });
    expect(updateErrors(storageClassStrategy, received(storageClass()), later)).toEqual([
      'volumeBindingMode: Invalid value: null: field is immutable',
    ]);
  });

  it('prints whether it is the default', () => {
    const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
    const object = received(storageClass({ metadata: { ...metadata, annotations } }));
    expect(row(storageClassStrategy, object)).toMatchObject({
      Name: 'x (default)',
      ReclaimPolicy: 'Delete',
      VolumeBindingMode: 'Immediate',
      AllowVolumeExpansion: false,
    });
  });
});

describe('a VolumeAttributesClass', () => {
  const attributes: VolumeAttributesClass = {
    apiVersion,
    kind: 'VolumeAttributesClass',
    metadata,
    driverName: 'disk.example.com',
    parameters: { iops: '100' },
  };
  it('needs an immutable driver name and at least one parameter', () => {
    expect(createErrors(volumeAttributesClassStrategy, attributes)).toEqual([]);
    expect(createErrors(volumeAttributesClassStrategy, { ...attributes, driverName: '', parameters: {} })).toEqual([
      'driverName: Required value',
      'parameters: Required value: must contain at least one key/value pair',
    ]);
    expect(updateErrors(volumeAttributesClassStrategy, attributes, { ...attributes, parameters: { a: 'b' } })).toEqual([
      'parameters: Forbidden: updates to parameters are forbidden.',
    ]);
  });
});

describe('a VolumeAttachment', () => {
  const attachment = (spec: Partial<VolumeAttachment['spec']> = {}): VolumeAttachment => ({
    apiVersion,
    kind: 'VolumeAttachment',
    metadata,
    spec: { attacher: 'disk.example.com', nodeName: 'node-1', source: { persistentVolumeName: 'pv' }, ...spec },
  });
  it('needs one source and one node', () => {
    expect(createErrors(volumeAttachmentStrategy, attachment())).toEqual([]);
    expect(createErrors(volumeAttachmentStrategy, attachment({ nodeName: '', source: {} }))).toEqual([
      'spec.source: Required value: must specify exactly one of inlineVolumeSpec and persistentVolumeName',
      expect.stringMatching(/^spec.nodeName: Invalid value: "": a lowercase RFC 1123 subdomain/),
    ]);
    const [refusal] = updateErrors(volumeAttachmentStrategy, attachment(), attachment({ nodeName: 'node-2' }));
    expect(refusal).toMatch(/^spec: Invalid value: .*: field is immutable$/);
    const attached = { ...attachment(), status: { attached: true } };
    expect(row(volumeAttachmentStrategy, attached)).toMatchObject({ PV: 'pv', Node: 'node-1', Attached: true });
  });
});

describe('a driver', () => {
  const driver = (spec: CSIDriver['spec']): CSIDriver => ({ apiVersion, kind: 'CSIDriver', metadata, spec });

  it('validates a CSIDriver', () => {
    expect(createErrors(csiDriverStrategy, driver({}))).toEqual([]);
    expect(
      createErrors(
        csiDriverStrategy,
        driver({ fsGroupPolicy: 'Maybe', tokenRequests: [{ audience: 'a', expirationSeconds: 1 }] }),
      ),
    ).toEqual([
      'spec.fsGroupPolicy: Unsupported value: "Maybe": supported values: "File", "None", "ReadWriteOnceWithFSType"',
      'spec.tokenRequests[0].expirationSeconds: Invalid value: 1: may not specify a duration less than 10 minutes',
    ]);
    expect(createErrors(csiDriverStrategy, driver({ serviceAccountTokenInSecrets: true }))).toEqual([
      'spec.serviceAccountTokenInSecrets: Invalid value: true: serviceAccountTokenInSecrets is set but no tokenRequests are specified',
    ]);
    expect(updateErrors(csiDriverStrategy, received(driver({})), driver({ attachRequired: false }))).toEqual([
      'spec.attachedRequired: Invalid value: false: field is immutable',
    ]);
    expect(row(csiDriverStrategy, received(driver({})))).toMatchObject({
      AttachRequired: true,
      TokenRequests: '<unset>',
      Modes: 'Persistent',
    });
  });

  it('validates a CSINode', () => {
    const node = (...drivers: CSINodeSpec['drivers']): CSINode => ({
      apiVersion,
      kind: 'CSINode',
      metadata,
      spec: { drivers },
    });
    const one = { name: 'disk.example.com', nodeID: 'n' };
    expect(createErrors(csiNodeStrategy, node(one))).toEqual([]);
    expect(createErrors(csiNodeStrategy, node(one, { ...one, nodeID: '' }))).toEqual([
      'spec.drivers[1].nodeID: Required value',
      'spec.drivers[1].name: Duplicate value: "disk.example.com"',
    ]);
    expect(updateErrors(csiNodeStrategy, node(one), node({ ...one, nodeID: 'other' }))).toEqual([
      expect.stringMatching(/^spec\.drivers: Invalid value: .*field is immutable$/),
    ]);
    expect(row(csiNodeStrategy, node(one))).toMatchObject({ Drivers: 1 });
  });

  it('validates a CSIStorageCapacity', () => {
    const capacity: CSIStorageCapacity = { apiVersion, kind: 'CSIStorageCapacity', metadata, storageClassName: 'fast' };
    expect(createErrors(csiStorageCapacityStrategy, { ...capacity, capacity: '1Gi' })).toEqual([]);
    expect(createErrors(csiStorageCapacityStrategy, { ...capacity, capacity: '-1' })).toEqual([
      'capacity: Invalid value: "-1": must be greater than or equal to 0',
    ]);
    expect(updateErrors(csiStorageCapacityStrategy, capacity, { ...capacity, storageClassName: 'slow' })).toEqual([
      'storageClassName: Invalid value: "slow": field is immutable',
    ]);
  });
});
