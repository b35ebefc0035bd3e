// The suites `engines`, `kubelet` and `docker`, on containerd.
import { expect, it } from 'vitest';
import { officialKubectl } from '../../harness/official-kubectl.ts';
import { repository } from '../../harness/repository.ts';
import { run } from '../../harness/run.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';

it.runIf(process.getuid?.() === 0).each(['engines', 'kubelet', 'docker'])(
  'the suite %s passes on containerd',
  async (suite) => {
    // The namespaces have no network access.
    await officialKubectl();
    await unpackedPackage('docker-registry', 'bookworm');
    const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--config', `tests/containers/${suite}/vitest.config.ts`];
    const options = { cwd: repository, environment: { WHERRY_TEST_RUNTIME: 'containerd' }, timeoutMs: 1_750_000 };
    const { code, stdout, stderr } = await run(
      process.execPath,
      ['tests/lab/inside.ts', 'on-containerd', ...vitest],
      options,
    );
    expect(code, stdout + stderr).toBe(0);
  },
);
