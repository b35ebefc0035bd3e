import { resources } from '@wherry/api';
import { expect, it, onTestFinished } from 'vitest';
import { World } from '../../testing/world.ts';

it("replaces the bundle of the API server's former CA, and leaves other signers alone", async () => {
  const world = new World('kube-apiserver-serving-clustertrustbundle-publisher-controller');
  onTestFinished(() => world.close());
  for (const signerName of ['kubernetes.io/kube-apiserver-serving', 'example.com/own']) {
    const metadata = { name: `${signerName.replace('/', ':')}:old` };
    await world.client.create(resources.clustertrustbundles, { metadata, spec: { signerName, trustBundle: 'old' } });
  }
  await world.run(1_000, 100);
  const bundles = world.api.list(resources.clustertrustbundles);
  expect(Object.fromEntries(bundles.map(({ metadata, spec }) => [metadata.name, spec.trustBundle]))).toEqual({
    'example.com:own:old': 'old',
    'kubernetes.io:kube-apiserver-serving:4b650e5c4785025dee7bd65e': 'CA',
  });
});
