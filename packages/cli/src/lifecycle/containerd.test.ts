import { expect, test } from 'vitest';
import { checkContainerdFolder } from './containerd.ts';

test.each([
  ['/a,b', {}, ','],
  ['/100%/a', {}, '%'],
  ['/C#', { official: { kubelet: {} } }, '#'],
])('no pod can start below %s', (folder, config, character) => {
  expect(() => checkContainerdFolder({ folder }, config)).toThrow(`whose path has "${character}"`);
});

test('other odd characters do no harm', () => {
  expect(() => checkContainerdFolder({ folder: `/O'Neil "ë" $a #1` }, {})).not.toThrow();
});
