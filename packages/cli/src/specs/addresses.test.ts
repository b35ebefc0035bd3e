import { clusterLayout } from '@wherry/clusters/home';
import { expect, test } from 'vitest';
import { listeningOn } from '../daemons/listening.ts';
import { defaultPorts } from '../state/config.ts';
import { changePublished } from './published-ports.ts';
import { daemonSpecs } from './specs.ts';

const subnet = { cidr: '172.30.4.0/24', gateway: '172.30.4.1' };
const config = {
  name: 'lab',
  stores: 1,
  apiservers: 1,
  schedulers: 1,
  controllerManagers: 1,
  nodes: 0,
  hollowNodes: 2,
  runtime: 'docker',
  profile: 'upstream',
  ports: { ...defaultPorts, hollowProcess: 20_000 },
};
const host = { dockerHost: 'unix:///var/run/docker.sock', address: '192.0.2.2', hasLoopbackNetwork: true };
const specsOf = (changed) => daemonSpecs({ ...config, ...changed }, clusterLayout('/home', 'lab'), host);
const listening = (changed) => Object.fromEntries(specsOf(changed).map((spec) => [spec.name, listeningOn(spec)]));

test.each([
  [
    { bindAddress: '0.0.0.0' },
    { 'apiserver-1': ['0.0.0.0:6443'], 'hollow-nodes': ['0.0.0.0:20000'], 'metrics-server': ['192.0.2.2:4443'] },
  ],
  [
    { bindAddress: '0.0.0.0', apiservers: 2, subnet },
    { balancer: ['0.0.0.0:6443'], 'apiserver-2': ['172.30.4.202:6444'] },
  ],
  [{ extraFlags: { apiserver: { 'bind-address': '::' } } }, { 'apiserver-1': ['[::]:6443'] }],
  [{ bindAddress: '192.0.2.2' }, { 'apiserver-1': ['127.0.0.1:6443', '192.0.2.2:6443'] }],
  [{ bindAddress: '127.0.0.1', nodes: 1, subnet }, { 'apiserver-1': ['127.0.0.1:6443', '172.30.4.1:6443'] }],
])('daemons of %j listen on %j', (changed, expected) => {
  expect(listening(changed)).toMatchObject(expected);
});

test.each([1, 2])('a cluster with %d API servers listens only on loopback by default', (apiservers) => {
  const addresses = Object.values(listening({ apiservers, subnet })).flat();
  expect(addresses.length).toBeGreaterThan(6);
  expect(addresses.filter((address) => !address.startsWith('127.'))).toEqual([]);
});

test('a published NodePort is forwarded to every node, another port to the ingress controller', () => {
  const published = [
    { port: 8080, target: 30_080, health: 1 },
    { port: 8000, target: 80, health: 2 },
  ];
  const specs = specsOf({ nodes: 2, subnet, ports: { ...config.ports, published } });
  const flags = (name) => specs.find((spec) => spec.name === name).flags.filter((flag) => /listen|backend/.test(flag));
  expect(flags('publish-8080')).toEqual([
    '--listen=127.0.0.1:8080',
    '--backend=172.30.4.11:30080',
    '--backend=172.30.4.12:30080',
  ]);
  expect(flags('publish-8000')).toEqual(['--listen=127.0.0.1:8000', '--backend=172.30.4.1:80']);
});

test('changePublished adds, changes and removes ports', () => {
  const recorded = [
    { port: 1, target: 2, health: 9 },
    { port: 3, target: 4, health: 8 },
  ];
  expect(changePublished(recorded, ['30080', '1:5', '3-'])).toEqual([
    { port: 1, target: 5, health: 9 },
    { port: 30_080, target: 30_080 },
  ]);
});

test.each(['', 'http', '0', '70000', '80:', '80:0', '53/udp', '1:2:3'])('changePublished refuses %j', (change) => {
  expect(() => changePublished([], [change])).toThrow('write a TCP port as');
});
