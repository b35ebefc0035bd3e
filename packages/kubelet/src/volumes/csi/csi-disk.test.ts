import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { silentLogger } from '@wherry/daemon';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { blockStagingPath, blockTargetPath, type CsiDisk, realCsiDisk, stagingPath, targetPath } from './csi-disk.ts';

const data = { driverName: 'd', volumeHandle: 'h', volumeLifecycleMode: 'Persistent', attached: true } as const;
const warn = vi.fn();
let root: string;
let target: string;
let mounts: string[];
let disk: CsiDisk;

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'wherry-csi-'));
  target = targetPath(root, 'p', 'pv');
  mounts = [];
  const table = async () => mounts.map((point) => ({ point, device: '8:1', root: '/' }));
  disk = realCsiDisk(root, async () => '', { ...silentLogger, warn }, table);
});
afterEach(() => rm(root, { recursive: true }));

async function put(path: string, text = ''): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text);
}

it('reads the records of targets and of staging paths, and skips damaged ones', async () => {
  const hash = 'aaa9402664f1a41f40ebbc52c9993eb66aeb366602958fdfaa283b71e64db123';
  const stored = JSON.stringify({ ...data, attached: 'true' });
  await put(join(root, 'pods/p/volumes/kubernetes.io~csi/pv/vol_data.json'), stored);
  await put(join(root, 'plugins/kubernetes.io/csi/d', hash, 'vol_data.json'), stored);
  await put(join(root, 'pods/q/volumes/kubernetes.io~csi/cut/vol_data.json'), '{"dri');
  await put(join(root, 'pods/q/volumes/kubernetes.io~csi/empty/vol_data.json'), '{}');
  expect(await disk.records()).toEqual([
    { path: target, podUid: 'p', data },
    { path: stagingPath(root, 'd', 'h'), podUid: undefined, data },
  ]);
  expect(warn).toHaveBeenCalledTimes(2);
});

it.each([
  ['is mounted', async () => mounts.push(target), 'still mounted'],
  ['holds files', () => put(join(target, 'data')), 'ENOTEMPTY'],
])('keeps the record of a path that %s', async (_, prepare, message) => {
  await disk.write({ path: target, podUid: 'p', data });
  await prepare();
  await expect(disk.remove(target)).rejects.toThrow(message);
  expect(await disk.records()).toHaveLength(1);
});

it("removes a block volume's file, and the draft of a killed kubelet", async () => {
  await disk.write({ path: target, podUid: 'p', data });
  await put(target);
  await put(join(dirname(target), 'vol_data.json.new'));
  await disk.remove(target);
  expect(existsSync(dirname(target))).toBe(false);
});

it('finds other mounts of a staged volume, but not those of another node on this machine', async () => {
  const staging = stagingPath(root, 'd', 'h');
  mounts = [staging, target, '/mnt', stagingPath('/n2', 'd', 'h'), targetPath('/n2', 'q', 'pv')];
  expect(await disk.otherMounts(staging)).toEqual([target, '/mnt']);
});

it('writes only strings, with the name under which the official kubelet finds the volume', async () => {
  await disk.write({ path: target, podUid: 'p', data });
  const stored = JSON.parse(await readFile(join(dirname(target), 'vol_data.json'), 'utf8'));
  expect(stored).toEqual({ ...data, specVolID: 'pv', attached: 'true' });
  expect(await disk.records()).toMatchObject([{ data }]);
});

it("keeps a block volume in upstream's folders, until its last path is removed", async () => {
  const records = [
    { path: blockTargetPath(root, 'p', 'pv'), podUid: 'p', data },
    { path: blockStagingPath(root, 'pv'), podUid: undefined, data },
  ];
  for (const record of records) {
    await disk.write(record);
  }
  await put(records[0].path);
  const devices = join(root, 'plugins/kubernetes.io/csi/volumeDevices');
  expect(existsSync(join(devices, 'pv/data/vol_data.json'))).toBe(true);
  expect(existsSync(join(root, 'pods/p/volumeDevices/kubernetes.io~csi/pv'))).toBe(true);
  expect(await disk.records()).toMatchObject(records);
  await disk.remove(records[0].path);
  expect(await disk.records()).toMatchObject([records[1]]);
  await disk.remove(records[1].path);
  expect(await readdir(devices, { recursive: true })).toEqual(['publish', 'staging']);
});
