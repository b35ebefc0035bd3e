import { randomSuffix, type Timer } from '@wherry/daemon';
import {
  checkRequest,
  type DoneStep,
  describeFault,
  type FaultRequest,
  type Faults,
  type FaultTarget,
  injectAgain,
  killsEngine,
  type Member,
  type PodStep,
  perform,
  planFault,
  rejectSecondLimit,
  standardFaultName,
  targetedPod,
  undo,
} from '@wherry/lab';
import { type FaultStatus, secondsLeft } from '@wherry/presets';
import type { SimulatedProcess } from '../process/process.ts';
import type { SimulatedCluster } from './cluster.ts';

export interface ActiveFault {
  readonly request: FaultRequest;
  readonly endsAtMs: number;
  readonly steps: readonly DoneStep[];
  readonly expiry: Timer;
}

/** The lab's faults in a simulated cluster. All steps of a fault take effect in one moment. */
export class SimulatedFaults implements Faults {
  readonly active = new Map<string, ActiveFault>();
  readonly target: Required<Omit<FaultTarget, 'killEngine' | 'startEngine' | 'nft'>>;
  /** Called before a fault takes effect, and without the request when it ends. */
  onChange: (id: string, request?: FaultRequest) => void = () => undefined;
  readonly #cluster: SimulatedCluster;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.target = faultTarget(cluster);
  }

  /** @throws Error if the target does not exist, or the fault needs real containers */
  async begin(request: FaultRequest): Promise<{ readonly id: string; readonly steps: readonly DoneStep[] }> {
    const { random, clock, timeline, trace } = this.#cluster.world;
    const reason = whyNotSimulatedFault(request);
    if (reason !== undefined) throw new Error(`This fault needs a real cluster: ${reason}`);
    const id = randomSuffix(random);
    const plan = this.#planOnPod(request, id) ?? planFault(request, await this.#members(), '', id);
    const active = [...this.active.values()].flatMap(({ steps }) => steps.map(({ step }) => step));
    rejectSecondLimit(plan, active);
    this.#cluster.world.idle?.wake();
    trace.line(`fault ${id}: ${JSON.stringify(request)}`);
    const steps: DoneStep[] = [];
    const expiry = clock.setTimer(request.forMs, () => {
      void this.end(id).catch((error: unknown) => timeline.fail(error));
    });
    this.active.set(id, { request, endsAtMs: clock.now() + request.forMs, steps, expiry });
    this.onChange(id, request);
    try {
      for (const step of plan) steps.push(await perform(this.target, step, id, request.forMs));
    } catch (error) {
      await this.end(id);
      throw error;
    }
    return { id, steps };
  }

  statuses(): readonly FaultStatus[] {
    return [...this.active].map(([id, { request, endsAtMs }]) => ({
      id,
      kind: request.kind,
      targets: request.targets,
      description: describeFault(request),
      endsInSeconds: secondsLeft(endsAtMs, this.#cluster.world.clock.now()),
    }));
  }

  async #members(): Promise<readonly Member[]> {
    const members = await this.#cluster.members();
    return members.map((member) => ({ ...member, ...this.#cluster.process(member.name).memory }));
  }

  #planOnPod(request: FaultRequest, id: string): readonly PodStep[] | undefined {
    const target = targetedPod(request);
    if (target === undefined) return undefined;
    checkRequest(request);
    const [pod = ''] = request.targets;
    const refusal = (reason: string) =>
      new Error(`Cannot inject the fault "${standardFaultName(request.kind)}" on ${pod}: ${reason}`);
    const uid = this.#cluster.nodes.uidOf(`${target.namespace}/${target.name}`);
    if (uid === undefined) throw refusal('it must be running, on a node that is not hollow');
    // Ending one of two such faults would end both.
    for (const [other, { request: same }] of this.active) {
      if (same.kind === request.kind && same.targets[0] === pod) throw refusal(`it has that fault already (${other})`);
    }
    const loss = { fault: id, device: 'eth0' };
    return [request.kind === 'pause' ? { act: 'pausePod', pod, uid } : { act: 'unplugPod', pod, uid, loss }];
  }

  /** Gives a daemon that was restarted the faults that it had. */
  async resume(member: string): Promise<void> {
    for (const [id, fault] of this.active) {
      const leftMs = fault.endsAtMs - this.#cluster.world.clock.now();
      if (leftMs <= 0) continue;
      const steps = await injectAgain(this.target, fault.steps, member, id, leftMs);
      if (this.active.has(id)) this.active.set(id, { ...fault, steps });
    }
  }

  /** Does nothing if the fault has ended. */
  async end(id: string): Promise<void> {
    const fault = this.active.get(id);
    if (fault === undefined) return;
    this.active.delete(id);
    this.onChange(id);
    fault.expiry.cancel();
    for (const step of fault.steps.toReversed()) await undo(this.target, step);
  }
}

export function whyNotSimulatedFault(request: FaultRequest): string | undefined {
  if (killsEngine(request)) return 'a simulated node has no Docker engine';
  return request.kind === 'slow-cpu' ? 'the programs of simulated pods take no time' : undefined;
}

/** Which kind of daemon has each fault. All have `link` and `clock`. */
const ownFaults: Readonly<Record<string, string>> = {
  disk: 'store',
  cache: 'apiserver',
  watch: 'apiserver',
  field: 'apiserver',
  client: 'apiserver',
  nodes: 'hollow-nodes',
};

function faultTarget(cluster: SimulatedCluster): SimulatedFaults['target'] {
  const { network } = cluster.world;
  const on = (node: string): readonly SimulatedProcess[] =>
    [...cluster.processes.values()].filter(({ spec }) => (spec.node ?? spec.machine) === node);
  const isWorker = (node: string): boolean => on(node).some(({ spec }) => spec.node !== undefined);
  const start = (process: SimulatedProcess): void => {
    if (process.state === 'gone' && process.machine === process.name) network.setReachable(process.machine, true);
    process.start();
  };
  const setPod = ({ act, uid }: PodStep, isBroken: boolean): void =>
    act === 'pausePod' ? cluster.nodes.pausePod(uid, isBroken) : cluster.nodes.unplugPod(uid, isBroken);
  return {
    kill: async (member) => cluster.process(member).kill(),
    start: async (member) => start(cluster.process(member)),
    pause: async (member) => cluster.process(member).pause(),
    resume: async (member) => cluster.process(member).resume(),
    readdress: async (member) => cluster.store.readdress(member),
    plug: async (node, isConnected) => network.setReachable(node, isConnected),
    async powerOff(member) {
      const process = cluster.process(member);
      network.setReachable(process.machine, false);
      process.kill();
      if (process.spec.kind === 'store') cluster.store.powerOff(member);
    },
    async killNode(node) {
      network.setReachable(node, false);
      for (const process of on(node)) process.kill();
      if (isWorker(node)) cluster.nodes.powerOff(node);
      for (const { name } of on(node).filter(({ spec }) => spec.kind === 'store')) cluster.store.powerOff(name);
    },
    async startNode(node) {
      network.setReachable(node, true);
      if (isWorker(node)) cluster.nodes.powerOn(node);
      for (const process of on(node)) start(process);
    },
    limit: async ({ member, resource, amount }) => cluster.process(member).limit({ [resource]: amount }),
    endLimit: async ({ member, resource }) => cluster.process(member).limit({ [resource]: undefined }),
    breakPod: async (step) => setPod(step, true),
    restorePod: async (step) => setPod(step, false),
    async inject(member, fault, owner, forMs) {
      const { host, spec } = cluster.process(member);
      if ((ownFaults[fault.kind] ?? spec.kind) !== spec.kind)
        throw new Error(`${member} has no ${fault.kind} to break`);
      if (host === undefined) throw new Error(`${member} does not run`);
      const id = host.linkFaults.add(fault, owner, forMs);
      host.logger.warn({ event: { kind: 'fault', id, fault } }, 'fault begins');
      return id;
    },
    withdraw: async (member, id) => {
      cluster.process(member).host?.linkFaults.clear(id);
    },
  };
}
