// Rules that few manifests meet, for several kinds: the errors of a create.
import { describe, expect, it, test } from 'vitest';
import { strategyFor } from './built-in.ts';
import { created, createErrors, subresourceErrors, updateErrors } from './testing/validation-cases.ts';

function kind(apiVersion, name, resource) {
  const strategy = strategyFor({ group: apiVersion.includes('/') ? apiVersion.split('/')[0] : '', resource });
  const object = (fields) => ({ apiVersion, kind: name, metadata: { name: 'a', namespace: 'default' }, ...fields });
  return { strategy, object };
}

const secrets = kind('v1', 'Secret', 'secrets');
const quotas = kind('v1', 'ResourceQuota', 'resourcequotas');
const volumes = kind('v1', 'PersistentVolume', 'persistentvolumes');
const volumeClaims = kind('v1', 'PersistentVolumeClaim', 'persistentvolumeclaims');
const templates = kind('v1', 'PodTemplate', 'podtemplates');
const events = kind('v1', 'Event', 'events');
const nodes = kind('v1', 'Node', 'nodes');
const autoscalers = kind('autoscaling/v2', 'HorizontalPodAutoscaler', 'horizontalpodautoscalers');
const addresses = kind('networking.k8s.io/v1', 'IPAddress', 'ipaddresses');
const cidrs = kind('networking.k8s.io/v1', 'ServiceCIDR', 'servicecidrs');
const endpointSlices = kind('discovery.k8s.io/v1', 'EndpointSlice', 'endpointslices');
const runtimeClasses = kind('node.k8s.io/v1', 'RuntimeClass', 'runtimeclasses');
const attachments = kind('storage.k8s.io/v1', 'VolumeAttachment', 'volumeattachments');
const bundles = kind('certificates.k8s.io/v1beta1', 'ClusterTrustBundle', 'clustertrustbundles');
const levels = kind('flowcontrol.apiserver.k8s.io/v1', 'PriorityLevelConfiguration', 'prioritylevelconfigurations');
const claims = kind('resource.k8s.io/v1', 'ResourceClaim', 'resourceclaims');
const slices = kind('resource.k8s.io/v1', 'ResourceSlice', 'resourceslices');

const MEBIBYTE = 1024 * 1024;
const volumeSpec = { accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' } };
const toleration = { key: 'a', operator: 'Exists', effect: 'NoExecute' };
const sliceSpec = { driver: 'gpu.example', nodeName: 'n', pool: { name: 'p', generation: 0, resourceSliceCount: 1 } };
const withDevice = (device) => ({ spec: { ...sliceSpec, devices: [{ name: 'd', ...device }] } });

test.each([
  ['a Secret of exactly 1 MiB', secrets, { data: { a: btoa('a'.repeat(MEBIBYTE)) } }, []],
  ['a Secret of one byte more', secrets, { data: { a: btoa('a'.repeat(MEBIBYTE + 1)) } }, ['data: Too long']],
  [
    'registry credentials that are null',
    secrets,
    { type: 'kubernetes.io/dockerconfigjson', data: { '.dockerconfigjson': btoa('null') } },
    [],
  ],
  [
    'a scoped quota for ephemeral storage',
    quotas,
    { spec: { hard: { 'requests.ephemeral-storage': '1Gi' }, scopes: ['Terminating'] } },
    ['spec.scopes: Invalid value: ["Terminating"]: unsupported scope applied to resource'],
  ],
  [
    'recycling of the root directory under another name',
    volumes,
    { spec: { ...volumeSpec, hostPath: { path: '//./' }, persistentVolumeReclaimPolicy: 'Recycle' } },
    ["spec.persistentVolumeReclaimPolicy: Forbidden: may not be 'recycle' for a hostPath mount of '/'"],
  ],
  [
    'a template whose image volume has no reference',
    templates,
    { template: { spec: { containers: [{ name: 'a', image: 'a' }], volumes: [{ name: 'a', image: {} }] } } },
    ['template.spec.volumes[0].image.reference: Required value'],
  ],
  [
    'a core Event without its reporter',
    events,
    { involvedObject: {}, eventTime: '2026-01-01T00:00:00.000000Z', reportingInstance: 'a', action: 'a', reason: 'a' },
    ['reportingComponent: Required value', 'reportingComponent: Invalid value: ""', 'reportingComponent: Invalid'],
  ],
  [
    'a Node with a swap capacity of zero',
    nodes,
    { status: { nodeInfo: { swap: { capacity: 0 } } } },
    ['metadata.nodeSwapStatus.capacity: Invalid value: 0: must be greater than zero'],
  ],
  [
    'a metric of an object with a malformed apiVersion',
    autoscalers,
    {
      spec: {
        maxReplicas: 2,
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'a' },
        metrics: ['v1', 'a/b/c'].map((apiVersion) => ({
          type: 'Object',
          object: {
            describedObject: { apiVersion, kind: 'Service', name: 'a' },
            metric: { name: 'a' },
            target: { type: 'Value', value: '1' },
          },
        })),
      },
    },
    ['spec.metrics[1].object.describedObject.apiVersion: Invalid value: "a/b/c": unexpected GroupVersion string'],
  ],
  [
    'an IPAddress whose parent has a malformed group',
    addresses,
    { spec: { parentRef: { group: 'A_B', resource: 'services', name: 'a' } } },
    ['spec.parentRef.group: Invalid value: "A_B": a lowercase RFC 1123 subdomain'],
  ],
  ['three CIDRs', cidrs, { spec: { cidrs: ['10.0.0.0/24', 'fd00::/64', 'x'] } }, ['spec.cidrs: Invalid value']],
  [
    'an FQDN with a label of 64 characters',
    endpointSlices,
    { addressType: 'FQDN', endpoints: [{ addresses: [`${'a'.repeat(64)}.example`] }] },
    [`endpoints[0].addresses[0]: Invalid value: "${'a'.repeat(64)}": must be no more than 63`],
  ],
  [
    'tolerations of a RuntimeClass that differ only in their seconds',
    runtimeClasses,
    {
      handler: 'a',
      scheduling: {
        tolerations: [toleration, { ...toleration, tolerationSeconds: 1 }, { ...toleration, effect: 'x' }],
      },
    },
    ['scheduling.tolerations[2].effect: Unsupported value', 'scheduling.tolerations[1]: Duplicate value'],
  ],
  [
    'a trust bundle of more than 1 MiB',
    bundles,
    { spec: { trustBundle: 'a'.repeat(MEBIBYTE + 1) } },
    ['spec.trustBundle: Too long: may not be more than 1048576 bytes'],
  ],
  [
    'a priority level with the annotation of v1beta3',
    levels,
    {
      metadata: { name: 'a', annotations: { 'flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares': '' } },
      spec: { type: 'Limited', limited: { limitResponse: { type: 'Reject' } } },
    },
    ["metadata.annotations: Forbidden: annotation 'flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares' is"],
  ],
  [
    'a request of both forms, of which neither is then validated',
    claims,
    { spec: { devices: { requests: [{ name: 'a', exactly: {}, firstAvailable: [{ name: '' }] }] } } },
    ['spec.devices.requests[0]: Invalid value: null: exactly one of'],
  ],
  ['an attribute with two slashes', slices, withDevice({ attributes: { 'a/b/c': { int: 1 } } }), []],
  [
    'an attribute without a name',
    slices,
    withDevice({ attributes: { '': { int: 1 } } }),
    ['spec.devices[0].attributes: Invalid value: "": a valid C identifier m'],
  ],
  ['16 taints without effect', slices, withDevice({ taints: Array(16).fill({ key: 'a', effect: 'None' }) }), []],
])('%s', (_name, { strategy, object }, fields, beginnings) => {
  const errors = createErrors(strategy, object(fields));
  expect(errors.map((error, index) => error.slice(0, beginnings[index]?.length))).toEqual(beginnings);
});

describe('updates', () => {
  it('refuses an empty attributes class for a claim that has one applied', () => {
    const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
    const stored = created(volumeClaims.strategy, volumeClaims.object({ spec }));
    const old = { ...stored, status: { phase: 'Bound', currentVolumeAttributesClassName: 'gold' } };
    const next = { ...old, spec: { ...old.spec, volumeAttributesClassName: '' } };
    expect(updateErrors(volumeClaims.strategy, old, next)).toEqual([
      expect.stringContaining('update to empty string is forbidden'),
    ]);
  });

  it('limits the metadata of an attachment', () => {
    const old = attachments.object({ spec: { attacher: 'a', nodeName: 'n', source: { persistentVolumeName: 'a' } } });
    const next = { ...old, status: { attached: true, attachmentMetadata: { a: 'a'.repeat(256 * 1024) } } };
    expect(subresourceErrors(attachments.strategy, 'status', old, next)).toEqual([
      'status.attachmentMetadata: Too long: may not be more than 262144 bytes',
    ]);
  });
});

test.each([
  [
    'a driver name with capitals',
    slices,
    { spec: { ...sliceSpec, driver: 'GPU.example' } },
    ['spec.driver: driver names should be lowercase; "GPU.example" contains uppercase characters'],
  ],
  ['a Flocker volume, which is deprecated only in pods', volumes, { spec: { flocker: { datasetName: 'a' } } }, []],
])('the warnings for %s', (_name, { strategy, object }, fields, expected) => {
  expect(strategy.warnings?.(object(fields), undefined)).toEqual(expected);
});
