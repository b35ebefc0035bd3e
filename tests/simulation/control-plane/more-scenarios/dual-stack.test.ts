import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { service } from '../load/objects.ts';
import { inDefault, scenario } from '../scenarios/scenario.ts';

it('nodes, endpoints and load balancers have addresses of both IP families', async () => {
  const services = '--service-cluster-ip-range=10.96.0.0/16,fd00:10:96::/112';
  const ranges = [
    '--cluster-cidr=10.244.0.0/16,fd00:10:244::/56',
    '--load-balancer-cidrs=192.0.2.128/25,2001:db8::/112',
  ];
  const args = { apiserver: [services], 'controller-manager': [services, ...ranges] };
  const { client, stored, until } = await scenario({ args });
  const create = (name, more) => {
    const { metadata, spec } = service('default', name);
    return client.create(resources.services, {
      metadata,
      spec: { ...spec, ipFamilyPolicy: 'PreferDualStack', ...more },
    });
  };

  for (const name of ['n1', 'n2']) {
    await client.create(resources.nodes, { metadata: { name } });
  }
  await until(() => stored.list('Node').every(({ spec }) => spec.podCIDRs));
  expect(stored.list('Node').map(({ spec }) => [spec.podCIDR, ...spec.podCIDRs])).toEqual([
    ['10.244.0.0/24', '10.244.0.0/24', 'fd00:10:244::/64'],
    ['10.244.1.0/24', '10.244.1.0/24', 'fd00:10:244:1::/64'],
  ]);

  await create('web');
  await until(() => stored.get('ServiceAccount', 'default/default'));
  const spec = { containers: [{ name: 'main', image: 'any:1' }], nodeName: 'n1' };
  await client.create(resources.pods, { metadata: { name: 'web', ...inDefault, labels: { app: 'web' } }, spec });
  const podIPs = [{ ip: '10.244.0.5' }, { ip: 'fd00:10:244::5' }];
  const status = { phase: 'Running', podIP: '10.244.0.5', podIPs, conditions: [{ type: 'Ready', status: 'True' }] };
  await client.patch(resources.pods, 'web', { status }, { ...inDefault, subresource: 'status' });
  const published = () =>
    stored
      .list('EndpointSlice')
      .filter(({ metadata }) => metadata.labels['kubernetes.io/service-name'] === 'web')
      .map(({ addressType, endpoints }) => `${addressType} ${endpoints?.flatMap(({ addresses }) => addresses)}`)
      .sort()
      .join();
  const both = 'IPv4 10.244.0.5,IPv6 fd00:10:244::5';
  await until(() => published() === both);
  // Another controller writes the Endpoints.
  await until(() => stored.get('Endpoints', 'default/web')?.subsets !== undefined, 1);
  expect(stored.get('Endpoints', 'default/web').subsets).toMatchObject([{ addresses: [{ ip: '10.244.0.5' }] }]);
  const change = (ipFamilyPolicy) => client.patch(resources.services, 'web', { spec: { ipFamilyPolicy } }, inDefault);
  expect((await change('SingleStack')).spec.clusterIPs).toHaveLength(1);
  await until(() => published() === 'IPv4 10.244.0.5');
  await change('RequireDualStack');
  await until(() => published() === both);

  await create('lb', { type: 'LoadBalancer', ipFamilies: ['IPv6'] });
  const ingress = () => stored.get('Service', 'default/lb').status.loadBalancer.ingress;
  await until(ingress);
  expect(ingress().map(({ ip }) => ip)).toEqual(['2001:db8::', '192.0.2.128']);
});
