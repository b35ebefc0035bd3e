import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { repository } from '../../harness/repository.ts';
import { run } from '../../harness/run.ts';
import { testFolder } from '../../harness/test-folder.ts';

const folder = testFolder('with-controllers');
const wherry = join(repository, 'wherry');

const removeFolder = () => rmSync(folder, { recursive: true, force: true });
afterAll(removeFolder);
beforeAll(() => {
  removeFolder();
  mkdirSync(join(folder, 'config/crd/bases'), { recursive: true });
  writeFileSync(join(folder, 'config/crd/kustomization.yaml'), 'resources: []\n');
});

/** In the script, `$0` is wherry. */
const withCluster = (flags, script) =>
  run(wherry, ['with-cluster', ...flags.split(' '), '--', 'sh', '-ec', script, wherry], {
    cwd: folder,
    environment: { WHERRY_HOME: join(folder, 'home') },
  });

test.each([
  '--controllers none',
  '--controller-managers 0 --schedulers 0',
  '--kube-controller-manager-arg controllers=-job-controller',
])('with %s a pod is admitted, and no ServiceAccount is made', async (flags) => {
  const script = '"$0" run a --image=any; "$0" status >&2; "$0" get serviceaccounts -o name';
  expect(await withCluster(flags, script)).toMatchObject({ code: 0, stdout: 'pod/a created\n' });
});

test('only the chosen controllers run, and those that a node needs', async () => {
  const script = `exec 3>&1 >&2
    "$0" create deployment a --image=any
    "$0" run b --image=any
    "$0" wait pod/b --for=condition=Ready --timeout=2m
    "$0" create namespace c
    "$0" delete namespace c
    "$0" get replicasets,pods -o name >&3`;
  const flags = '--controllers namespace --hollow-nodes 1';
  expect(await withCluster(flags, script)).toMatchObject({ code: 0, stdout: 'pod/b\n' });
});

test.each([
  ['-f config/crd', 'for the plain manifests name config/crd/bases; otherwise build it with -k'],
  ['--hollow-nodes 1 --controller-managers 0', 'Cannot start nodes without node-ipam-controller'],
])('%s is refused', async (flags, message) => {
  expect(await withCluster(flags, 'true')).toMatchObject({ code: 125, stderr: expect.stringContaining(message) });
});
