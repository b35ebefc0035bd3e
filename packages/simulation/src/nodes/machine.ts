// What a simulated kubelet has in place of a machine: the counterpart of the kubelet's `realMachine`.
import { quote } from '@wherry/api';
import { type ApiClient, connectionError } from '@wherry/client';
import { DelayQueue } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import {
  connectionMessage,
  HEADERS_TIMEOUT,
  HTTP_RESPONSE_TO_HTTPS,
  hollowAdapters,
  hollowNetworkPlugin,
  KUBELET_VERSION,
  type KubeletAdapters,
  type MachineInfo,
  type PodEvents,
  type ProbeSockets,
  processServices,
  realProber,
  requestUrl,
  simulateDevices,
} from '@wherry/kubelet';
import { imageOf } from '../containers/images.ts';
import type { SimulatedHost } from '../process/process.ts';
import type { SimulatedNode } from './node.ts';
import type { Origin, Routes } from './routes.ts';
import { NODE_CPU_MILLIS, NODE_MEMORY_BYTES } from './sandbox.ts';
import { fileValues, hasChangingVolume, mountsOf, simulatedVolumes } from './volumes.ts';

export const machine: MachineInfo = {
  cpuMillis: NODE_CPU_MILLIS,
  memoryBytes: NODE_MEMORY_BYTES,
  diskBytes: 100 * 2 ** 30,
  architecture: 'amd64',
  hasAppArmor: false,
  systemInfo: async (containerRuntimeVersion) => ({
    architecture: machine.architecture,
    bootID: '',
    containerRuntimeVersion,
    kernelVersion: 'simulated',
    kubeProxyVersion: '',
    kubeletVersion: KUBELET_VERSION,
    machineID: '',
    operatingSystem: 'linux',
    osImage: 'Simulated',
    systemUUID: '',
  }),
};

export function machineAdapters(
  host: SimulatedHost,
  client: ApiClient,
  node: SimulatedNode,
  routes: Routes,
  syncFrequencyMs: number,
): KubeletAdapters {
  const runtime = seenBy(host, node.runtime);
  const base = { ...host, client, runtime };
  const hollow = hollowAdapters(runtime, base);
  const sockets = socketsOf({ host, ip: node.ip, node }, routes);
  const prober = realProber(runtime, host.clock, sockets);
  const { files, volumes: disk } = node.runtime;
  return {
    ...base,
    machine: {
      ...machine,
      systemInfo: async (version) => ({ ...(await machine.systemInfo(version)), bootID: node.bootId }),
    },
    onNode: simulateDevices(base),
    prober: (probe, target, signal) =>
      (runtime.hasProgram(target.containerId) ? prober : hollow.prober)(probe, target, signal),
    networkPlugin: {
      ...hollowNetworkPlugin,
      setRoutes: async (_routes, { cidr }) => {
        node.podCidr = cidr;
      },
      setRules: async ([rules]) => {
        node.hostPorts = rules?.hostPorts ?? [];
      },
    },
    async startServices(parts) {
      const { sources, ...services } = processServices(
        base,
        { ...parts, events: withSimulatedPulls(parts.events) },
        {
          fileValues: fileValues(disk),
          attachments: async (inputs, environment) => ({
            environment,
            mounts: mountsOf(inputs, environment),
            devices: [],
          }),
        },
      );
      node.runtime.onNotSimulated = ({ pod, name }, message) =>
        host.life.happen(() => {
          parts.events.container(
            node.runtime.specOf(pod) ?? { metadata: pod },
            name,
            'Warning',
            'NotSimulated',
            message,
          );
        });
      const hollowServices = await hollow.startServices(parts);
      return {
        ...hollowServices,
        ...services,
        relistMs: RELIST_MS,
        resyncMs: syncFrequencyMs,
        needsResync: hasChangingVolume,
        // A hook of a container without a program succeeds, as on a hollow node.
        httpGet: (request, signal) =>
          (node.runtime.notSimulatedAt(request.host) === undefined ? sockets : hollowServices).httpGet(request, signal),
        volumes: simulatedVolumes({ ...base, disk, payloads: sources, reportStatus: parts.reportStatus }, (podUid) => {
          for (const file of ['etcHosts', 'resolvConf']) {
            files.delete(`${podUid}/${file}`);
          }
        }),
        files: {
          hostResolver: async () => ({ nameservers: [], searches: [], options: [] }),
          hostHosts: async () => '127.0.0.1\tlocalhost\n',
          write: async (podUid, file, text) => {
            files.set(`${podUid}/${file}`, text);
          },
          terminationMessage: async ({ id }, bytesMax) =>
            Buffer.from(node.runtime.terminationMessage(id) ?? '').subarray(-bytesMax),
        },
        lastAddress: {
          path: LAST_ADDRESS,
          read: async () => files.get(LAST_ADDRESS),
          write: async (text) => {
            files.set(LAST_ADDRESS, text);
          },
        },
      };
    },
  };
}

const LAST_ADDRESS = 'last-pod-address';
/**
 * A real machine has the same period. Without a relist, a kubelet that follows events would never notice that its
 * runtime hangs.
 */
const RELIST_MS = 30_000;

/** An event must not say that an image was found in a registry, or how large it is. */
function withSimulatedPulls(events: PodEvents): PodEvents {
  const reworded = (message: string): string => {
    const [, image] = /^Successfully pulled image "(.*?)"/.exec(message) ?? [];
    if (image === undefined) {
      return message;
    }
    if (imageOf(image).distribution !== 'unknown') {
      return message.replace(/Image size: .*/, 'The pull was simulated.');
    }
    return `The simulation has no registry, and assumes that the image "${image}" exists`;
  };
  return {
    ...events,
    container: (pod, name, type, reason, message) => events.container(pod, name, type, reason, reworded(message)),
  };
}

/** The peer that a link fault names for the target `docker`: a simulated engine has no socket. */
const ENGINE_ADDRESS = '';

/** The runtime is another process: its results and events reach a kubelet only while that runs, and no fault is between them. */
function seenBy<T extends object>({ life, linkFaults, world }: SimulatedHost, runtime: T): T {
  let link: DelayQueue | undefined;
  const delivered = (fn: (value: unknown) => void) => (value: unknown) => {
    const deliver = () => life.happen(() => fn(value));
    if (!linkFaults.isEmpty) {
      link ??= new DelayQueue(linkFaults, ENGINE_ADDRESS, 'out', world.clock, world.random);
    }
    if (link === undefined) {
      deliver();
    } else {
      link.pass(0, deliver);
    }
  };
  return new Proxy(runtime, {
    get(target, key) {
      const member = Reflect.get(target, key);
      if (typeof member !== 'function') {
        return member;
      }
      return (...args: readonly unknown[]) => {
        const result = member.apply(
          target,
          args.map((arg) => (typeof arg === 'function' ? delivered(arg as () => void) : arg)),
        );
        if (!(result instanceof Promise)) {
          return result;
        }
        return new Promise((resolve, reject) => {
          void result.then(delivered(resolve), delivered(reject));
        });
      };
    },
  });
}

function socketsOf(origin: Origin, routes: Routes): ProbeSockets {
  const dial = async (name: string, port: number, signal: AbortSignal) => {
    await routes.open(origin, name, port, signal);
  };
  return {
    dial,
    async httpGet(request, signal) {
      const url = requestUrl(request);
      const headers = Object.fromEntries(request.headers.map(([name, value]) => [name.toLowerCase(), value]));
      const failure = (reason: string) => new Error(`Get ${quote(url)}: ${reason}`);
      const response = await routes.get(origin, new URL(url), signal, { headers }).catch((error: unknown) => {
        const address = formatHostPort(request.host, request.port);
        throw failure(signal.aborted ? HEADERS_TIMEOUT : `dial tcp ${address}: ${connectionMessage(error)}`);
      });
      if (request.scheme === 'https') {
        throw failure(HTTP_RESPONSE_TO_HTTPS);
      }
      return response;
    },
    async loadHealthCheck() {
      return async ({ host: name, port }, _clock, signal) => {
        await dial(name, port, signal);
        throw connectionError('ECONNRESET', 'no sample image speaks gRPC');
      };
    },
  };
}
