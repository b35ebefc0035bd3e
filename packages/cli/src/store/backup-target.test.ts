import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { encryptionConfigText } from '../state/encryption-config.ts';
import { checkBackupTargets } from './backup-target.ts';

test('the keys of a backup replace only a file of such keys', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-backup-target-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const keysFile = join(folder, 'keys');
  const check = (text) => {
    writeFileSync(keysFile, text);
    return checkBackupTargets({}, join(folder, 'new.db'), keysFile);
  };
  const keys = encryptionConfigText([{ name: 'a', secret: Buffer.alloc(32).toString('base64') }]);
  await check('');
  await check(keys);
  await expect(check(keys.replace('secrets', 'configmaps'))).rejects.toThrow('holds more than the keys of a backup');
});

test('the keys and the backup cannot be one file, also through a link', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-backup-target-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  symlinkSync('.', join(folder, 'link'));
  await expect(checkBackupTargets({}, join(folder, 'a.db'), join(folder, 'link/a.db'))).rejects.toThrow('own name');
});
