import { expect, it } from 'vitest';
import { volumePayload } from './payloads.ts';

const sources = {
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
