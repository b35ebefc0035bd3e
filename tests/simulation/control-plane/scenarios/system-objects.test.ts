import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { inDefault, scenario } from './scenario.ts';

it('the API server creates its own objects again when they are deleted', async () => {
  const { client, stored, until } = await scenario({ hollowNodes: 1 });
  /** Deletes an object, and waits for another of the same name. */
  async function replaced(resource, namespace, name, secondsMax) {
    const current = () => stored.get(resource.kind, namespace === undefined ? name : `${namespace}/${name}`);
    const { uid } = current().metadata;
    await client.delete(resource, name, { namespace });
    await until(() => current() !== undefined && current().metadata.uid !== uid, secondsMax);
    return current();
  }

  const service = await replaced(resources.services, 'default', 'kubernetes', 11);
  expect(service.spec.clusterIP).toBe('10.96.0.1');
  await until(() => stored.get('Endpoints', 'default/kubernetes')?.subsets?.length === 1, 11);
  expect(await client.get(resources.endpointslices, 'kubernetes', inDefault)).toHaveProperty('endpoints.length', 1);

  const trust = await replaced(resources.configmaps, 'kube-system', 'extension-apiserver-authentication', 1);
  expect(trust.data).toHaveProperty('client-ca-file');

  await replaced(resources.namespaces, undefined, 'kube-node-lease', 75);
  await until(() => stored.get('Lease', 'kube-node-lease/hollow-node-1') !== undefined);

  // Its finalizer would keep it for as long as a Service has an address of its range.
  const { uid } = stored.get('ServiceCIDR', 'kubernetes').metadata;
  await client.delete(resources.servicecidrs, 'kubernetes');
  await client.patch(resources.servicecidrs, 'kubernetes', { metadata: { finalizers: null } });
  await until(() => ![undefined, uid].includes(stored.get('ServiceCIDR', 'kubernetes')?.metadata.uid), 11);
});
