import { describe, expect, it } from 'vitest';
import { folderNames, sliceNames } from './cgroup-names.ts';

describe('names of a pod’s cgroup', () => {
  it.each([
    {
      kind: 'folders',
      names: folderNames('/wherry/lab/node-1'),
      name: '/wherry/lab/node-1/kubepods/burstable/poda-b',
      folder: '/wherry/lab/node-1/kubepods/burstable/poda-b',
    },
    {
      kind: 'slices',
      names: sliceNames(['wherry', 'node-1']),
      name: 'wherry-node_1-kubepods-burstable-poda_b.slice',
      folder:
        '/wherry.slice/wherry-node_1.slice/wherry-node_1-kubepods.slice/wherry-node_1-kubepods-burstable.slice/wherry-node_1-kubepods-burstable-poda_b.slice',
    },
  ])('as $kind', ({ names, name, folder }) => {
    expect(names.name('kubepods/burstable/poda-b')).toBe(name);
    expect(names.folder(name)).toBe(folder);
    expect(names.podUid(folder.slice(folder.lastIndexOf('/') + 1))).toBe('a-b');
    expect(names.podUid('cpuset')).toBeUndefined();
    expect(names.podUid(names.name('kubepods/burstable').split('/').at(-1) ?? '')).toBeUndefined();
  });
});
