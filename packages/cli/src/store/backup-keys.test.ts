import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ClusterLayout, clusterLayout } from '@wherry/clusters/home';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ENCRYPTED_VALUE, findBackupKeys } from './backup-keys.ts';

const key = { name: 'key-1', secret: Buffer.alloc(32).toString('base64') };
let home: string;
let layout: ClusterLayout;
let warnings: string[];
const context = { terminal: { err: (line: string) => warnings.push(line) } };

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'wherry-keys-'));
  layout = clusterLayout(home, 'a');
  mkdirSync(layout.pki, { recursive: true });
  warnings = [];
});
afterEach(() => rmSync(home, { recursive: true }));

test('a missing key fails the restore, unless the user accepts that', () => {
  const find = (mayLack: boolean) => findBackupKeys(context, layout, ['key-1', 'key-2'], [key], mayLack);
  expect(() => find(false)).toThrow(/without the key key-2\. Give --keys-file .* --skip-key-check/);
  expect(find(true)).toEqual([key]);
  expect(warnings).toEqual([expect.stringContaining('key-2')]);
});

test("a configuration of the user's must have the key itself", () => {
  const yaml = 'kind: EncryptionConfiguration\nresources:\n- providers:\n  - aescbc:\n      keys:\n      - name: own\n';
  writeFileSync(layout.encryptionConfig, yaml);
  expect(findBackupKeys(context, layout, ['own'], [], false)).toEqual([]);
  expect(() => findBackupKeys(context, layout, ['key-1'], [key], false)).toThrow(
    `Add it to ${layout.encryptionConfig}`,
  );
});

test.each(['secretbox:v1', 'aescbc:v1', 'aesgcm:v1', 'kms:v2'])('a value of %s names its key', (provider) => {
  expect(new RegExp(ENCRYPTED_VALUE).exec(`k8s:enc:${provider}:own:data`)?.[1]).toBe('own');
});
