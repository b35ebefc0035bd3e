import { encodePem } from '@wherry/formats';
import { expect, it } from 'vitest';
import { volumePayload } from './payloads.ts';

const [one, two, three] = [1, 2, 3].map((byte) => encodePem('CERTIFICATE', Uint8Array.of(byte)));
const bundle = (name, signerName, labels, trustBundle) => ({
  metadata: { name, labels },
  spec: { signerName, trustBundle },
});
const sources = {
  trustBundles: async () => [
    bundle('a', 'example.com/s', { live: 'yes' }, `${two}a comment\n${one}`),
    bundle('b', 'example.com/s', {}, two + three),
    bundle('c', 'example.com/other', { live: 'yes' }, three),
  ],
  certificates: { credentials: () => ({ key: 'key\n', chain: 'chain\n' }) },
  references: { configMap: async () => undefined, secret: async () => undefined },
  tokens: { token: async () => 'token' },
};
const pod = { metadata: { name: 'p', namespace: 'default', uid: 'u' } };
const project = (...projections) => volumePayload(pod, { name: 'v', projected: { sources: projections } }, sources, 0);
const map = { configMap: { name: 'a' } };

it('a projected volume names every source that is missing, once', async () => {
  await expect(project(map, map)).rejects.toThrow(/^configmap "a" not found$/);
  await expect(project(map, { secret: { name: 'b' } })).rejects.toThrow(
    '[configmap "a" not found, secret "b" not found]',
  );
});

it('a projected token has a clean path', async () => {
  expect([...(await project({ serviceAccountToken: { path: './token' } })).keys()]).toEqual(['token']);
});

it('a projected volume skips an empty source', async () => {
  expect([...(await project({}, { serviceAccountToken: { path: 'token' } })).keys()]).toEqual(['token']);
});

it.each([
  [{ name: 'c' }, three],
  [{ name: 'none', optional: true }, ''],
  [{ signerName: 'example.com/s', labelSelector: {} }, one + two + three],
  [{ signerName: 'example.com/s', labelSelector: { matchLabels: { live: 'yes' } } }, one + two],
  [{ signerName: 'example.com/s', optional: true }, ''],
])('the file of %j has each certificate of the selected bundles once', async (source, content) => {
  expect((await project({ clusterTrustBundle: { ...source, path: 'ca' } })).get('ca')).toMatchObject({ content });
});

it.each([
  [{ name: 'none' }, 'clustertrustbundle.certificates.k8s.io "none" not found'],
  [{ signerName: 'example.com/s' }, 'matched zero ClusterTrustBundles'],
])('a pod waits for the bundle of %j', async (source, message) => {
  await expect(project({ clusterTrustBundle: { ...source, path: 'ca' } })).rejects.toThrow(message);
});

it("a pod's certificate is in the files that the source names", async () => {
  const files = await project({ podCertificate: { credentialBundlePath: 'both', keyPath: 'key' } });
  expect([...files].map(([path, { content }]) => [path, content])).toEqual([
    ['both', 'key\nchain\n'],
    ['key', 'key\n'],
  ]);
});
