import { expect, test } from 'vitest';
import { librariesIn, libraryPathInImage } from './linked-libraries.ts';

test.each([
  ['Debian', '/lib64/ld-linux-x86-64.so.2', ['/lib64/ld-linux-x86-64.so.2']],
  [
    'Arch Linux',
    '/lib64/ld-linux-x86-64.so.2 => /usr/lib64/ld-linux-x86-64.so.2',
    ['/lib64/ld-linux-x86-64.so.2', '/usr/lib64/ld-linux-x86-64.so.2'],
  ],
])("ldd's listing on %s has the loader under the path that programs name", (_, loader, paths) => {
  const listing = `/usr/bin/a:\n\tlinux-vdso.so.1 (0x01)\n\tlibc.so.6 => /usr/lib/libc.so.6 (0x02)\n\t${loader} (0x03)\n`;
  expect(librariesIn(listing)).toEqual(['/usr/lib/libc.so.6', ...paths]);
});

test.each([
  ['/opt/conda/bin/../lib/libnode.so.147', 'usr/lib/libnode.so.147'],
  ['/opt/conda/bin/../lib/././libz.so.1', 'usr/lib/libz.so.1'],
  ['/lib/x86_64-linux-gnu/libc.so.6', 'lib/x86_64-linux-gnu/libc.so.6'],
])('a copied program finds %s at %s', (library, path) =>
  expect(libraryPathInImage(library, { from: '/opt/conda/bin/node', to: 'usr/bin/node' })).toBe(path),
);
