import { join } from 'node:path';
import { Server, ServerCredentials } from '@grpc/grpc-js';
import { stallFreeClock } from '@wherry/daemon/testing';
import { deviceMessages as messages, methods } from '../devices/messages.ts';
import { GrpcClient } from '../plugins/grpc-client.ts';

const register = { path: 'v1beta1.Registration/Register', request: 'RegisterRequest', response: 'Nothing' };

/** Only the official kubelet calls it. */
const getOptions = { path: 'v1beta1.DevicePlugin/GetDevicePluginOptions', request: 'Nothing', response: 'Options' };
const options = { getPreferredAllocationAvailable: true };

let started = 0;

export interface DevicePlugin {
  list(devices: Readonly<Record<string, string>>): void;
  stop(): void;
}

/**
 * A device plugin built like third-party ones, on the gRPC library's server and client.
 * @param devices health by id. A container gets each as a dummy device with its own name
 */
export async function startDevicePlugin(
  rootDirectory: string,
  resourceName: string,
  devices: Readonly<Record<string, string>>,
  version = 'v1beta1',
): Promise<DevicePlugin> {
  const server = new Server();
  let tell: (devices: Readonly<Record<string, string>>) => void = () => undefined;
  const handlers = {
    getOptions: (_: unknown, done: (error: null, value: object) => void) => done(null, options),
    list: (call: { write(value: object): void }) => {
      tell = (now) => call.write({ devices: Object.entries(now).map(([id, health]) => ({ id, health })) });
      tell(devices);
    },
    prefer: (
      { request }: { request: { containers: { available: string[]; mustInclude: string[]; size: number }[] } },
      done: (error: null, value: object) => void,
    ) => done(null, { containers: request.containers.map(({ available }) => ({ ids: [...available].reverse() })) }),
    allocate: (
      { request }: { request: { containers: { ids: string[] }[] } },
      done: (error: null, value: object) => void,
    ) => {
      const containers = request.containers.map(({ ids }) => ({
        environment: { GPUS: ids.join(), MODE: 'fast' },
        mounts: [{ containerPath: '/lib/gpu', hostPath: '/var/lib/kubelet/gpu', readOnly: true }],
        devices: ids.map((id) => ({ containerPath: `/dev/${id}`, hostPath: '/dev/null', permissions: 'rw' })),
      }));
      done(null, { containers });
    },
  };
  const definition = Object.fromEntries(
    (['getOptions', 'list', 'prefer', 'allocate'] as const).map((name) => {
      const { path, request, response } = { ...methods, getOptions }[name];
      const ends = {
        requestSerialize: (value: object) => messages.encode(request, value),
        requestDeserialize: (bytes: Buffer) => messages.decode<object>(request, bytes),
        responseSerialize: (value: object) => messages.encode(response, value),
        responseDeserialize: (bytes: Buffer) => messages.decode<object>(response, bytes),
      };
      return [name, { path: `/${path}`, requestStream: false, responseStream: name === 'list', ...ends }];
    }),
  );
  server.addService(definition, handlers);
  // Short, because the path of a socket has at most 103 bytes on macOS.
  const endpoint = `${++started}.sock`;
  const folder = join(rootDirectory, 'device-plugins');
  await new Promise<void>((resolve, reject) => {
    const address = `unix://${join(folder, endpoint)}`;
    server.bindAsync(address, ServerCredentials.createInsecure(), (error) => (error ? reject(error) : resolve()));
  });
  using client = new GrpcClient(join(folder, 'kubelet.sock'), messages, stallFreeClock);
  await client.call(register, { version, endpoint, resourceName, options }, 5_000);
  return { list: (now) => tell(now), stop: () => server.forceShutdown() };
}
