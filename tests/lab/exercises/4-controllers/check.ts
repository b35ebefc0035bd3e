import { expect, test } from 'vitest';
import { simulatedCluster } from '../cluster.ts';

const { run } = await simulatedCluster({ nodes: 0 });

const deploy = (name) => run(`kubectl create deployment ${name} --image wherry/echo:1 --replicas 0`);
const ask = (name) => run(`kubectl annotate deployment ${name} example.com/own-account=true`);
/** The metadata of the ServiceAccount a few seconds later; undefined if there is none. */
async function account(name) {
  const text = await run(`sleep 5 && kubectl get serviceaccount ${name} --ignore-not-found -o json`);
  return text === '' ? undefined : JSON.parse(text).metadata;
}

test('a Deployment has its account just while it has the annotation', async () => {
  await deploy('a');
  expect(await account('a')).toBeUndefined();
  await ask('a');
  expect(await account('a')).toMatchObject({ ownerReferences: [{ kind: 'Deployment', name: 'a', controller: true }] });
  await run('kubectl annotate deployment a example.com/own-account-');
  expect(await account('a')).toBeUndefined();
});

test('an account that is deleted comes back, and goes with its Deployment', async () => {
  await deploy('b');
  await ask('b');
  expect(await account('b')).toBeDefined();
  await run('kubectl delete serviceaccount b --wait=false');
  expect(await account('b')).toBeDefined();
  await run('kubectl delete deployment b');
  expect(await account('b')).toBeUndefined();
});

test("another's account of the same name is left alone", async () => {
  await deploy('other');
  const uid = await run('kubectl get deployment other -o jsonpath={.metadata.uid}');
  const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name: 'other', uid, controller: true }];
  await run('kubectl create -f manifest.json', {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: 'c', ownerReferences },
  });
  const before = await account('c');
  await deploy('c');
  await ask('c');
  expect(await account('c')).toEqual(before);
  await run('kubectl annotate deployment c example.com/own-account-');
  expect(await account('c')).toEqual(before);
});

test('so is an account that has no owner', async () => {
  await run('kubectl create serviceaccount f');
  const before = await account('f');
  await deploy('f');
  expect(await account('f')).toEqual(before);
});

test('only the value "true" asks for an account', async () => {
  await deploy('g');
  await run('kubectl annotate deployment g example.com/own-account=false');
  expect(await account('g')).toBeUndefined();
});

test("the account is in its Deployment's namespace", async () => {
  await run('kubectl create namespace shop');
  await deploy('h --namespace shop');
  await ask('h --namespace shop');
  expect(await account('h --namespace shop')).toBeDefined();
});

test('what happened while the controller-manager was down is made up for', async () => {
  await deploy('d');
  await deploy('e');
  await ask('e');
  expect(await account('e')).toBeDefined();
  await run('wherry daemon kill controller-manager');
  await ask('d');
  await run('kubectl annotate deployment e example.com/own-account-');
  await run('wherry daemon start controller-manager && sleep 30');
  expect([await account('d'), await account('e')]).toEqual([expect.anything(), undefined]);
});
