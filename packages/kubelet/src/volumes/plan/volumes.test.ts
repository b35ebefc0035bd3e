import type { Container, PersistentVolume, Pod } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { mountAt, parseMountTable, reachableMounts } from '../../host/plan/mount-table.ts';
import { memoryBytes } from '../empty-dir.ts';
import { capabilityOf, changesGroup, persistentSource } from './csi-request.ts';
import { subPathOf } from './sub-path.ts';
import { volumeModeMismatch, volumeUse } from './volume-use.ts';

const container = (more: Partial<Container>): Container => ({ name: 'c', ...more });
const pod = (...containers: readonly Container[]): Pod => ({ spec: { containers } });

describe('the table of mounts', () => {
  const table = parseMountTable(
    [
      '22 1 254:0 / / rw,relatime - ext4 /dev/vda rw',
      '90 22 254:0 /a\\040b /data rw shared:7 - ext4 /dev/vda rw',
      '91 90 0:50 / /data/in rw master:7 - tmpfs tmpfs rw',
    ].join('\n'),
  );
  it.each([
    ['/data/in/x', '/data/in', false, true],
    ['/data/other', '/data', true, false],
    ['/database', '/', false, false],
  ])('%s is on %s', (path, point, shared, follows) => {
    expect(mountAt(table, path)).toMatchObject({ point, shared, follows });
  });
  it('has names with spaces', () => expect(table[1]?.root).toBe('/a b'));

  // Each mount is its ID, its parent's and its point.
  it.each([
    ['below a later mount', ['2 1 /pods/a', '3 2 /pods/a/in', '4 1 /pods', '5 4 /pods/b'], ['4', '5']],
    ['below a mount that has another on top', ['2 1 /pods', '3 2 /pods/a', '4 2 /pods'], ['2', '4']],
    ['none beside a mount with a similar name', ['2 1 /pods2/a', '3 1 /pods'], ['2', '3']],
    ['none below a mount on the root', ['2 1 /pods', '3 1 /'], ['2', '3']],
  ])('leaves out the mounts that no path leads to: %s', (_, mounts, kept) => {
    const lines = ['1 1 /', ...mounts].map((mount) => `${mount.replace(' /', ' 0:1 / /')} rw - tmpfs tmpfs rw`);
    expect(reachableMounts(parseMountTable(lines.join('\n'))).map(({ id }) => id)).toEqual(['1', ...kept]);
  });
});

describe('a volume in memory', () => {
  const limited = container({ resources: { limits: { memory: '10' } } });
  it.each<readonly [string, Pod, number, number]>([
    ['is as large as it may be', pod(container({})), 5, 5],
    ['is no larger than the pod', pod(limited, limited), 50, 20],
    ['is no larger than the node', pod(container({}), limited), 0, 100],
    [
      'counts a sidecar’s limit',
      { spec: { containers: [limited], initContainers: [{ ...limited, restartPolicy: 'Always' }] } },
      0,
      20,
    ],
    [
      'is unlimited by an init container without a limit',
      { spec: { containers: [limited], initContainers: [container({})] } },
      0,
      100,
    ],
    [
      'is no larger than a pod-level limit',
      { spec: { containers: [container({})], resources: { limits: { memory: '30' } } } },
      0,
      30,
    ],
  ])('%s', (_, one, limit, expected) => {
    expect(memoryBytes(one, limit, 100)).toBe(expected);
  });
});

describe('a subPath', () => {
  const lookUp = (name: string) => ({ POD: 'p', UP: '..', ROOT: '/tmp' })[name];
  const part = (subPathExpr: string) => subPathOf({ name: 'v', mountPath: '/v', subPathExpr }, lookUp);
  it('applies beside an empty subPathExpr', () => {
    expect(subPathOf({ name: 'v', mountPath: '/v', subPath: 'a', subPathExpr: '' }, lookUp)).toBe('a');
  });
  it('may be named by variables', () => expect(part('logs/$(POD)')).toBe('logs/p'));
  it.each([
    ['$(NOBODY)/$(ALSO)', 'missing value for ALSO, NOBODY'],
    ['$(ROOT)', 'error SubPath `/tmp` must not be an absolute path'],
    ['$(UP)/x', "unable to provision SubPath `../x`: must not contain '..'"],
  ])('%s is refused', (text, message) => {
    expect(() => part(text)).toThrow(message);
  });
});

describe('the volumes that containers use', () => {
  const use = volumeUse({
    spec: {
      initContainers: [container({ volumeMounts: [{ name: 'a', mountPath: '/a' }] })],
      containers: [container({ volumeDevices: [{ name: 'b', devicePath: '/b' }] })],
    },
  });
  it('counts init containers too', () => expect([...use.asFiles, ...use.asDevice]).toEqual(['a', 'b']));
  it.each([
    ['a', undefined, undefined],
    ['a', 'Block', 'volume a has volumeMode Block, but is specified in volumeMounts'],
    ['b', 'Block', undefined],
    ['b', 'Filesystem', 'volume b has volumeMode Filesystem, but is specified in volumeDevices'],
  ])('%s as %s: %s', (name, mode, expected) => {
    expect(volumeModeMismatch(name, mode, use)).toBe(expected);
  });
});

describe('CSI requests', () => {
  const volume = (spec: PersistentVolume['spec'], fsType?: string): PersistentVolume => ({
    spec: { csi: { driver: 'd', volumeHandle: 'h', ...(fsType !== undefined && { fsType }) }, ...spec },
  });
  const source = (one: PersistentVolume, readOnly = false) => {
    const found = persistentSource(one, readOnly);
    if (found === undefined) {
      throw new Error('no CSI source');
    }
    return found;
  };
  it('names the requested access mode', () => {
    const shared = volume({ accessModes: ['ReadWriteMany'], mountOptions: ['noatime'] }, 'xfs');
    expect(capabilityOf(source(shared))).toEqual({
      mount: { fsType: 'xfs', mountFlags: ['noatime'] },
      accessMode: { mode: 5 },
    });
    expect(capabilityOf(source(volume({ volumeMode: 'Block' })))).toEqual({ block: {}, accessMode: { mode: 1 } });
  });
  it.each<readonly [string, PersistentVolume, boolean, string | undefined, boolean]>([
    ['a file system for one node', volume({ accessModes: ['ReadWriteOnce'] }, 'ext4'), false, undefined, true],
    ['a volume of unknown type', volume({ accessModes: ['ReadWriteOnce'] }), false, undefined, false],
    ['a shared one', volume({ accessModes: ['ReadWriteMany'] }, 'nfs'), false, undefined, false],
    ['a shared one whose driver wants it', volume({ accessModes: ['ReadWriteMany'] }), false, 'File', true],
    ['one whose driver does it itself', volume({ accessModes: ['ReadWriteOnce'] }, 'ext4'), false, 'None', false],
    ['a read-only one', volume({ accessModes: ['ReadWriteOnce'] }, 'ext4'), true, 'File', false],
  ])('the group of %s is changed or not', (_, one, readOnly, fsGroupPolicy, expected) => {
    const driver = fsGroupPolicy === undefined ? undefined : { spec: { fsGroupPolicy } };
    expect(changesGroup(source(one, readOnly), driver)).toBe(expected);
  });
});
