import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { npmClients } from '../../../harness/npm-clients.ts';
import { repository } from '../../../harness/repository.ts';
import { succeed } from '../../../harness/run.ts';
import { cluster } from '../shared-cluster.ts';

/** Scripts are run from the folder that holds the packages they import. */
async function runScript(name: string, extension: 'mjs' | 'cjs'): Promise<string> {
  const folder = await npmClients();
  const script = join(folder, `${name}.${extension}`);
  copyFileSync(join(repository, 'tests/processes/clients/scripts', name), script);
  return succeed(process.execPath, [script], { environment: { KUBECONFIG: cluster.kubeconfig }, cwd: folder });
}

it('kubernetes-fluent-client applies, patches and watches', { timeout: 1_000_000 }, async () => {
  expect(await runScript('fluent-client', 'mjs')).toBe('DELETED\n');
});

it('an operator of @dot-i/k8s-operator is notified of new objects', { timeout: 1_000_000 }, async () => {
  const heard = runScript('operator-framework', 'cjs');
  await cluster.kubectlOk(['create', 'configmap', 'last']);
  expect(await heard).toBe('following\nADDED\n');
  await cluster.kubectlOk(['delete', 'configmap', 'last']);
});
