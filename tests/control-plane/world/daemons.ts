import { ApiClient, InformerFactory, LeaderElector, SeriesRecorder } from '@wherry/client';
import { chosenControllers } from '../../../packages/controller-manager/src/controllers.ts';
import { startControllers } from '../../../packages/controller-manager/src/manager.ts';
import { nodeCryptography } from '../../../packages/controller-manager/src/runtime/node-cryptography.ts';
import { testOptions } from '../../../packages/controller-manager/src/testing/world.ts';
import { type HollowNodes, startHollowNodes } from '../../../packages/kubelet/src/hollow/hollow-nodes.ts';
import { defaultProfile } from '../../../packages/scheduler/src/configuration/profiles.ts';
import { AttemptLog } from '../../../packages/scheduler/src/explanation/attempt-log.ts';
import { QUEUE_LIMITS } from '../../../packages/scheduler/src/queue/scheduling-queue.ts';
import { startScheduling } from '../../../packages/scheduler/src/start-scheduling.ts';
import type { Network } from './network.ts';
import type { SimulatedHost } from './process.ts';

// Each daemon is wired as in its `main.ts`, without sockets and flags.

/** Upstream's defaults, except for the time after which a silent node is detected. */
const controllerOptions = {
  ...testOptions,
  nodeMonitorPeriodMs: 2_000,
  nodeMonitorGracePeriodMs: 16_000,
  nodeStartupGracePeriodMs: 30_000,
  nodeEvictionRate: 1,
  configureCloudRoutes: false,
  loadBalancerCidrs: [],
};
export const NODE_CPU = '2';
export const NODE_PODS = 12;

function clientOf(network: Network, host: SimulatedHost, name: string, user: string): ApiClient {
  return new ApiClient(network.transport({ name, identity: { name: user, groups: [] }, life: host.life }));
}

function elect(host: SimulatedHost, client: ApiClient, name: string, lead: () => void): void {
  const { clock, random, logger, scope } = host;
  const identity = `${name}_${random.uuid()}`;
  const elector = new LeaderElector({ client, clock, random, logger, namespace: 'kube-system', name, identity });
  elector.run(scope, lead, (reason) => host.restart(reason));
}

export function runControllerManager(network: Network, name: string, host: SimulatedHost): void {
  const client = clientOf(network, host, name, 'system:kube-controller-manager');
  elect(host, client, 'kube-controller-manager', () =>
    startControllers({
      cryptography: nodeCryptography,
      ...host,
      client,
      options: controllerOptions,
      controllers: chosenControllers(['*']),
      runHostCommand: () => Promise.reject(new Error('no controller should need this host')),
    }),
  );
}

export function runScheduler(network: Network, name: string, host: SimulatedHost): void {
  const { clock, random, logger, metrics, scope } = host;
  const client = clientOf(network, host, name, 'system:kube-scheduler');
  const informers = new InformerFactory({ client, clock, random, logger, scope });
  const component = 'default-scheduler';
  const events = new Map([[component, new SeriesRecorder({ client, clock, logger, scope, component, host: name })]]);
  const settings = { profiles: [defaultProfile], extenders: [], limits: QUEUE_LIMITS };
  const attempts = new AttemptLog();
  const parts = { settings, attempts, client, informers, events, clock, random, logger, metrics, scope };
  const scheduling = startScheduling(parts);
  elect(host, client, 'kube-scheduler', () => scheduling.lead());
}

/** One node per process, so that nodes can die one by one. It is called `<name>-1`. */
export function runNode(network: Network, name: string, index: number, host: SimulatedHost): HollowNodes {
  const { clock, random, logger, metrics, scope, life } = host;
  const config = {
    count: 1,
    prefix: name,
    network: `127.128.${index}.0/24`,
    labels: {},
    taints: [],
    podsMax: NODE_PODS,
    cpu: NODE_CPU,
    memory: '4Gi',
    port: 10250,
    leaseSeconds: 40,
    defaults: { pullMs: 50, startMs: 100, stopMs: 200 },
    statusWriters: 8,
    events: { perSecond: 50, burst: 1_000 },
  };
  const identity = { name: 'wherry:hollow-nodes', groups: ['system:masters'] };
  const transport = network.transport({ name, identity, life });
  const systemInfo = () => Promise.resolve(machine);
  return startHollowNodes(config, {
    transport,
    clock,
    random,
    logger,
    metrics,
    scope,
    architecture: 'amd64',
    systemInfo,
  });
}

const machine = {
  architecture: 'amd64',
  bootID: '',
  containerRuntimeVersion: 'hollow://1',
  kernelVersion: '6',
  kubeProxyVersion: '',
  kubeletVersion: 'v1.35.0',
  machineID: '',
  operatingSystem: 'linux',
  osImage: 'Simulated',
  systemUUID: '',
};
