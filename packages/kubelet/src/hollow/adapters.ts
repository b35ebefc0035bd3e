// The adapters of a hollow node other than its runtime: no-op network and volumes, simulated probes.

import type { References } from '../apiclient/object-cache.ts';
import type { PodEvents } from '../apiclient/pod-events.ts';
import type { NodeAdapters } from '../assembly/adapters.ts';
import { cgroupSettings } from '../cgroups/plan/container-cgroup.ts';
import { ClaimManager, type DraDriver } from '../claims/claim-manager.ts';
import { ImagePuller } from '../images/image-puller.ts';
import { PullRecords } from '../images/pull-records.ts';
import type { NetworkPlugin } from '../network/network-plugin.ts';
import { type ContainerInputs, containerIdentity } from '../pods/container-spec.ts';
import { effectiveSecurity } from '../podspec/security.ts';
import type { ProbeSockets, RunProbe } from '../probes/prober.ts';
import { type ContainerSpec, RuntimeError } from '../runtime/runtime.ts';
import { files, type HostVolumes } from '../volumes/mount/host-volume.ts';
import type { PodVolumes } from '../volumes/pod-volumes.ts';
import { hollowAnnotationErrors, hollowProbeResult } from './plan/behaviour.ts';
import type { HollowRuntime } from './runtime/hollow-runtime.ts';

export function hollowAdapters(
  runtime: HollowRuntime,
  { client, clock }: Pick<NodeAdapters, 'client' | 'clock'>,
): Pick<NodeAdapters, 'runtime' | 'networkPlugin' | 'prober' | 'startServices'> {
  return {
    runtime,
    networkPlugin: hollowNetworkPlugin,
    prober: hollowProber(runtime),
    startServices: async ({ events, pulls }) => ({
      volumes: hollowVolumes,
      claims: new ClaimManager({ client, findDriver: () => hollowDriver, checkpoint: undefined }),
      files: undefined,
      puller: new ImagePuller({
        runtime,
        references: noReferences,
        events,
        clock,
        limits: pulls,
        keys: new PullRecords(undefined),
      }),
      makeSpec: (inputs) => hollowSpec(inputs, events),
      runtimeHandler: () => Promise.resolve(undefined),
      httpGet: hollowHttpGet,
      // Simulated containers and volumes never change unnoticed.
      resyncMs: Number.POSITIVE_INFINITY,
    }),
  };
}

/** A hollow node has every DRA driver. */
const hollowDriver: DraDriver = { prepare: () => Promise.resolve([]), unprepare: () => Promise.resolve() };

export const hollowNetworkPlugin: NetworkPlugin = {
  prepare: () => Promise.resolve(),
  attach: () => Promise.resolve(),
  reattach: () => Promise.resolve(),
  detach: () => Promise.resolve(),
  setRoutes: () => Promise.resolve(),
  setRules: () => Promise.resolve(),
};

const noPaths: HostVolumes = new Map();

export const hollowVolumes: PodVolumes = {
  setUp: () => Promise.resolve({ ready: noPaths, failures: [] }),
  tearDown: () => Promise.resolve(),
  pods: () => Promise.resolve([]),
  release: () => Promise.resolve(),
  persistent: () => noPaths,
  image: () => Promise.resolve(undefined),
  mountImage: () => Promise.resolve(files('')),
  inUse: [],
};

/** No simulated container reads ConfigMaps or Secrets, so a hollow node needs no access to them. */
const noReferences: References = {
  configMap: () => Promise.resolve(undefined),
  secret: () => Promise.resolve(undefined),
};

const hollowHttpGet: ProbeSockets['httpGet'] = () => Promise.resolve({ status: 200, body: '' });

/** Returns the results that the pod's annotations specify. */
function hollowProber(runtime: HollowRuntime): RunProbe {
  return async (_probe, { kind, containerId }) => {
    try {
      const { behaviour, ageMs } = runtime.inspect(containerId);
      return hollowProbeResult(kind, behaviour, ageMs);
    } catch (error) {
      if (!(error instanceof RuntimeError)) {
        throw error;
      }
      return { kind: 'error', message: error.message };
    }
  };
}

const noEnvironment: ReadonlyMap<string, string> = new Map();
const noSecurity = effectiveSecurity({}, { name: '' });

/** The spec of a simulated container. Everything that only a real process would see is left out. */
function hollowSpec(inputs: ContainerInputs, events: PodEvents): Promise<ContainerSpec> {
  const { pod, container } = inputs;
  for (const message of hollowAnnotationErrors(pod)) {
    events.pod(pod, 'Warning', 'InvalidHollowAnnotation', message);
  }
  return Promise.resolve({
    ...containerIdentity(inputs),
    command: undefined,
    args: undefined,
    environment: noEnvironment,
    workingDir: undefined,
    mounts: [],
    devices: [],
    cgroup: cgroupSettings(pod, container, 0),
    security: noSecurity,
    tty: false,
    stdin: false,
    stdinOnce: false,
    stopSignal: undefined,
    runtimeHandler: undefined,
    processes: 'own',
    hostIpc: false,
  });
}
