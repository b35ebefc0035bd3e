import { expect, it } from 'vitest';
import { followedBy } from './certificate-files.ts';

it("a platform with 0.5.0's followFiles still gets new certificates used, and no broken CA", () => {
  const followed = [];
  const { openKeyPair, openBundle } = followedBy((files) => followed.push(files));
  const changes = [];
  openKeyPair('serving-cert', 'tls.crt', 'tls.key').follow((pair) => changes.push(pair), {});
  openBundle('client-ca-bundle', 'ca.crt').follow((bundle) => changes.push(bundle), {});
  expect(followed.map(({ paths }) => paths)).toEqual([['tls.crt', 'tls.key'], ['ca.crt']]);
  followed[0].apply(['new certificate', 'new key']);
  expect(() => followed[1].apply(['no PEM'])).toThrow(/certificate/);
  expect(changes).toEqual([{ cert: 'new certificate', key: 'new key' }]);
});
