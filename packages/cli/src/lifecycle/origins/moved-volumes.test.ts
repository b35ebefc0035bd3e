import { PROVISIONED_BY } from '@wherry/api';
import { layoutAt } from '@wherry/clusters/home';
import { expect, test } from 'vitest';
import { withMovedPaths } from '../../state/former-place.ts';
import { correctedPath } from './moved-volumes.ts';

const places = { layout: layoutAt('/new/c'), formerFolders: ['/old/c'], nodes: ['node-1'] };
const provisioned = (path, node) => ({
  metadata: { annotations: { [PROVISIONED_BY]: 'wherry.io/local-path' } },
  spec: {
    local: { path },
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions: [{ values: [node] }] }] } },
  },
});

test.each([
  ['in the former folder', provisioned('/old/c/data/local-path/pvc-1', 'node-1'), '/new/c/data/local-path/pvc-1'],
  ['from a backup', provisioned('/other/data/local-path/pvc-1', 'node-1'), '/new/c/data/local-path/pvc-1'],
  ['in this folder', provisioned('/new/c/data/local-path/pvc-1', 'node-1'), undefined],
  ['of a joined host', provisioned('/other/data/local-path/pvc-1', 'host-2'), undefined],
  ["of the user's, in the former folder", { spec: { hostPath: { path: '/old/c/mine' } } }, '/new/c/mine'],
  ["of the user's, beside it", { spec: { local: { path: '/old/c2/data/local-path/pvc-1' } } }, undefined],
  ['without a path', { spec: { nfs: { path: '/old/c/export' } } }, undefined],
])('the path of a volume %s', (_, volume, wanted) => {
  expect(correctedPath(volume, places)).toBe(wanted);
});

test('the paths in flags follow the folder', () => {
  const apiserver = { a: '/old (1)/c/log', b: '/old (1)/c2/log', c: '/old (1)/c/a,/old (1)/c/b', d: '/x/old (1)/c' };
  const config = { name: 'c', extraFlags: { apiserver }, etcd: { servers: [], cafile: '/old (1)/c/ca' } };
  expect(withMovedPaths(config, '/old (1)/c', '/$&')).toEqual({
    name: 'c',
    extraFlags: { apiserver: { ...apiserver, a: '/$&/log', c: '/$&/a,/$&/b' } },
    etcd: { servers: [], cafile: '/$&/ca' },
  });
});
