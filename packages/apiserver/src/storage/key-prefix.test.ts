import { expect, it } from 'vitest';
import { KeyPrefix } from './key-prefix.ts';

it.each([
  ['/registry', '/registry/pods/default/a'],
  ['registry/', '/registry/pods/default/a'],
  ['/clusters/one', '/clusters/one/pods/default/a'],
  ['/', '/pods/default/a'],
])('with --etcd-prefix=%s a pod is stored at %s', (prefix, inStore) => {
  const keys = new KeyPrefix('/registry', prefix);
  expect(keys.inStore('/registry/pods/default/a')).toBe(inStore);
  expect(keys.fromStore(Buffer.from(inStore))).toBe('/registry/pods/default/a');
});
