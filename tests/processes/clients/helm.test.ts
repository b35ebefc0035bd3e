import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { npmPrograms } from '../../harness/npm-programs.ts';
import { succeed } from '../../harness/run.ts';
import { cluster } from './shared-cluster.ts';

const helm = (await npmPrograms())?.helm;

/** Helm waits for objects with client-go's informers and applies on the server's side. */
it('helm installs, upgrades, rolls back and removes its own sample chart', {
  timeout: 300_000,
  skip: helm === undefined,
}, async () => {
  const chart = join(cluster.home, 'demo');
  rmSync(chart, { recursive: true, force: true });
  const environment = { KUBECONFIG: cluster.kubeconfig, HOME: cluster.home };
  const run = (line: string) => succeed(helm ?? '', line.split(' '), { environment, cwd: cluster.home });
  const wait = '-n helm --wait --timeout 60s';
  await run('create demo');
  expect(await run(`install one ${chart} --create-namespace ${wait}`)).toContain('STATUS: deployed');
  expect(await run(`upgrade one ${chart} --set replicaCount=2 ${wait}`)).toContain('has been upgraded');
  expect(await run(`rollback one 1 ${wait}`)).toContain('Rollback was a success');
  expect(await run('history one -n helm')).toMatch(/3\s.*deployed.*Rollback to 1/);
  expect((await cluster.kubectlOk(['get', 'deployment', '-n', 'helm', '-o', 'name'])).trim()).toBe(
    'deployment.apps/one-demo',
  );
  expect(await run(`uninstall one ${wait}`)).toContain('uninstalled');
});
