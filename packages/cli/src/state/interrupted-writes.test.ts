// Steps of several writes, stopped at each. tests/processes/recovery does the same to whole commands.
import { promises as fs, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { clusterLayout } from '@wherry/clusters/home';
import { seededRandom } from '@wherry/daemon';
import { ensureTree } from '@wherry/pki';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { defaultPorts } from './config.ts';
import { finishDataSwitch, switchData } from './data-switch.ts';
import {
  addEncryptionKeys,
  encryptionConfigText,
  ensureEncryptionConfig,
  keptKeys,
  keysInFile,
  newEncryptionKey,
  usesEncryption,
  writeEncryptionKeys,
} from './encryption-config.ts';
import { readConfig, writeConfig } from './stored-config.ts';

let [home, layout] = [];
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'wherry-interrupted-'));
  layout = clusterLayout(home, 'x');
});
afterEach(() => rmSync(home, { recursive: true }));

const config = {
  name: 'x',
  stores: 3,
  apiservers: 1,
  nodes: 0,
  runtime: 'docker',
  profile: 'fast',
  ports: defaultPorts,
};
const [old, next] = [1, 2].map((seed) => newEncryptionKey(seededRandom(seed), seed));

/** Runs `work` with a disk that takes no rename from the first on, then from the second on, and so on. */
async function atEachRename({ prepare, work, check }) {
  const { rename } = fs;
  for (let allowed = 0; ; allowed++) {
    rmSync(layout.folder, { recursive: true, force: true });
    await prepare();
    let left = allowed;
    const spy = vi.spyOn(fs, 'rename').mockImplementation(async (from, to) => {
      if (left-- <= 0) {
        throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
      }
      await rename(from, to);
    });
    syncBuiltinESMExports();
    const [{ status }] = await Promise.allSettled([work()]);
    spy.mockRestore();
    syncBuiltinESMExports();
    await check();
    if (status === 'fulfilled') {
      return allowed;
    }
  }
}

test('members have all their old data or all their new data, and cluster.json agrees', async () => {
  const names = ['store-1', 'store-2', 'store-3'];
  const contents = (suffix) => names.map((name) => readFileSync(join(layout.data, name + suffix, 'file'), 'utf8'));
  const steps = await atEachRename({
    async prepare() {
      await writeConfig(layout, { ...config, storeMembers: ['store-2'] });
      for (const path of names.flatMap((name) => [name, `${name}.new`])) {
        mkdirSync(join(layout.data, path), { recursive: true });
        writeFileSync(join(layout.data, path, 'file'), path.endsWith('.new') ? 'new' : 'old');
      }
    },
    work() {
      const renames = names.flatMap((name) => [
        { from: name, to: `${name}.old` },
        { from: `${name}.new`, to: name },
      ]);
      return switchData(layout, { renames, config });
    },
    async check() {
      await finishDataSwitch(layout);
      const isNew = readConfig(layout).storeMembers === undefined;
      expect(contents('')).toEqual(Array(3).fill(isNew ? 'new' : 'old'));
      expect(contents(isNew ? '.old' : '')).toEqual(Array(3).fill('old'));
    },
  });
  expect(steps).toBe(9);
});

test('a key leaves the configuration only when it is kept', async () => {
  const steps = await atEachRename({
    prepare() {
      mkdirSync(layout.pki, { recursive: true });
      writeFileSync(layout.encryptionConfig, encryptionConfigText([old]));
    },
    work: () => writeEncryptionKeys(layout, [next]),
    check() {
      const [inForce] = keysInFile(layout.encryptionConfig);
      if (inForce.name !== old.name) {
        expect(keptKeys(layout)).toEqual([next, old]);
      }
    },
  });
  expect(steps).toBe(3);
});

test('a CA is finished by the next run', async () => {
  await ensureTree(layout.pki, [], 0);
  const others = join(home, 'others');
  await fs.cp(layout.pki, others, { recursive: true, filter: (path) => !/pki\/ca\./.test(path) });
  const steps = await atEachRename({
    prepare: () => fs.cp(others, layout.pki, { recursive: true }),
    work: () => ensureTree(layout.pki, [], 0),
    async check() {
      await ensureTree(layout.pki, [], 0);
      expect(await ensureTree(layout.pki, [], 0)).toEqual([]);
    },
  });
  expect(steps).toBe(2);
});

test.each([
  ['missing', (path) => rmSync(path)],
  ['empty', (path) => writeFileSync(path, '')],
  ['cut off', (path) => writeFileSync(path, readFileSync(path).subarray(0, 200))],
])('an encryption configuration that is %s is written anew, with the newest key first', async (_, damage) => {
  await writeEncryptionKeys(layout, [old]);
  await writeEncryptionKeys(layout, [next]);
  damage(layout.encryptionConfig);
  expect(usesEncryption(layout, false, false)).toBe(true);
  expect(await ensureEncryptionConfig(layout, () => expect.unreachable())).toBe('repaired');
  expect(readFileSync(layout.encryptionConfig, 'utf8')).toBe(encryptionConfigText([next, old]));
});

test("added keys only decrypt, and a user's configuration is left alone", async () => {
  await writeEncryptionKeys(layout, [next]);
  expect(await addEncryptionKeys(layout, [old, next])).toEqual([old]);
  expect(keysInFile(layout.encryptionConfig)).toEqual([next, old]);
  writeFileSync(layout.encryptionConfig, 'kind: EncryptionConfiguration\n');
  expect(await addEncryptionKeys(layout, [old])).toEqual([]);
  expect(await ensureEncryptionConfig(layout, () => expect.unreachable())).toBe('unchanged');
});
