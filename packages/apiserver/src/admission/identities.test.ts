import { generateKeyPairSync } from 'node:crypto';
import 'reflect-metadata';
import * as x509 from '@peculiar/x509';
import { type ApiObject, resourceTable } from '@wherry/api';
import { beforeAll, describe, expect, it } from 'vitest';
import type { Authorizer } from '../auth/authorizer.ts';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { AdmissionAttributes, AdmissionPlugin } from './chain.ts';
import {
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
  clusterTrustBundleAttest,
} from './plugins/certificates.ts';
import { nodeRestriction } from './plugins/node-restriction.ts';

type Given = Partial<Omit<AdmissionAttributes, 'storedKind'>> & { readonly of: string };

function attributesFor({ of, ...given }: Given): AdmissionAttributes {
  const [group = '', resource = ''] = of.split('/');
  return {
    operation: 'CREATE',
    subresource: '',
    namespace: 'ns',
    name: 'x',
    object: undefined,
    old: undefined,
    user: { name: 'system:node:n1', uid: '', groups: ['system:nodes'], extra: {} },
    dryRun: false,
    warnings: [],
    storedKind: resourceTable.find((each) => each.group === group && each.resource === resource),
    ...given,
  } as unknown as AdmissionAttributes;
}

const denial = (error: unknown) => (error as Error).message.replace(/^\S+ "[^"]*" is forbidden: /, '');

/** The plugin's denial message; '' if it admits the write. */
function against(plugin: AdmissionPlugin, given: Given): string {
  const attributes = attributesFor(given);
  try {
    if (attributes.object !== undefined) {
      void plugin.admit?.(attributes, attributes.object, 'first');
    }
    void plugin.validate?.(attributes);
    return '';
  } catch (error) {
    return denial(error);
  }
}

/** Like `against`, for plugins that are asynchronous. */
async function againstAsync(plugin: AdmissionPlugin, given: Given): Promise<string> {
  const attributes = attributesFor(given);
  try {
    if (attributes.object !== undefined) {
      await plugin.admit?.(attributes, attributes.object, 'first');
    }
    await plugin.validate?.(attributes);
    return '';
  } catch (error) {
    return denial(error);
  }
}

const object = (value: object): ApiObject => value as ApiObject;
const wanted = (audience?: string) => ({ serviceAccountToken: { path: 'token', audience } });
const volumes = [
  { name: 'a', projected: { sources: [wanted(), wanted('vault')] } },
  { name: 'b', csi: { driver: 'd' } },
];
const ownPod = object({ metadata: { name: 'p', uid: 'u1' }, spec: { nodeName: 'n1', volumes } });
const otherPod = object({ metadata: { name: 'o', uid: 'u2' }, spec: { nodeName: 'n2' } });
const claimVolume = { name: 'c', persistentVolumeClaim: { claimName: 'lost' } };
const claimingPod = object({ metadata: { name: 'c', uid: 'u3' }, spec: { nodeName: 'n1', volumes: [claimVolume] } });
const reader = {
  read: ({ resource }: { readonly resource: string }, _: string, name: string) => {
    if (resource === 'nodes') {
      return name === 'n1' ? { metadata: { name, uid: 'n1-uid' } } : undefined;
    }
    if (resource === 'csidrivers') {
      return { spec: { tokenRequests: [{ audience: 'of-driver' }] } };
    }
    return { p: ownPod, o: otherPod, c: claimingPod }[name];
  },
} as unknown as ObjectReader;

const owner = { apiVersion: 'v1', kind: 'Node', name: 'n1', uid: 'n1-uid', controller: true };
const mirror = (spec: object = {}, owners: readonly object[] = [owner]): ApiObject =>
  object({
    metadata: { name: 'm', annotations: { 'kubernetes.io/config.mirror': 'h' }, ownerReferences: owners },
    spec: { nodeName: 'n1', containers: [], ...spec },
  });
const node = (labels: object, spec: object = {}): ApiObject => object({ metadata: { name: 'n1', labels }, spec });
const token = (boundObjectRef?: object, audiences: readonly string[] = []): ApiObject =>
  object({ spec: { audiences, boundObjectRef } });
/** A user who is authorized to request tokens for one more audience. */
const audiences: Authorizer = {
  authorize: ({ verb, resource, name }) =>
    `${verb} ${resource} ${name}` === 'request-serviceaccounts-token-audience registry x'
      ? { kind: 'allow', reason: '' }
      : { kind: 'noOpinion', reason: '' },
};
const bound = (name: string, uid: string): object => ({ apiVersion: 'v1', kind: 'Pod', name, uid });

describe('NodeRestriction', () => {
  const plugin = nodeRestriction(reader, audiences);
  it.each<readonly [string, Given, string]>([
    ['its mirror pods', { of: '/pods', object: mirror() }, ''],
    [
      'no other pods',
      { of: '/pods', object: ownPod },
      'pod does not have "kubernetes.io/config.mirror" annotation, node "n1" can only create mirror pods',
    ],
    [
      'no mirror pods elsewhere',
      { of: '/pods', object: mirror({ nodeName: 'n2' }) },
      'node "n1" can only create pods with spec.nodeName set to itself',
    ],
    [
      'no pods without owner',
      { of: '/pods', object: mirror({}, []) },
      'node "n1" can only create pods with an owner reference set to itself',
    ],
    [
      'no pods of a former node',
      { of: '/pods', object: mirror({}, [{ ...owner, uid: 'old' }]) },
      'node n1 UID mismatch: expected old got n1-uid',
    ],
    [
      'no pods with accounts',
      { of: '/pods', object: mirror({ serviceAccountName: 'a' }) },
      'node "n1" can not create pods that reference serviceaccounts',
    ],
    [
      'no pods with secrets',
      { of: '/pods', object: mirror({ volumes: [{ name: 'v', secret: { secretName: 's' } }] }) },
      'node "n1" can not create pods that reference secrets',
    ],
    [
      'no pods with config maps',
      { of: '/pods', object: mirror({ containers: [{ name: 'c', envFrom: [{ configMapRef: { name: 'm' } }] }] }) },
      'node "n1" can not create pods that reference configmaps',
    ],
    [
      'no pods with claims',
      { of: '/pods', object: mirror({ volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'c' } }] }) },
      'node "n1" can not create pods that reference persistentvolumeclaims',
    ],
    [
      'no pods with devices',
      { of: '/pods', object: mirror({ resourceClaims: [{ name: 'r', resourceClaimName: 'c' }] }) },
      'node "n1" can not create pods that reference resourceclaims',
    ],
    [
      'no pods with tokens',
      { of: '/pods', object: mirror({ volumes: [{ name: 'v', projected: { sources: [wanted()] } }] }) },
      'node "n1" can not create pods that reference serviceaccounts (via projected volumes)',
    ],
    [
      'no pods with volumes of drivers',
      { of: '/pods', object: mirror({ volumes: [{ name: 'v', csi: { driver: 'd' } }] }) },
      'node "n1" can not create pods that reference csidrivers (via CSI volumes)',
    ],
    [
      'no updates of pods',
      { of: '/pods', operation: 'UPDATE', object: ownPod, old: ownPod },
      'unexpected operation "UPDATE", node "n1" can only create and delete mirror pods',
    ],
    ['the end of its pods', { of: '/pods', operation: 'DELETE', old: ownPod }, ''],
    [
      'not of others',
      { of: '/pods', operation: 'DELETE', old: otherPod },
      'node "n1" can only delete pods with spec.nodeName set to itself',
    ],
    [
      'the status of its pods',
      { of: '/pods', operation: 'UPDATE', subresource: 'status', object: ownPod, old: ownPod },
      '',
    ],
    [
      'not of others’',
      { of: '/pods', operation: 'UPDATE', subresource: 'status', object: otherPod, old: otherPod },
      'node "n1" can only update pod status for pods with spec.nodeName set to itself',
    ],
    [
      'no labels through status',
      {
        of: '/pods',
        operation: 'UPDATE',
        subresource: 'status',
        object: object({ ...ownPod, metadata: { labels: { a: 'b' } } }),
        old: ownPod,
      },
      'node "n1" cannot update labels through pod status',
    ],
    [
      'no claims through status',
      {
        of: '/pods',
        operation: 'UPDATE',
        subresource: 'status',
        object: object({ ...ownPod, status: { extendedResourceClaimStatus: { resourceClaimName: 'c' } } }),
        old: ownPod,
      },
      'node "n1" cannot update extended resource claim status',
    ],
    ['evictions of its pods', { of: '/pods', subresource: 'eviction', object: object({}), old: ownPod }, ''],
    [
      'none of others',
      { of: '/pods', subresource: 'eviction', object: object({}), old: otherPod },
      'node n1 can only evict pods with spec.nodeName set to itself',
    ],
    [
      'nothing else of pods',
      { of: '/pods', operation: 'UPDATE', subresource: 'resize', object: ownPod, old: ownPod },
      `unexpected pod subresource "resize", only 'status' and 'eviction' are allowed`,
    ],
    [
      'its own node',
      { of: '/nodes', object: node({ 'kubernetes.io/os': 'linux', 'node.kubernetes.io/x': '', mine: '' }) },
      '',
    ],
    [
      'no other node',
      { of: '/nodes', object: object({ metadata: { name: 'n2' } }) },
      'node "n1" is not allowed to modify node "n2"',
    ],
    [
      'no reserved labels',
      {
        of: '/nodes',
        object: node({ 'node-role.kubernetes.io/control-plane': '', 'x.node-restriction.kubernetes.io/y': '' }),
      },
      'node "n1" is not allowed to set the following labels: node-role.kubernetes.io/control-plane, x.node-restriction.kubernetes.io/y',
    ],
    [
      'no change of reserved labels',
      { of: '/nodes', operation: 'UPDATE', object: node({}), old: node({ 'node-restriction.kubernetes.io/y': '1' }) },
      'is not allowed to modify labels: node-restriction.kubernetes.io/y',
    ],
    [
      'no change of taints',
      {
        of: '/nodes',
        operation: 'UPDATE',
        object: node({}),
        old: node({}, { taints: [{ key: 'k', effect: 'NoSchedule' }] }),
      },
      'node "n1" is not allowed to modify taints',
    ],
    [
      'no owner of itself',
      {
        of: '/nodes',
        operation: 'UPDATE',
        object: object({ metadata: { name: 'n1', ownerReferences: [owner] } }),
        old: node({}),
      },
      'node "n1" is not allowed to modify ownerReferences',
    ],
    [
      'a token for an audience of its pod',
      { of: '/serviceaccounts', subresource: 'token', object: token(bound('p', 'u1'), ['vault']) },
      '',
    ],
    [
      'a token for a driver of its pod',
      { of: '/serviceaccounts', subresource: 'token', object: token(bound('p', 'u1'), ['of-driver']) },
      '',
    ],
    [
      'a token for an audience that it was allowed',
      { of: '/serviceaccounts', subresource: 'token', object: token(bound('p', 'u1'), ['registry']) },
      '',
    ],
    [
      'no token for another audience',
      { of: '/serviceaccounts', subresource: 'token', object: token(bound('p', 'u1'), ['other']) },
      'system:node:n1 is not authorized to request tokens for audience "other"',
    ],
    [
      'no token for an allowed audience while a claim of its pod is missing',
      { of: '/serviceaccounts', subresource: 'token', object: token(bound('c', 'u3'), ['registry']) },
      'error validating audience "registry": persistentvolumeclaim "lost" not found',
    ],
    [
      'no token for several audiences',
      { of: '/serviceaccounts', subresource: 'token', object: token(bound('p', 'u1'), ['vault', 'registry']) },
      'node may only request 0 or 1 audiences',
    ],
    ['a token for its pod', { of: '/serviceaccounts', subresource: 'token', object: token(bound('p', 'u1')) }, ''],
    [
      'none unbound',
      { of: '/serviceaccounts', subresource: 'token', object: token() },
      'node requested token not bound to a pod',
    ],
    [
      'none without uid',
      { of: '/serviceaccounts', subresource: 'token', object: token(bound('p', '')) },
      'node requested token with a pod binding without a uid',
    ],
    [
      'none for another pod of the name',
      { of: '/serviceaccounts', subresource: 'token', object: token(bound('p', 'u9')) },
      'the UID in the bound object reference (u9) does not match the UID in record. The object might have been deleted and then recreated',
    ],
    [
      'none for pods elsewhere',
      { of: '/serviceaccounts', subresource: 'token', object: token(bound('o', 'u2')) },
      'node requested token bound to a pod scheduled on a different node',
    ],
    [
      'its lease',
      { of: 'coordination.k8s.io/leases', namespace: 'kube-node-lease', object: object({ metadata: { name: 'n1' } }) },
      '',
    ],
    [
      'no other lease',
      { of: 'coordination.k8s.io/leases', namespace: 'kube-node-lease', object: object({ metadata: { name: 'n2' } }) },
      'can only access node lease with the same name as the requesting node',
    ],
    [
      'no lease elsewhere',
      { of: 'coordination.k8s.io/leases', object: object({ metadata: { name: 'n1' } }) },
      'can only access leases in the "kube-node-lease" system namespace',
    ],
    [
      'no other CSINode',
      { of: 'storage.k8s.io/csinodes', object: object({ metadata: { name: 'n2' } }) },
      'can only access CSINode with the same name as the requesting node',
    ],
    [
      'no slices of others',
      { of: 'resource.k8s.io/resourceslices', object: object({ metadata: {}, spec: { nodeName: 'n2' } }) },
      'can only create ResourceSlice with the same NodeName as the requesting node',
    ],
    [
      'only the status of claims',
      { of: '/persistentvolumeclaims', operation: 'UPDATE', object: object({}), old: object({}) },
      'may only update PVC status',
    ],
    [
      'only how claims have grown',
      {
        of: '/persistentvolumeclaims',
        operation: 'UPDATE',
        subresource: 'status',
        object: object({ status: { phase: 'Bound' } }),
        old: object({ status: { capacity: {} } }),
      },
      'node "n1" is not allowed to update fields other than status.quantity and status.conditions',
    ],
  ])('lets a node write %s', (_, given, expected) => {
    expect(against(plugin, given)).toBe(expected);
  });

  it('does not affect other users', () => {
    const user = { name: 'system:node:n1', uid: '', groups: [], extra: {} };
    expect(against(plugin, { of: '/pods', object: ownPod, user })).toBe('');
  });
});

describe('certificates', () => {
  const of = 'certificates.k8s.io/certificatesigningrequests';
  const CLIENT = 'kubernetes.io/kube-apiserver-client';
  let master = '';
  let kubelet = '';

  async function made(name: string | x509.Name): Promise<string> {
    const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const algorithm = { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' };
    const importKey = (key: typeof privateKey, usage: 'sign' | 'verify') =>
      crypto.subtle.importKey('jwk', key.export({ format: 'jwk' }), algorithm, true, [usage]);
    const keys = { privateKey: await importKey(privateKey, 'sign'), publicKey: await importKey(publicKey, 'verify') };
    const request = await x509.Pkcs10CertificateRequestGenerator.create({ name, keys, signingAlgorithm: algorithm });
    return Buffer.from(request.toString('pem')).toString('base64');
  }
  beforeAll(async () => {
    master = await made('O=dev, O=system:masters, CN=me');
    kubelet = await made('O=system:nodes, CN=system:node:n2');
  });

  const csr = (request: string, signerName = CLIENT, more: object = {}): ApiObject =>
    object({ spec: { request, signerName }, ...more });
  it('cannot be requested for system:masters', async () => {
    const plugin = certificateSubjectRestriction;
    expect(await againstAsync(plugin, { of, object: csr(master) })).toBe(
      `use of ${CLIENT} signer with system:masters group is not allowed`,
    );
    expect(await againstAsync(plugin, { of, object: csr(master, 'example.com/own') })).toBe('');
    const asBmpString = await made(new x509.Name([{ O: [{ bmpString: 'system:masters' }] }]));
    expect(await againstAsync(plugin, { of, object: csr(asBmpString) })).toContain('is not allowed');
    expect(await againstAsync(plugin, { of, object: csr(kubelet) })).toBe('');
    expect(await againstAsync(plugin, { of, object: csr('bm8=') })).toContain('failed to parse CSR');
  });

  it('can be requested by a node only for itself', async () => {
    const plugin = nodeRestriction(reader, audiences);
    expect(await againstAsync(plugin, { of, object: csr(kubelet, 'kubernetes.io/kubelet-serving') })).toBe(
      'can only create a node CSR with CN=system:node:n1',
    );
    const user = { name: 'system:node:n2', uid: '', groups: ['system:nodes'], extra: {} };
    expect(await againstAsync(plugin, { of, object: csr(kubelet, 'kubernetes.io/kubelet-serving'), user })).toBe('');
  });

  const allowing = (right: string): Authorizer => ({
    authorize: ({ verb, resource, name }) =>
      `${verb} ${resource} ${name}` === right ? { kind: 'allow', reason: '' } : { kind: 'noOpinion', reason: '' },
  });
  it('need approve and sign permissions on the signer', () => {
    const old = csr(kubelet, 'example.com/own');
    const approve = { of, operation: 'UPDATE', subresource: 'approval', object: old, old } as const;
    expect(against(certificateApproval(allowing('approve signers example.com/own')), approve)).toBe('');
    expect(against(certificateApproval(allowing('approve signers example.com/*')), approve)).toBe('');
    expect(against(certificateApproval(allowing('sign signers example.com/own')), approve)).toBe(
      'user not permitted to approve requests with signerName "example.com/own"',
    );
    const sign = {
      of,
      operation: 'UPDATE',
      subresource: 'status',
      old,
      object: csr(kubelet, 'example.com/own', { status: { certificate: 'x' } }),
    } as const;
    expect(against(certificateSigning(allowing('sign signers example.com/own')), sign)).toBe('');
    expect(against(certificateSigning(allowing('')), sign)).toBe(
      'user not permitted to sign requests with signerName "example.com/own"',
    );
    expect(against(certificateSigning(allowing('')), { ...sign, object: old })).toBe('');
  });

  it('need the attest permission for a ClusterTrustBundle', () => {
    const bundles = 'certificates.k8s.io/clustertrustbundles';
    const bundle = (signerName: string | undefined, trustBundle = 'a'): ApiObject =>
      object({ metadata: {}, spec: { signerName, trustBundle } });
    const plugin = clusterTrustBundleAttest(allowing('attest signers example.com/own'));
    expect(against(plugin, { of: bundles, object: bundle('example.com/own') })).toBe('');
    expect(against(plugin, { of: bundles, object: bundle(undefined) })).toBe('');
    expect(against(plugin, { of: bundles, object: bundle('other.com/x') })).toBe(
      'user not permitted to attest for signerName "other.com/x"',
    );
    expect(against(plugin, { of: bundles, operation: 'UPDATE', object: bundle('a.b/c'), old: bundle('d.e/f') })).toBe(
      'changing signerName is forbidden',
    );
    expect(against(plugin, { of: bundles, operation: 'UPDATE', object: bundle('a.b/c'), old: bundle('a.b/c') })).toBe(
      '',
    );
  });
});
