import { type Clock, sleepOn } from '@wherry/daemon';
import type { HostPort } from '@wherry/kubelet';
import { Life } from '../time/life.ts';
import { NodeRuntime, type NodeRuntimeOptions } from './runtime.ts';
import { ServiceRules } from './service-rules.ts';

/** A node's machine: its containers, kernel and disk, which outlive its daemons. */
export class SimulatedNode {
  readonly name: string;
  readonly ip: string;
  readonly runtime: NodeRuntime;
  /** The proxy programs these rules. */
  readonly rules: ServiceRules;
  /** Programmed by the kubelet, as are the host ports. */
  podCidr: string | undefined;
  hostPorts: readonly HostPort[] = [];
  /** Differs after each loss of power. */
  bootId: string;
  #boots = 1;
  readonly #newLife: () => Life;
  #life: Life;

  constructor(options: Omit<NodeRuntimeOptions, 'clock'>) {
    const { world } = options;
    this.name = options.node;
    this.ip = options.nodeIp;
    this.bootId = bootIdOf(this.name, this.#boots);
    this.#newLife = () => new Life(world.timeline);
    this.#life = this.#newLife();
    const clock: Clock = {
      now: () => world.clock.now(),
      monotonicMs: () => world.clock.monotonicMs(),
      setTimer: (ms, fn) => this.#life.setTimer(ms, fn),
      sleep: (ms, signal) => sleepOn(clock, ms, signal),
    };
    this.runtime = new NodeRuntime({ ...options, clock });
    this.rules = new ServiceRules(world, this.ip);
  }

  get addresses(): readonly string[] {
    return [this.ip];
  }

  get isStopped(): boolean {
    return this.#life.isDead;
  }

  powerOff(): void {
    this.#life.end();
    this.runtime.killAll();
    this.runtime.volumes.loseMemory();
    void this.rules.cleanUp();
    this.hostPorts = [];
  }

  powerOn(): void {
    if (!this.#life.isDead) {
      return;
    }
    this.#life = this.#newLife();
    this.#boots++;
    this.bootId = bootIdOf(this.name, this.#boots);
  }
}

const bootIdOf = (node: string, boots: number): string => `${node}-boot-${boots}`;
