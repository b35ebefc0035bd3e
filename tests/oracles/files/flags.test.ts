// Wherry's daemons know each flag of the official programs, so that none is called unknown.
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { officialComponents } from '../../../packages/cli/src/state/official.ts';
import { condaPrograms } from '../../harness/conda-programs.ts';
import { daemonFile } from '../../harness/daemon-file.ts';

const programs = await condaPrograms([officialComponents.apiserver.conda]);

async function flagsOf(program: string, ...args: readonly string[]): Promise<readonly string[]> {
  const { stdout } = await promisify(execFile)(program, [...args, '--help']);
  return stdout.match(/(?<=^ {2,6}(?:-\w, )?--)[\w-]+/gm) ?? [];
}

// The last column has the flags that the official `--help` hides because they are deprecated, and those that are new in v1.35.
test.skipIf(programs === undefined).each([
  ['kube-apiserver', 'apiserver', 'audit-webhook-batch-initial-backoff kubelet-port kubelet-read-only-port'],
  [
    'kube-controller-manager',
    'controller-manager',
    'allow-untagged-cloud node-sync-period concurrent-device-taint-eviction-syncs controller-shutdown-timeout',
  ],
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
