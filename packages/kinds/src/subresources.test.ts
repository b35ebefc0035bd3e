import { resourceTable } from '@wherry/api';
import { jsonEqual } from '@wherry/formats';
import { describe, expect, it } from 'vitest';
import { strategyFor } from './built-in.ts';
import { subresourceErrors, testContext } from './testing/validation-cases.ts';

const strategyOf = (name: string) => strategyFor(resourceTable.find(({ resource }) => resource === name));
const prepared = (path: string, old: object, next: object) => {
  const [resource, subresource] = path.split('/');
  return strategyOf(resource).subresources[subresource].prepareForUpdate(next, old, testContext);
};

describe('the metadata that passes through a subresource', () => {
  const metadataOf = (word: string) => ({
    annotations: { note: word },
    finalizers: [`example.com/${word}`],
    generateName: word,
    labels: { app: word },
    ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: word, uid: word }],
  });
  const sent = { ...metadataOf('sent'), deletionTimestamp: testContext.now };
  const all = Object.keys(sent);
  const allBut = (...fields: string[]) => all.filter((field) => !fields.includes(field));

  /** From PrepareForUpdate of upstream's strategies. All metadata passes through the others. */
  const exceptions = {
    'apiservices/status': ['generateName', 'deletionTimestamp'],
    'csinodes/status': ['generateName'],
    'deployments/status': allBut('labels'),
    'devicetaintrules/status': ['generateName'],
    'flowschemas/status': [],
    'podcertificaterequests/status': ['generateName'],
    'pods/ephemeralcontainers': ['generateName'],
    'pods/resize': ['generateName'],
    'pods/status': allBut('ownerReferences', 'deletionTimestamp'),
    'prioritylevelconfigurations/status': [],
    'resourceclaims/status': ['generateName'],
    'servicecidrs/status': ['generateName'],
    'storageversionmigrations/status': ['generateName'],
    'storageversions/status': ['generateName'],
    'validatingadmissionpolicies/status': ['generateName'],
    'volumeattachments/status': ['generateName'],
  };
  const paths = resourceTable.flatMap((each) =>
    each.subresources
      .filter(({ name }) => strategyFor(each).subresources?.[name] !== undefined)
      .map(({ name }) => `${each.resource}/${name}`),
  );

  it.each([...new Set([...paths, ...Object.keys(exceptions)])])('%s', (path) => {
    const spec = { containers: [], template: {}, versions: [] };
    const { metadata } = prepared(path, { metadata: metadataOf('old'), spec }, { metadata: sent, spec });
    const passed = all.filter((field) => JSON.stringify(metadata[field] ?? null).match(/sent|2026/));
    expect(passed).toEqual(exceptions[path] ?? all);
    for (const field of allBut(...passed)) {
      expect(jsonEqual(metadata[field], metadataOf('old')[field]), field).toBe(true);
    }
  });
});

describe('a status update', () => {
  const generation = (value: string) => ({ annotations: { 'deprecated.daemonset.template.generation': value } });
  const template = { metadata: { labels: { app: 'web' } } };
  const ready = (observedGeneration?: number) => ({ type: 'Ready', status: 'True', observedGeneration });

  it.each([
    ['daemonsets', { metadata: generation('3') }, { metadata: generation('9') }, { metadata: generation('3') }],
    ['jobs', {}, { metadata: {}, spec: { template } }, template],
    ['replicationcontrollers', {}, { metadata: {}, spec: { template } }, template],
    [
      'customresourcedefinitions',
      {},
      { spec: { versions: [{ name: 'v2', storage: true }] }, status: {} },
      { status: { storedVersions: ['v2'] } },
    ],
    [
      'pods',
      { status: { conditions: [ready(1), ready(2)] } },
      { status: { conditions: [ready(), ready()] } },
      { status: { conditions: [ready(1), ready(2)] } },
    ],
  ])('of %s keeps what the server has set', (resource, old, next, expected) => {
    expect(prepared(`${resource}/status`, old, next)).toMatchObject(expected);
  });

  it('of a node drops the dynamic configuration', () => {
    expect(prepared('nodes/status', {}, { status: { config: { error: 'e' } } }).status).toEqual({});
  });

  const condition = (type: string) => ({
    type,
    status: 'True',
    reason: 'R',
    message: '',
    lastTransitionTime: testContext.now,
  });
  const conditions = (...types: string[]) => ({ conditions: types.map(condition) });
  const mapping = { containerName: 'c', resourceName: 'cpu', requestName: 'r' };
  const claimed = (...requestMappings: object[]) => ({
    extendedResourceClaimStatus: { resourceClaimName: 'claim', requestMappings },
  });
  const spec = {
    nodeName: 'n1',
    attacher: 'a',
    source: {},
    containers: [{ name: 'c', resources: { requests: { cpu: '1' } } }],
  };

  it.each([
    ['pods', {}, { nominatedNodeName: 'n2' }, 'may not be set on pods that are already bound to a node'],
    ['pods', { nominatedNodeName: 'n2' }, { nominatedNodeName: 'n2' }, undefined],
    ['pods', {}, { observedGeneration: -1 }, 'status.observedGeneration: Invalid value: -1'],
    ['pods', {}, { conditions: [ready(-1)] }, 'status.conditions[0].observedGeneration: Invalid value: -1'],
    ['pods', {}, claimed(mapping), undefined],
    ['pods', {}, claimed(), 'at least one request mapping is required'],
    ['pods', {}, claimed({ ...mapping, containerName: 'd' }), 'must match the name of an entry'],
    ['pods', {}, claimed({ ...mapping, resourceName: 'a/b' }), 'must match the extended resource name'],
    ['pods', {}, claimed(mapping, mapping), 'requestMappings[1].requestName: Duplicate value'],
    ['podcertificaterequests', {}, conditions('Denied'), undefined],
    ['podcertificaterequests', {}, conditions('Other'), 'Unsupported value: "Other"'],
    ['podcertificaterequests', {}, conditions('Denied', 'Failed'), 'There may be at most one condition'],
    ['podcertificaterequests', conditions('Denied'), conditions('Issued'), 'immutable after PodCertificateRequest'],
    ['podcertificaterequests', {}, { certificateChain: 'x' }, 'status is immutable unless transitioning'],
    ['podcertificaterequests', {}, { ...conditions('Failed'), certificateChain: 'x' }, 'must be empty when denying'],
    ['storageversionmigrations', conditions('Running'), conditions('Succeeded'), undefined],
    ['storageversionmigrations', { resourceVersion: '1' }, { resourceVersion: '2' }, 'field is immutable'],
    ['storageversionmigrations', {}, conditions('Succeeded', 'Failed'), 'Both success and failed conditions'],
    ['storageversionmigrations', {}, conditions('Running', 'Failed'), undefined],
    ['storageversionmigrations', conditions('Succeeded'), {}, 'Success condition cannot be set to false'],
    ['validatingadmissionpolicies', {}, conditions('A', 'A'), 'status.conditions[1].type: Duplicate value'],
    ['volumeattachments', {}, { attachError: { errorCode: -1 } }, 'status.attachError.errorCode: Invalid value: -1'],
  ])('of %s from %j to %j', (resource, before, after, problem) => {
    const errors = subresourceErrors(strategyOf(resource), 'status', { spec, status: before }, { spec, status: after });
    if (problem === undefined) {
      expect(errors).toEqual([]);
    } else {
      expect(errors.join('\n')).toContain(problem);
    }
  });
});
