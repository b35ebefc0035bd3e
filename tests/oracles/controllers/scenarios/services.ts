import type { Scenario } from '../play.ts';
import { containers, node, object, pod, service, slowStop } from './manifests.ts';

const serving = (containerPort: number, image = 'ready') =>
  containers(image, { ports: [{ name: 'http', containerPort }] });
const endpoints = (name: string, subsets: object[], metadata = {}) => object('Endpoints', name, { subsets }, metadata);
const addresses = (...ips: string[]) => ips.map((ip) => ({ ip }));

export const services: Record<string, Scenario> = {
  'service-new': {
    async play(p) {
      await p.create(service('web', {}), pod('a', 'web'));
      await p.settle('Endpoints web:subsets.0.addresses.0.targetRef.name=a');
    },
  },
  'service-kinds': {
    async play(p) {
      const sidecar = {
        name: 'side',
        image: 'x',
        restartPolicy: 'Always',
        ports: [{ name: 'http', containerPort: 9 }],
      };
      await p.create(
        pod('a', 'web', { ...serving(8080), hostname: 'a', subdomain: 'headless' }),
        pod('b', 'web', serving(8081, 'unready')),
        pod('no-port', 'web'),
        pod('sidecar', 'web', { initContainers: [sidecar] }),
        pod('stopping', 'web', serving(8080), slowStop),
        pod('pending', 'web', containers('pending')),
        pod('ended', 'web', containers('exit-0')),
      );
      await p.settle();
      const udp = { name: 'dns', port: 53, protocol: 'UDP', appProtocol: 'dns' };
      await p.create(
        service(
          'unnamed',
          {},
          { labels: { team: 'a', 'kubernetes.io/service-name': 'x' }, annotations: { note: 'b' } },
        ),
        service('named', { ports: [{ name: 'http', port: 80, targetPort: 'http' }, udp] }),
        service('only-named', { ports: [{ port: 80, targetPort: 'http' }] }),
        service('headless', { clusterIP: 'None' }),
        service('portless', { clusterIP: 'None', ports: [] }),
        service('unready', { publishNotReadyAddresses: true }),
        service('external', { type: 'ExternalName', externalName: 'example.com' }),
        service('empty', { selector: { app: 'none' } }),
        service('a'.repeat(63), { type: 'NodePort' }),
      );
      await p.settle();
      await p.delete('Pod/stopping');
      await p.settle();
      await p.setPods(/^a/, 1, 'exit-1');
      await p.settle();
    },
  },
  'service-changes': {
    async play(p) {
      await p.create(pod('a', 'web'), ...['web', 'named', 'gone'].map((name) => service(name, {})));
      await p.settle();
      await p.patch('Endpoints/web', { metadata: { labels: { by: 'hand' }, annotations: { by: 'hand' } } });
      await p.patch('Service/web', { metadata: { labels: { team: 'a' } }, spec: { ports: [{ port: 81 }] } });
      await p.delete('Service/gone');
      await p.settle();
      await p.patch('Service/web', { spec: { selector: null } });
      await p.patch('Service/named', { spec: { type: 'ExternalName', externalName: 'example.com' } });
      await p.settle();
      await p.patch('Service/web', { spec: { selector: { app: 'none' } } });
      await p.settle();
    },
  },
  'service-mirroring': {
    async play(p) {
      const one = [{ addresses: addresses('10.3.0.1'), ports: [{ port: 80 }] }];
      const names = ['mixed', 'portless', 'skipped', 'leader', 'empty', 'twice'];
      const annotations = { note: 'b', 'kubectl.kubernetes.io/last-applied-configuration': '{}' };
      const detailed = { ip: '10.3.0.3', hostname: 'h', nodeName: 'shared', targetRef: { kind: 'Pod', name: 'p' } };
      await p.create(
        ...names.map((name) => service(name, { selector: undefined })),
        endpoints(
          'mixed',
          [
            {
              addresses: [...addresses('10.3.0.1', 'fd00::1'), detailed],
              notReadyAddresses: addresses('10.3.0.2'),
              ports: [{ name: 'a', port: 1, appProtocol: 'h2' }],
            },
            { addresses: addresses('10.3.0.1'), ports: [{ name: 'b', port: 2 }] },
          ],
          { labels: { team: 'a' }, annotations },
        ),
        endpoints('portless', [{ addresses: addresses('10.3.0.1') }]),
        endpoints('skipped', one, { labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' } }),
        endpoints('leader', one, { annotations: { 'control-plane.alpha.kubernetes.io/leader': 'x' } }),
        endpoints('empty', []),
        endpoints('twice', [...one, ...one, { notReadyAddresses: addresses('10.3.0.1'), ports: [{ port: 80 }] }]),
        endpoints('no-service', one),
      );
      await p.settle();
      await p.patch('Endpoints/mixed', { subsets: one, metadata: { labels: null } });
      await p.delete('Service/portless');
      await p.patch('Service/twice', { spec: { selector: { app: 'none' } } });
      await p.settle();
    },
  },
  'service-zones': {
    alone: true,
    async play(p) {
      for (const zone of ['a', 'b']) {
        const nodeName = `${p.name}.${zone}`;
        await p.create(node(nodeName, {}, { 'topology.kubernetes.io/zone': zone }), pod(zone, 'web', { nodeName }));
      }
      await p.settle();
      const auto = { annotations: { 'service.kubernetes.io/topology-mode': 'Auto' } };
      await p.create(
        ...['PreferClose', 'PreferSameZone', 'PreferSameNode'].map((trafficDistribution) =>
          service(trafficDistribution.toLowerCase(), { trafficDistribution }),
        ),
        service('auto', {}, auto),
      );
      await p.settle();
      await p.setPods(/b/, 1, 'unready');
      await p.settle();
    },
  },
};
