// Wherry's daemons know each flag of the official programs, so that none is called unknown.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { daemonFile } from '../../harness/daemon-file.ts';
import { officialFolder } from '../../harness/official-programs.ts';

const programs = await officialFolder([
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
  'kube-proxy',
]);

async function flagsOf(program: string, ...args: readonly string[]): Promise<readonly string[]> {
  const { stdout } = await promisify(execFile)(program, [...args, '--help']);
  return stdout.match(/(?<=^ {2,6}(?:-\w, )?--)[\w-]+/gm) ?? [];
}

// The last column has the flags that the official `--help` hides because they are deprecated.
test.skipIf(programs === undefined).each([
  ['kube-apiserver', 'apiserver', 'audit-webhook-batch-initial-backoff kubelet-port kubelet-read-only-port'],
  ['kube-controller-manager', 'controller-manager', 'allow-untagged-cloud node-sync-period'],
  ['kube-scheduler', 'scheduler', ''],
  ['kubelet', 'kubelet', ''],
  ['kube-proxy', 'proxy', 'healthz-port metrics-port'],
])('each flag of %s is known', async (program, daemon, further) => {
  const official = await flagsOf(join(programs, program));
  const own = await flagsOf(process.execPath, await daemonFile(daemon));
  expect(official).toContain('feature-gates');
  const unknown = [...official, ...(further.match(/\S+/g) ?? [])].filter((flag) => !own.includes(flag));
  expect(unknown).toEqual(['help']);
});
