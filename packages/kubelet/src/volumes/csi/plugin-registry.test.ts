import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { Scope, silentLogger } from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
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
  for (const server of servers.splice(0)) server.forceShutdown();
  await rm(rootDirectory, { recursive: true, force: true });
});

it('registers a driver, notifies it, and notices its removal', async () => {
  await until('a node without drivers says so', () => published.length === 1);
  const info = { type: 'CSIPlugin', name: 'd', supportedVersions: ['1.0.0'] };
  const endpoint = join(rootDirectory, 'csi.sock');
  await serve('csi.sock', 'csi.v1.Node/NodeGetInfo', ['Nothing', 'NodeGetInfoResponse'], () => ({
    nodeId: 'id',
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
