import type { ApiRequest } from '../api-client.ts';
import { type Case, namespace } from '../cases.ts';

const deployments = `/apis/apps/v1/namespaces/${namespace}/deployments`;
const services = `/api/v1/namespaces/${namespace}/services`;
const name = 'applied';

function patch(path: string, body: object, type = 'apply-patch+yaml'): ApiRequest {
  return { method: 'PATCH', path, body, headers: { 'content-type': `application/${type}` } };
}

const deployment = (manager: string, spec?: object, metadata: object = {}): ApiRequest =>
  patch(`${deployments}/${name}?fieldManager=${manager}`, {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, ...metadata },
    ...(spec === undefined ? {} : { spec }),
  });
const service = (manager: string, ports: readonly object[]): ApiRequest =>
  patch(`${services}/${name}?fieldManager=${manager}`, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { clusterIP: 'None', ports },
  });
const scale = (manager: string, replicas: number): ApiRequest =>
  patch(`${deployments}/${name}/scale?fieldManager=${manager}`, {
    apiVersion: 'autoscaling/v1',
    kind: 'Scale',
    spec: { replicas },
  });

const variable = (key: string, value: string): object => ({ name: key, value });
const labels = { a: 'b' };
const ofContainers = (...containers: readonly object[]): object => ({ template: { spec: { containers } } });
/** The first manager's configuration, with these environment variables. */
const whole = (...env: readonly object[]): object => ({
  selector: { matchLabels: labels },
  template: { metadata: { labels }, spec: { containers: [{ name: 'a', image: 'a', env }] } },
});
const [x, y, z] = [variable('X', '1'), variable('Y', '2'), variable('Z', '3')] as const;

/** Field ownership when several managers apply to one object and later omit fields. */
export const appliers: Case = {
  name: 'appliers',
  before: [deployments, services].map((path) => ({ method: 'DELETE', path: `${path}/${name}` })),
  steps: [
    deployment('one', { ...whole(x, y), replicas: 2 }),
    deployment('two', { replicas: 3 }),
    { ...deployment('two', { replicas: 3 }), path: `${deployments}/${name}?fieldManager=two&force=true` },
    deployment('two', { replicas: 3, ...ofContainers({ name: 'a', env: [variable('X', '9'), z] }) }),
    deployment('two', { replicas: 3, ...ofContainers({ name: 'a', env: [z] }, { name: 'b', image: 'b' }) }),
    deployment('one', { ...whole(y), replicas: 3 }),
    deployment('one', whole(y)),
    deployment('two'),
    deployment('one', whole(y), { labels: { mine: 'yes' }, finalizers: ['example.com/one'] }),
    deployment('three', undefined, { finalizers: ['example.com/three'], annotations: { also: 'mine' } }),
    deployment('one', whole(y)),
    deployment('three'),
    patch(`${deployments}/${name}?fieldManager=edit`, { spec: { paused: true } }, 'merge-patch+json'),
    deployment('one', { ...whole(y), paused: false }),
    scale('autoscaler', 7),
    deployment('one', { ...whole(y), replicas: 3 }),
    deployment('one', { ...whole(y), strategy: { rollingUpdate: { maxSurge: 1 } } }),
    service('one', [
      { port: 1, name: 'a' },
      { port: 2, name: 'b', protocol: 'UDP' },
    ]),
    service('two', [{ port: 1, name: 'a', protocol: 'UDP' }]),
    service('two', [{ port: 1, name: 'c', protocol: 'TCP' }]),
    service('two', [{ port: 3, name: 'c' }]),
    service('one', [{ port: 2, name: 'b', protocol: 'UDP' }]),
    service('one', []),
  ],
};
