import { mkdir, mkdtemp, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { clockWithoutPeriod, stallFreeClock } from '@wherry/daemon/testing';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { until } from '../../testing/test-kubelet.ts';
import { csiMessages } from './messages.ts';
import { PluginRegistry } from './plugin-registry.ts';

let rootDirectory: string;
let scope: Scope;
let published: string[];
let registry: PluginRegistry;
const servers: Server[] = [];

/** Answers one method on a socket. */
async function serve(
  socket: string,
  path: string,
  types: readonly [request: string, response: string],
  answer: (request: object) => object,
): Promise<Server> {
  const server = new Server();
  servers.push(server);
  await add(server, path, types, answer);
  await new Promise<void>((resolve, reject) => {
    const address = `unix://${join(rootDirectory, socket)}`;
    server.bindAsync(address, ServerCredentials.createInsecure(), (error) => (error ? reject(error) : resolve()));
  });
  return server;
}

async function add(
  server: Server,
  path: string,
  [request, response]: readonly [request: string, response: string],
  answer: (request: object) => object,
): Promise<void> {
  const [, name = ''] = path.split('/');
  const method = {
    path: `/${path}`,
    requestStream: false as const,
    responseStream: false as const,
    requestSerialize: (value: object) => csiMessages.encode(request, value),
    requestDeserialize: (bytes: Buffer) => csiMessages.decode<object>(request, bytes),
    responseSerialize: (value: object) => csiMessages.encode(response, value),
    responseDeserialize: (bytes: Buffer) => csiMessages.decode<object>(response, bytes),
  };
  server.addService(
    { [name]: method },
    {
      [name]: (call: { request: object }, done: (error: null, value: object) => void) =>
        done(null, answer(call.request)),
    },
  );
}

beforeEach(async () => {
  rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-'));
  scope = new Scope('test', silentLogger);
  published = [];
  registry = new PluginRegistry({
    rootDirectory,
    publish: async (drivers) => void published.push(drivers.map(({ name }) => name).join()),
    clock: stallFreeClock,
    logger: silentLogger,
    scope,
  });
  await registry.start();
});
afterEach(async () => {
  await scope.close();
  for (const server of servers.splice(0)) {
    server.forceShutdown();
  }
  await rm(rootDirectory, { recursive: true, force: true });
});

it('registers a driver, notifies it, updates its limit, and notices its removal', async () => {
  await until('a node without drivers says so', () => published.length === 1);
  const info = { type: 'CSIPlugin', name: 'd', supportedVersions: ['1.0.0'] };
  const endpoint = join(rootDirectory, 'csi.sock');
  let maxVolumesPerNode = 21;
  await serve('csi.sock', 'csi.v1.Node/NodeGetInfo', ['Nothing', 'NodeGetInfoResponse'], () => ({
    nodeId: 'id',
    maxVolumesPerNode,
    accessibleTopology: { segments: { rack: '1' } },
  }));
  const told: object[] = [];
  const socket = join(rootDirectory, 'plugins_registry/d-reg.sock');
  const register = async (): Promise<Server> => {
    const server = new Server();
    servers.push(server);
    await add(server, 'pluginregistration.Registration/GetInfo', ['Nothing', 'PluginInfo'], () => ({
      ...info,
      endpoint,
    }));
    await add(
      server,
      'pluginregistration.Registration/NotifyRegistrationStatus',
      ['RegistrationStatus', 'Nothing'],
      (status) => {
        told.push(status);
        return {};
      },
    );
    await new Promise<void>((resolve, reject) => {
      server.bindAsync(`unix://${socket}`, ServerCredentials.createInsecure(), (error) =>
        error ? reject(error) : resolve(),
      );
    });
    return server;
  };
  const first = await register();
  await until('the driver is registered', () => told.length === 1 && registry.find('d') !== undefined);
  expect(told).toEqual([{ pluginRegistered: true, error: '' }]);
  expect(registry.find('d')?.info).toMatchObject({ nodeId: 'id', accessibleTopology: { segments: { rack: '1' } } });
  const writes = published.length;
  await registry.find('d').updateLimit();
  maxVolumesPerNode = 19;
  await registry.find('d').updateLimit();
  expect(registry.find('d').info.maxVolumesPerNode).toBe(19);
  expect(published).toHaveLength(writes + 1);
  // A new socket often reuses the inode number of the removed one.
  first.forceShutdown();
  await rm(socket, { force: true });
  const second = await register();
  await until('the driver that has begun again is told too', () => told.length === 2);
  second.forceShutdown();
  await rm(socket, { force: true });
  await until('the driver is gone', () => registry.find('d') === undefined);
  await until('the API was told', () => published.at(-1) === '');
  expect(new Set(published)).toEqual(new Set(['', 'd']));
});

/** A DRA driver that sees the root directory under a short name, as in its container. */
async function startDraDriver(root) {
  await symlink(root, join(rootDirectory, 'own'));
  const info = () => ({ type: 'DRAPlugin', name: 'dra', supportedVersions: ['v1.DRAPlugin'] });
  const service = 'pluginregistration.Registration';
  const server = await serve('own/plugins_registry/d.sock', `${service}/GetInfo`, ['Nothing', 'PluginInfo'], info);
  await add(server, `${service}/NotifyRegistrationStatus`, ['RegistrationStatus', 'Nothing'], () => ({}));
}

async function startRegistry(folder, options) {
  const root = join(rootDirectory, folder);
  await mkdir(root);
  const registerDra = vi.fn(async () => new DisposableStack());
  const given = { rootDirectory: root, publish: async () => {}, registerDra, clock: stallFreeClock, scope };
  await new PluginRegistry({ ...given, logger: silentLogger, ...options }).start();
  return { root, registerDra };
}

it.runIf(process.platform === 'linux')('registers a driver whose socket has a path of over 107 bytes', async () => {
  const { root, registerDra } = await startRegistry('a'.repeat(100));
  await startDraDriver(root);
  await until('the driver is registered', () => registerDra.mock.calls.length > 0);
  expect(registerDra.mock.calls[0][1]).toBe(join(root, 'plugins_registry/d.sock'));
});

it('finds a driver when its folder changes, without a periodic scan', async () => {
  const watch = vi.fn(() => ({ on() {}, close() {} }));
  const { root, registerDra } = await startRegistry('d', { watch, clock: clockWithoutPeriod(10_000) });
  await startDraDriver(root);
  const [folder, onChange] = watch.mock.lastCall;
  expect(folder).toBe(join(root, 'plugins_registry'));
  onChange();
  await until('the driver is registered', () => registerDra.mock.calls.length > 0);
});

it('finds drivers by its periodic scan when no inotify instance is left', async () => {
  const watch = () => {
    throw Object.assign(new Error('too many open files'), { code: 'EMFILE' });
  };
  const logger = { ...silentLogger, warn: vi.fn() };
  const timers = new VirtualClock();
  // The calls take real time, so their timeouts must too.
  const clock = { ...stallFreeClock, sleep: timers.sleep.bind(timers) };
  const { root, registerDra } = await startRegistry('b', { watch, logger, clock });
  expect(logger.warn.mock.calls).toMatchObject([[{ err: { code: 'EMFILE' } }, expect.stringContaining('inotify')]]);
  await startDraDriver(root);
  await expect.poll(() => timers.advance(10_000).then(() => registerDra.mock.calls.length)).toBe(1);
});

it('registers a driver while the registration of another hangs', async () => {
  const hanging = Promise.withResolvers<Disposable>();
  const registerDra = vi.fn(() => hanging.promise);
  const { root } = await startRegistry('c', { registerDra });
  try {
    await startDraDriver(root);
    await until('the first hangs', () => registerDra.mock.calls.length === 1);
    const info = () => ({ type: 'DRAPlugin', name: 'other' });
    await serve(
      'own/plugins_registry/e.sock',
      'pluginregistration.Registration/GetInfo',
      ['Nothing', 'PluginInfo'],
      info,
    );
    await until('the second is asked', () => registerDra.mock.calls.length === 2);
  } finally {
    hanging.resolve(new DisposableStack());
  }
});
