import { isConditionTrue, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { didYouMean } from '@wherry/formats';
import { hollowAddress } from '@wherry/kubelet';
import type { ContainerRun } from '@wherry/lab';
import type { PodResponse, RequestDetails } from '../containers/host.ts';
import { CLUSTER_DNS, type ClusterSettings, numbers } from '../daemons/settings.ts';
import type { DaemonSpec } from '../process/process.ts';
import type { World } from '../process/world.ts';
import { localPathSpec, metricsServerSpec } from './addon-daemons.ts';
import type { ContainerRun as RunningContainer } from './container-run.ts';
import { hollowNodesSpecs, kubeletSpec } from './kubelet.ts';
import { SimulatedNode } from './node.ts';
import { type Origin, Routes } from './routes.ts';
import type { Sandbox } from './sandbox.ts';
import { dnsSpec, proxySpec } from './traffic-daemons.ts';

export interface PodRequest extends RequestDetails {
  readonly url: string;
  /**
   * `namespace/name` of a running pod, or a client on the first connected node that resolves names as the pods of a
   * namespace do. By default the request comes from outside, where no name resolves.
   */
  readonly from?: string | { readonly namespace: string };
  /** By default the request is given up after ten seconds. */
  readonly signal?: AbortSignal;
}

const NODE_NETWORK = '10.1.0.0/16';
const OUTSIDE_IP = '192.0.2.1';
const TIMEOUT_MS = 10_000;
/** When there are this many runs, the older half is dropped. */
const RUNS_MAX = 100_000;

const isNamed =
  (name: string) =>
  ({ spec: { pod } }: Sandbox) =>
    `${pod.namespace}/${pod.name}` === name;

/** The nodes of a cluster, the daemons that serve them, and the traffic of their pods. */
export class SimulatedNodes {
  /** The runs of containers, in the order of their starts. Hollow nodes have none. */
  readonly runs: ContainerRun[] = [];
  /** Hears of each request that a user sends to a Service, which is named as `namespace/name`. */
  onVisit: ((service: string, isAnswered: boolean) => void) | undefined;
  readonly #world: World;
  readonly #nodes = new Map<string, SimulatedNode>();
  readonly #routes: Routes;

  constructor(world: World) {
    this.#world = world;
    this.#routes = new Routes(world.network, this.#nodes);
  }

  get machines(): readonly SimulatedNode[] {
    return [...this.#nodes.values()];
  }

  /** Makes the machines that are new in `settings`. */
  specs(settings: ClusterSettings): readonly DaemonSpec[] {
    const nodes = numbers(settings.nodes).map((number) => this.#nodes.get(`node-${number}`) ?? this.#add(number));
    return [
      ...(nodes.length === 0 ? [] : numbers(settings.dns ?? 1).map((number) => dnsSpec(settings, number))),
      ...(nodes.length + settings.hollowNodes === 0 ? [] : [metricsServerSpec(settings), localPathSpec(settings)]),
      ...nodes.flatMap((node) => [kubeletSpec(settings, node, this.#routes), proxySpec(settings, node)]),
      ...hollowNodesSpecs(settings),
    ];
  }

  /** Names a node that is not Ready. Hollow nodes are in the health checks of their daemon. */
  async unreadiness(client: ApiClient, isAwaited = (_node: string) => true): Promise<string | undefined> {
    for (const name of [...this.#nodes.keys()].filter(isAwaited)) {
      const { status } = await client.get(resources.nodes, name);
      if (!isConditionTrue(status?.conditions, 'Ready')) {
        return `${name} is not Ready`;
      }
    }
    return undefined;
  }

  /** Kills the node's containers and empties its kernel. Its daemons and its link are the caller's. */
  powerOff(node: string): void {
    this.#node(node).powerOff();
  }

  powerOn(node: string): void {
    this.#node(node).powerOn();
  }

  /**
   * Sends a GET on a new connection. It completes only while time passes.
   * @throws Error with the `code` that Node.js gives: ECONNREFUSED, ENOTFOUND, or ABORT_ERR after the timeout
   */
  async request({ url, from, signal, ...details }: PodRequest): Promise<PodResponse> {
    const origin = this.#originOf(from);
    return signal === undefined
      ? this.#get(origin, url, TIMEOUT_MS)
      : this.#routes.get(origin, new URL(url), signal, details);
  }

  /**
   * @param pod `namespace/name`
   * @returns undefined if it runs on none of the nodes
   */
  uidOf(pod: string): string | undefined {
    return this.#find(isNamed(pod))?.sandbox.spec.pod.uid;
  }

  /** @returns undefined if no such container runs on any of the nodes */
  container(podUid: string, name: string): RunningContainer | undefined {
    return this.machines.flatMap(({ runtime }) => runtime.runsOf(podUid)).find(({ spec }) => spec.name === name);
  }

  /** Acts like SIGSTOP or SIGCONT sent to the pod's processes. */
  pausePod(uid: string, isPaused: boolean): void {
    const lives = [...this.#nodes.values()].flatMap(({ runtime }) => runtime.livesOf(uid));
    for (const life of lives) {
      if (isPaused) {
        life.pause();
      } else {
        life.resume();
      }
    }
  }

  /** New connections to and from an unplugged pod time out. */
  unplugPod(uid: string, isUnplugged: boolean): void {
    const found = this.#find(({ spec }) => spec.pod.uid === uid);
    if (found !== undefined) {
      found.sandbox.isUnplugged = isUnplugged;
    }
  }

  #originOf(pod: PodRequest['from']): Origin {
    const life = this.#world.clock;
    if (pod === undefined) {
      return { host: { life, machine: 'outside' }, ip: OUTSIDE_IP };
    }
    if (typeof pod === 'object') {
      const node = this.machines.find(({ name }) => this.#world.network.isReachable(name));
      if (node === undefined) {
        throw new Error('Cannot send a request from inside: no node with a machine is connected');
      }
      const search = `search ${pod.namespace}.svc.cluster.local svc.cluster.local cluster.local`;
      const resolvConf = `nameserver ${CLUSTER_DNS}\n${search}\noptions ndots:5\n`;
      const resolver = { etcHosts: '127.0.0.1\tlocalhost\n', resolvConf };
      return { node, host: { life, machine: node.name }, ip: node.ip, resolver };
    }
    const found = this.#find(isNamed(pod));
    if (found === undefined) {
      throw new Error(`Cannot send a request from pod ${pod}: it runs on no simulated node`);
    }
    return { ...found, host: { life, machine: found.node.name }, ip: found.sandbox.ip };
  }

  #find(isWanted: (sandbox: Sandbox) => boolean) {
    for (const node of this.#nodes.values()) {
      const sandbox = node.runtime.sandbox(isWanted);
      if (sandbox !== undefined) {
        return { node, sandbox };
      }
    }
    return undefined;
  }

  async #get(origin: Origin, url: string, timeoutMs: number): Promise<PodResponse> {
    const timeout = new AbortController();
    const abort = () => timeout.abort(Object.assign(new Error('The operation was aborted'), { code: 'ABORT_ERR' }));
    const timer = origin.host.life.setTimer(timeoutMs, abort);
    try {
      return await this.#routes.get(origin, new URL(url), timeout.signal);
    } finally {
      timer.cancel();
    }
  }

  #node(name: string): SimulatedNode {
    const node = this.#nodes.get(name);
    if (node === undefined) {
      const advice = didYouMean(name, [...this.#nodes.keys()]) ?? '';
      throw new Error(`There is no node "${name}" with a machine of its own${advice}`);
    }
    return node;
  }

  #add(number: number): SimulatedNode {
    const world = this.#world;
    const node: SimulatedNode = new SimulatedNode({
      world,
      node: `node-${number}`,
      nodeIp: hollowAddress(NODE_NETWORK, number - 1),
      network: (sandbox, host) => this.#routes.networkOf({ host, ip: sandbox.ip, node, sandbox }),
      onRun: (id, { pod, name }) => {
        const identity = `${pod.namespace}/${pod.name}/${name}`;
        const run = {
          id,
          identity,
          podUid: pod.uid,
          node: node.name,
          startedMs: world.clock.now(),
          endedMs: undefined as number | undefined,
        };
        this.runs.push(run);
        if (this.runs.length >= RUNS_MAX) {
          this.runs.splice(0, RUNS_MAX / 2);
        }
        world.trace.line(`${node.name}  runs ${identity}`);
        world.idle?.wake();
        return () => {
          run.endedMs = world.clock.now();
          // The kubelet may learn of it only from a poll.
          world.idle?.wake();
        };
      },
    });
    this.#nodes.set(node.name, node);
    return node;
  }
}
