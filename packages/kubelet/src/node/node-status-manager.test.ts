import type { Node, NodeSystemInfo } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import type { Runtime } from '../runtime/runtime.ts';
import { FakeApi } from '../testing/fake-api.ts';
import { until } from '../testing/test-kubelet.ts';
import { stayUnregistered } from './missing-node.ts';
import { NodeStatusManager } from './node-status-manager.ts';

it('NodeStatusManager reports that the engine is down, although listing images fails and a patch gets no answer', async () => {
  const clock = new VirtualClock();
  const api = new FakeApi();
  const scope = new Scope('test', silentLogger);
  const problems: string[] = [];
  const logged = new Map<string, unknown>();
  const log = (fields: unknown, message: string) => logged.set(message, fields);
  let patches = 0;
  let images = async () => [1, 2].map((sizeBytes) => ({ names: [`image-${sizeBytes}`], sizeBytes }));
  const node = () => api.get('nodes', '', 'n1') as Node | undefined;
  const agent = new NodeStatusManager({
    client: new ApiClient({
      close: () => api.close(),
      async request(request) {
        if (request.method === 'PATCH' && problems.length > 0 && ++patches === 1) {
          await clock.sleep(65_000, request.signal);
        }
        return api.request(request);
      },
    }),
    nodes: { get: node },
    runtime: { images: () => images() } as unknown as Runtime,
    clock,
    logger: { ...silentLogger, info: log, warn: log },
    events: { event: () => undefined },
    description: {
      name: 'n1',
      ips: ['10.0.0.1', 'fd00::1'],
      architecture: 'amd64',
      labels: {},
      taints: [],
      cpuMillis: 1000,
      memoryBytes: 1000,
      ephemeralStorageBytes: 0,
      podsMax: 1,
      statusImagesMax: 1,
      kubeletPort: 1,
    },
    register: true,
    checkMs: 10_000,
    random: { next: () => 0 },
    runtimeWaitMs: 0,
    onMissingNode: stayUnregistered,
    systemInfo: () => Promise.resolve({} as NodeSystemInfo),
    health: () => Promise.resolve({ pressures: [], problems }),
  });
  const ready = () => node()?.status?.conditions?.find(({ type }) => type === 'Ready');
  scope.run('agent', (signal) => agent.run(signal));
  await until('the node is ready', () => ready()?.status === 'True');
  expect(node()?.status?.images).toEqual([{ names: ['image-2'], sizeBytes: 2 }]);
  images = () => Promise.reject(new Error('connect ECONNREFUSED'));
  await clock.advance(70_000);
  problems.push('container runtime is down');
  await clock.advance(30_000);
  await until('the node is not ready', () => ready()?.status === 'False');
  expect(ready()?.message).toContain('container runtime is down');
  expect(node()?.status?.addresses?.map(({ address }) => address)).toEqual(['10.0.0.1', 'fd00::1', 'n1']);
  expect(logged.get('Attempting to register node')).toEqual({ node: 'n1' });
  expect(logged.get('Node became not ready')).toMatchObject({ condition: { message: ready()?.message } });

  expect(logged.has('Unable to update node status')).toBe(false);
  api.away = true;
  problems.length = 0;
  await clock.advance(60_000);
  expect(logged.get('Unable to update node status')).toEqual({ err: 'update node status exceeds retry count' });
  await scope.close();
});

it('with jitter, checks up to 4 % later, and moves the first unchanged report after a change by up to half', async () => {
  const clock = new VirtualClock();
  const api = new FakeApi();
  await using scope = new Scope('test', silentLogger);
  const problems: string[] = [];
  const patchedAtMs: number[] = [];
  const agent = new NodeStatusManager({
    client: new ApiClient(api).intercepted((request, send) => {
      if (request.method === 'PATCH' && clock.monotonicMs() > 0) {
        patchedAtMs.push(clock.monotonicMs());
      }
      return send(request);
    }),
    nodes: { get: () => api.get('nodes', '', 'n1') },
    runtime: { images: async () => [] },
    clock,
    logger: silentLogger,
    events: { event: () => undefined },
    description: {
      name: 'n1',
      ips: ['10.0.0.1'],
      architecture: 'amd64',
      labels: {},
      taints: [],
      cpuMillis: 1000,
      memoryBytes: 1000,
      ephemeralStorageBytes: 0,
      podsMax: 1,
      kubeletPort: 1,
    },
    register: true,
    checkMs: 10_000,
    random: { next: () => 0.25 },
    runtimeWaitMs: 0,
    onMissingNode: stayUnregistered,
    systemInfo: async () => ({}),
    health: async () => ({ pressures: [], problems }),
  });
  scope.run('agent', (signal) => agent.run(signal));
  await clock.advance(1_000);
  problems.push('container runtime is down');
  await clock.advance(600_000);
  // The checks are 10.1 s apart. The reports are due 225 s after the change, and 300 s after that.
  expect(patchedAtMs).toEqual([1, 24, 54].map((checks) => checks * 10_100));
});
