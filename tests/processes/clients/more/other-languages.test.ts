import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { ensurePackages } from '../../../harness/debian.ts';
import { officialKubectl } from '../../../harness/official-kubectl.ts';
import { repository } from '../../../harness/repository.ts';
import { run, succeed } from '../../../harness/run.ts';
import { unpackedPackage } from '../../../harness/unpacked-package.ts';
import { cluster } from '../shared-cluster.ts';

/** Each script prints `ok` and the step after each check, and exits with an error at the first failure. */
it.each([
  ['python', '/usr/bin/python3', 'python3-kubernetes', ['typed objects', 'watch', 'dynamic client', 'leader election']],
  ['ruby', '/usr/bin/ruby', 'ruby-kubeclient', ['watch and write', 'apply and errors']],
])('the client for %s', { timeout: 300_000 }, async (language, program, packageName, done) => {
  await ensurePackages([packageName]);
  expect(existsSync(program)).toBe(true);
  const script = join(repository, 'tests/processes/clients/scripts', `${language}-client`);
  const environment = { KUBECONFIG: cluster.kubeconfig };
  const text = await succeed(program, [script], { environment, timeoutMs: 120_000 });
  expect(text.trim().split('\n')).toEqual(done.map((what) => `ok ${what}`));
});

it('kubetail finds a pod by its name and shows its logs', { timeout: 180_000 }, async () => {
  const kubetail = join(await unpackedPackage('kubetail', 'bookworm'), 'usr', 'bin', 'kubetail');
  await cluster.kubectlOk(['create', 'deployment', 'talker', '--image=talker']);
  await cluster.kubectlOk(['rollout', 'status', 'deployment/talker', '--timeout=60s']);
  const environment = {
    KUBECONFIG: cluster.kubeconfig,
    HOME: cluster.home,
    PATH: `${dirname(await officialKubectl())}:${process.env['PATH']}`,
  };
  // kubetail ends by killing its whole process group, so it needs a group of its own.
  const line = ['--wait', kubetail, 'talker', '--follow', 'false', '--since', '1h', '--colored-output', 'false'];
  const { stdout } = await run('setsid', line, { environment });
  expect(stdout.match(/\[talker-\S+\].*started/g)).toHaveLength(1);
  await cluster.kubectlOk(['delete', 'deployment', 'talker']);
});
