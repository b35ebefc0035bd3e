import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isolationWarnings } from './isolation.ts';

test('a flag that leads out of the cluster is named', async () => {
  expect(await isolationWarnings({ kind: 'kubelet', flags: [] }, ['max-pods', 'pod-logs-dir'])).toEqual([
    'the flag --pod-logs-dir replaces a setting that keeps the kubelet inside its cluster',
  ]);
});

test.each([
  [{ kind: 'proxy' }, 'clientConnection: { kubeconfig: /other }', [expect.stringContaining('replaces a setting')]],
  [{ kind: 'scheduler' }, 'clientConnection: { kubeconfig: /own }', []],
  [{ kind: 'scheduler' }, 'profiles: []', []],
  [{ kind: 'scheduler' }, ': [', []],
  [{ kind: 'scheduler', official: {} }, 'profiles: []', [expect.stringContaining('kubeconfig to /own')]],
])('%j with the file %s', async (spec, text, warnings) => {
  const folder = mkdtempSync(join(tmpdir(), 'wherry-isolation-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'file'), text);
  const flags = ['--kubeconfig=/own', `--config=${folder}/file`];
  expect(await isolationWarnings({ ...spec, flags }, ['config'])).toEqual(warnings);
});
