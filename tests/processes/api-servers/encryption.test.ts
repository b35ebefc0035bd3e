import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { eventually } from '../../harness/eventually.ts';
import { officialApiServerProgram } from '../../harness/official-programs.ts';

const program = await officialApiServerProgram();
const cluster = new Cluster({ name: 'encryption', nodes: 0, port: 17_497 });
const pki = cluster.path('pki');
const up = (...flags) => cluster.wherryOk(['up', ...flags], { timeoutMs: 300_000 });
const named = (...words) => cluster.wherryOk([...words, '--name', cluster.name], { timeoutMs: 300_000 });

beforeAll(() => cluster.up(), 300_000);
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true, force: true });
});

const create = (name) => cluster.kubectlOk(['create', 'secret', 'generic', name, `--from-literal=value=${name}`]);
const read = async (name) => atob((await cluster.get(['secret', name])).data.value);

/** A backup of the current objects, without their history. */
async function backup() {
  const file = join(cluster.home, 'backup.db');
  rmSync(file, { force: true });
  await named('store', 'compact');
  const output = await named('store', 'snapshot', 'save', file);
  return { output, bytes: readFileSync(file, 'latin1') };
}

test('--secrets-encryption keeps old Secrets readable, and a rotation encrypts all with one new key', async () => {
  await create('written-before');
  await up('--secrets-encryption');
  await create('written-after');
  const first = await backup();
  expect(first.output).toContain(`cannot be read without the keys in ${pki}/encryption-config.json`);
  expect([btoa('written-before'), btoa('written-after')].map((text) => first.bytes.includes(text))).toEqual([
    true,
    false,
  ]);

  const [, key] = /^(key-\d+) encrypts all Secrets \(2\)/.exec(await named('secrets-encrypt', 'rotate-keys')) ?? [];
  expect((await named('secrets-encrypt', 'status')).match(/^key-.*/gm)).toEqual([`${key}: encrypts and decrypts`]);
  const { bytes } = await backup();
  expect(bytes.match(/k8s:enc:\w+:v1:key-\d+/g)).toEqual(Array(2).fill(`k8s:enc:secretbox:v1:${key}`));
  expect(bytes.includes(btoa('written-before'))).toBe(false);
  expect([await read('written-before'), await read('written-after')]).toEqual(['written-before', 'written-after']);
}, 600_000);

test('without its key a Secret gives an error, and is back when the key is', async () => {
  const current = join(pki, 'encryption-config.json');
  const aside = join(pki, 'aside');
  const retired = join(
    pki,
    readdirSync(pki).find((name) => name.startsWith('encryption-config.before-')),
  );
  renameSync(current, aside);
  renameSync(retired, current);
  await eventually('the old keys are loaded', async () => {
    const { stderr } = await cluster.kubectl(['get', 'secret', 'written-after']);
    expect(stderr).toContain('no matching key was found for the provided Secretbox transformer');
  });
  renameSync(aside, current);
  await eventually('the new key is loaded', async () => expect(await read('written-after')).toBe('written-after'));
}, 300_000);

test.skipIf(program === undefined)(
  'the official API server reads what ours wrote, and the other way round',
  async () => {
    const keys = (bytes) => ({ keys: [{ name: 'one', secret: Buffer.alloc(bytes, 7).toString('base64') }] });
    const config = JSON.parse(readFileSync(join(pki, 'encryption-config.json'), 'utf8'));
    config.resources.push(
      { resources: ['configmaps'], providers: [{ aescbc: keys(16) }, { identity: {} }] },
      { resources: ['*.policy'], providers: [{ aesgcm: keys(32) }] },
    );
    writeFileSync(join(pki, 'encryption-config.json'), JSON.stringify(config));
    const createAll = async (name) => {
      await create(name);
      await cluster.kubectlOk(['create', 'configmap', name]);
      await cluster.kubectlOk(['create', 'pdb', name, '--selector=a=b', '--min-available=1']);
    };
    const readAll = async (name) => (await cluster.get(['secret,configmap,pdb', name])).items.map(({ kind }) => kind);
    const kinds = ['Secret', 'ConfigMap', 'PodDisruptionBudget'];
    await up();
    await createAll('by-wherry');
    await up('--official=apiserver', `--official-dir=${dirname(program)}`);
    expect(await readAll('by-wherry')).toEqual(kinds);
    await createAll('by-official');
    await up('--official=none');
    expect(await readAll('by-official')).toEqual(kinds);
    const { bytes } = await backup();
    const stored = [...bytes.matchAll(/\/registry\/(\w+)\/default\/by-\w+.{1,30}?k8s:enc:(\w+)/gs)];
    expect(stored.map(([, resource, provider]) => `${resource} ${provider}`).sort()).toEqual(
      ['configmaps aescbc', 'poddisruptionbudgets aesgcm', 'secrets secretbox'].flatMap((each) => [each, each]),
    );
  },
  600_000,
);
