import { faultStepId, faultsOfDaemon, randomSuffix, type Tally, type Timer } from '@wherry/daemon';
import {
  type Cluster,
  checkRequest,
  type FaultOwner,
  type FaultPlan,
  type FaultRecord,
  type FaultRequest,
  type Faults,
  type Member,
  needOfFault,
  type PodStep,
  perform,
  planFault,
  rejectSecondLimit,
  stepsOf,
  sumHits,
  targetedPod,
  undo,
  whyLacks,
} from '@wherry/lab';
import { ENDED_FAULTS_MAX, holdOn, holdOnNode, isHindered, isUnplugged } from '@wherry/presets';
import type { SimulatedProcess } from '../process/process.ts';
import type { SimulatedCluster } from './cluster.ts';
import { NeedsRealCluster } from './needs-real.ts';

/** The record of a simulated cluster's faults. All steps of a fault take effect in one moment. */
export class SimulatedFaults implements Faults {
  readonly active = new Map<string, FaultRecord>();
  readonly target: ReturnType<typeof faultTarget>;
  /** Called before a fault takes effect, and without the request when it ends. */
  onChange: (id: string, request?: FaultRequest) => void = () => undefined;
  readonly #cluster: SimulatedCluster;
  readonly #ended: FaultRecord[] = [];
  /** The keys are the IDs of faults. */
  readonly #expiries = new Map<string, Timer>();
  /** The keys are the IDs of steps. */
  readonly #tallies = new Map<string, Tally>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
    this.target = faultTarget(cluster);
  }

  get inForce(): readonly FaultRecord[] {
    return [...this.active.values()];
  }

  /** @throws Error if the target does not exist, or the fault needs real containers */
  async plan(request: FaultRequest, id: string): Promise<Required<FaultPlan>> {
    const reason = whyNotSimulatedFault(request);
    if (reason !== undefined) {
      throw new NeedsRealCluster(`This fault needs a real cluster: ${reason}`);
    }
    const members = await this.#members();
    const steps = this.#planOnPod(request, id) ?? planFault(request, members, '', id);
    rejectSecondLimit(steps, stepsOf(this.inForce));
    return { steps, members };
  }

  async begin(
    request: FaultRequest,
    owner: Pick<FaultOwner, 'name'> = { name: 'the simulation' },
  ): Promise<FaultRecord> {
    const { random, clock, timeline, trace } = this.#cluster.world;
    const id = randomSuffix(random);
    const { steps: plan, members } = await this.plan(request, id);
    this.#cluster.world.idle?.wake();
    trace.line(`fault ${id}: ${JSON.stringify(request)}`);
    const startedAt = clock.now();
    const steps = plan.map((step) => ({ step }));
    const record = {
      id,
      request,
      owner: owner.name,
      startedAt,
      endsAt: startedAt + request.forMs,
      steps,
      members,
    };
    const expiry = clock.setTimer(request.forMs, () => {
      void this.end(id).catch((error: unknown) => timeline.fail(error));
    });
    this.#expiries.set(id, expiry);
    this.active.set(id, record);
    this.onChange(id, request);
    try {
      for (const step of plan) {
        await perform(this.target, step, request.forMs);
      }
    } catch (error) {
      await this.end(id);
      throw error;
    }
    return record;
  }

  listed(): ReturnType<Faults['listed']> {
    return this.inForce.map((fault) => ({ ...fault, isDue: false }));
  }

  damaged(): readonly string[] {
    return [];
  }

  recorded(): readonly FaultRecord[] {
    return [...this.#ended, ...this.active.values()].sort((a, b) => a.startedAt - b.startedAt);
  }

  async hitsOf(fault: FaultRecord): Promise<number | undefined> {
    const isKept = this.active.has(fault.id) || this.#ended.some(({ id }) => id === fault.id);
    return isKept ? sumHits(fault, (stepId) => this.#tallies.get(stepId)?.hits) : undefined;
  }

  /** What the daemon's processes read when they start. */
  partOf(process: SimulatedProcess): NonNullable<SimulatedProcess['faults']> {
    return {
      inForce: () => faultsOfDaemon(this.inForce, process.name),
      readTally: (stepId) => this.#tallies.get(stepId),
      writeTally: (stepId, tally) => {
        this.#tallies.set(stepId, tally);
      },
      hold: () => holdOn(this.inForce, process.spec),
    };
  }

  /** Whether a fault may keep the daemon from getting ready. */
  hinders({ spec }: SimulatedProcess): boolean {
    return isHindered(this.inForce, spec);
  }

  async #members(): Promise<readonly Member[]> {
    const members = await this.#cluster.members();
    return members.map((member) => ({ ...member, ...this.#cluster.process(member.name).memory }));
  }

  #planOnPod(request: FaultRequest, id: string): readonly PodStep[] | undefined {
    const target = targetedPod(request);
    if (target === undefined) {
      return undefined;
    }
    checkRequest(request);
    const [pod = ''] = request.targets;
    const refusal = (reason: string) => new Error(`Cannot inject the fault "${request.kind}" on ${pod}: ${reason}`);
    const uid = this.#cluster.nodes.uidOf(`${target.namespace}/${target.name}`);
    if (uid === undefined) {
      throw refusal('it must be running, on a node that is not hollow');
    }
    // Ending one of two such faults would end both.
    for (const [other, { request: same }] of this.active) {
      if (same.kind === request.kind && same.targets[0] === pod) {
        throw refusal(`it has that fault already (${other})`);
      }
    }
    const loss = { fault: id, device: 'eth0' };
    return [request.kind === 'pause' ? { act: 'pausePod', pod, uid } : { act: 'unplugPod', pod, uid, loss }];
  }

  /** Does nothing if the fault has ended. */
  async end(id: string): Promise<void> {
    const fault = this.active.get(id);
    if (fault === undefined) {
      return;
    }
    this.active.delete(id);
    this.onChange(id);
    this.#expiries.get(id)?.cancel();
    this.#expiries.delete(id);
    this.#remember({ ...fault, endsAt: Math.min(fault.endsAt, this.#cluster.world.clock.now()) });
    for (const { step } of fault.steps.toReversed()) {
      await undo(this.target, step, stepsOf(this.inForce));
    }
  }

  #remember(ended: FaultRecord): void {
    this.#ended.push(ended);
    const forgotten = this.#ended.length > ENDED_FAULTS_MAX ? this.#ended.shift() : undefined;
    if (forgotten === undefined) {
      return;
    }
    for (const index of forgotten.steps.keys()) {
      this.#tallies.delete(faultStepId(forgotten.id, index));
    }
  }
}

export function whyNotSimulatedFault(request: FaultRequest): string | undefined {
  return whyLacks('simulation', needOfFault(request));
}

type Operation =
  | 'kill'
  | 'start'
  | 'pause'
  | 'resume'
  | 'readdress'
  | 'plug'
  | 'powerOff'
  | 'killNode'
  | 'startNode'
  | 'limit'
  | 'endLimit'
  | 'breakPod'
  | 'restorePod'
  | 'refreshFaults';

function faultTarget(cluster: SimulatedCluster): Required<Pick<Cluster, Operation>> {
  const { network } = cluster.world;
  const on = (node: string): readonly SimulatedProcess[] =>
    [...cluster.processes.values()].filter(({ spec }) => (spec.node ?? spec.machine) === node);
  const isWorker = (node: string): boolean => on(node).some(({ spec }) => spec.node !== undefined);
  const start = (process: SimulatedProcess): boolean => {
    const wasGone = process.state === 'gone';
    if (wasGone && process.machine === process.name) {
      network.setReachable(process.machine, true);
    }
    process.start();
    return wasGone && process.state !== 'gone';
  };
  const updateLink = (node: string): void => {
    const { inForce } = cluster.faults;
    network.setReachable(node, !isUnplugged(inForce, node) && holdOnNode(inForce, node) === undefined);
  };
  const setPod = ({ act, uid }: PodStep, isBroken: boolean): void =>
    act === 'pausePod' ? cluster.nodes.pausePod(uid, isBroken) : cluster.nodes.unplugPod(uid, isBroken);
  return {
    kill: async (member) => cluster.process(member).kill(),
    start: async (member) => start(cluster.process(member)),
    pause: async (member) => cluster.process(member).pause(),
    resume: async (member) => cluster.process(member).resume(),
    readdress: async (member) => cluster.store.readdress(member),
    plug: async (node) => updateLink(node),
    async powerOff(member) {
      const process = cluster.process(member);
      network.setReachable(process.machine, false);
      process.kill();
      if (process.spec.kind === 'store') {
        cluster.store.powerOff(member);
      }
    },
    async killNode(node) {
      network.setReachable(node, false);
      for (const process of on(node)) {
        process.kill();
      }
      if (isWorker(node)) {
        cluster.nodes.powerOff(node);
      }
      for (const { name } of on(node).filter(({ spec }) => spec.kind === 'store')) {
        cluster.store.powerOff(name);
      }
      return undefined;
    },
    async startNode(node) {
      updateLink(node);
      if (isWorker(node)) {
        cluster.nodes.powerOn(node);
      }
      for (const process of on(node)) {
        start(process);
      }
    },
    limit: async ({ member, resource, amount }) => cluster.process(member).limit({ [resource]: amount }),
    endLimit: async ({ member, resource }) => cluster.process(member).limit({ [resource]: undefined }),
    breakPod: async (step) => setPod(step, true),
    restorePod: async (step) => setPod(step, false),
    refreshFaults: async (member) => cluster.process(member).host?.linkFaults.refresh(),
  };
}
