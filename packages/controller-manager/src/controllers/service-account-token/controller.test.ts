import { resources, type Secret } from '@wherry/api';
import { afterEach, describe, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

const tokenSecret: Secret = {
  metadata: { name: 'robot', namespace: 'ns', annotations: { 'kubernetes.io/service-account.name': 'robot' } },
  type: 'kubernetes.io/service-account-token',
};
const account = { metadata: { name: 'robot', namespace: 'ns' } };
const stored = () => world.api.list(resources.secrets)[0];

describe('the Secret of a service account', () => {
  it('gets a token, the CA and the namespace, and keeps its existing data', async () => {
    world = new World('serviceaccount-token-controller');
    const { metadata } = await world.client.create(resources.serviceaccounts, account);
    await world.client.create(resources.secrets, tokenSecret);
    await world.run(1_000);
    const data = Object.fromEntries(
      Object.entries(stored()?.data ?? {}).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]),
    );
    expect(data).toMatchObject({ 'ca.crt': 'CA', namespace: 'ns' });
    expect(JSON.parse(Buffer.from(data['token']?.split('.')[1] ?? '', 'base64url').toString())).toEqual({
      iss: 'kubernetes/serviceaccount',
      sub: 'system:serviceaccount:ns:robot',
      'kubernetes.io/serviceaccount/namespace': 'ns',
      'kubernetes.io/serviceaccount/secret.name': 'robot',
      'kubernetes.io/serviceaccount/service-account.name': 'robot',
      'kubernetes.io/serviceaccount/service-account.uid': metadata?.uid,
    });
    const before = stored()?.metadata?.resourceVersion;
    await world.run(10_000);
    expect(stored()?.metadata?.resourceVersion).toBe(before);
  });

  it('is deleted with its ServiceAccount, even if the name is reused', async () => {
    world = new World('serviceaccount-token-controller');
    await world.client.create(resources.serviceaccounts, account);
    await world.client.create(resources.secrets, tokenSecret);
    await world.run(1_000);
    await world.client.delete(resources.serviceaccounts, 'robot', { namespace: 'ns' });
    await world.client.create(resources.serviceaccounts, account);
    await world.run(1_000);
    expect(stored()).toBeUndefined();
  });

  it('is removed from its ServiceAccount’s secrets when it is deleted', async () => {
    world = new World('serviceaccount-token-controller');
    await world.client.create(resources.serviceaccounts, {
      ...account,
      secrets: [{ name: 'robot' }, { name: 'other' }],
    });
    await world.client.create(resources.secrets, tokenSecret);
    await world.run(1_000);
    await world.client.delete(resources.secrets, 'robot', { namespace: 'ns' });
    await world.run(1_000);
    expect(world.api.list(resources.serviceaccounts)[0]?.secrets).toEqual([{ name: 'other' }]);
  });

  it('is deleted if its ServiceAccount does not exist', async () => {
    world = new World('serviceaccount-token-controller');
    await world.client.create(resources.secrets, tokenSecret);
    await world.run(1_000);
    expect(stored()).toBeUndefined();
  });
});
