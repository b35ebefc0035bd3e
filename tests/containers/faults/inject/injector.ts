import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Cluster } from '../../../harness/cluster.ts';
import { eventually } from '../../../harness/eventually.ts';
import type { Engine } from '../engine.ts';
import type { Fault, FaultTarget } from '../plan/fault.ts';
import type { Daemons } from './daemons.ts';
import type { Supervisor } from './supervisor.ts';

/** A fault that was injected. */
export interface Injected {
  readonly fault: Fault;
  /** Name of the affected daemon, or "engine"; undefined if no daemon had the role. */
  readonly victim: string | undefined;
  readonly startMs: number;
  readonly endMs: number;
}

const ROLE_MS_MAX = 10_000;

/** Injects the lab's faults into daemons. The lab breaks only an engine that `wherry` has started, so this one gets signals. */
export class Injector {
  readonly #cluster: Cluster;
  readonly #daemons: Daemons;
  readonly #engine: Engine;
  readonly #supervisor: Supervisor;

  constructor(cluster: Cluster, daemons: Daemons, engine: Engine, supervisor: Supervisor) {
    this.#cluster = cluster;
    this.#daemons = daemons;
    this.#engine = engine;
    this.#supervisor = supervisor;
  }

  /** Returns once the victim has been resumed or released for restart. */
  async inject(fault: Fault, onStart: (victim: string) => void = () => {}): Promise<Injected> {
    const victim = await this.#victim(fault);
    const startMs = Date.now();
    if (victim === undefined) {
      return { fault, victim, startMs, endMs: startMs };
    }
    onStart(victim.name);
    this.#supervisor.hold(victim.name);
    await (fault.target === 'engine' ? this.#breakEngine(fault, victim.pid) : this.#breakDaemon(fault, victim.name));
    this.#supervisor.release(victim.name);
    return { fault, victim: victim.name, startMs, endMs: Date.now() };
  }

  async #breakDaemon({ action, forMs }: Fault, name: string): Promise<void> {
    const flags = [`--name=${this.#cluster.name}`, `--for=${Math.max(1, Math.round(forMs))}ms`];
    await this.#cluster.wherryOk(['fault', 'add', action, name, ...flags]);
    await eventually(`${name} runs again`, () => assert.equal(this.#daemons.named(name).state, 'running'));
  }

  async #breakEngine({ action, forMs }: Fault, pid: number): Promise<void> {
    process.kill(pid, action === 'kill' ? 'SIGKILL' : 'SIGSTOP');
    await sleep(forMs);
    if (action === 'pause') {
      process.kill(pid, 'SIGCONT');
    }
  }

  /** Waits briefly for a leader, since the previous fault may have removed it. */
  async #victim({ target, pick }: Fault): Promise<{ readonly name: string; readonly pid: number } | undefined> {
    if (target === 'engine') {
      return this.#engine.isRunning ? { name: 'engine', pid: this.#engine.pid } : undefined;
    }
    for (const deadlineMs = Date.now() + ROLE_MS_MAX; ; await sleep(100)) {
      const candidates = await this.#candidates(target);
      const chosen = candidates[Math.floor(pick * candidates.length)];
      if (chosen !== undefined || Date.now() > deadlineMs) {
        return chosen;
      }
    }
  }

  async #candidates(target: Exclude<FaultTarget, 'engine'>): Promise<readonly { name: string; pid: number }[]> {
    const running = (kind: string) =>
      this.#daemons.all().filter((daemon) => daemon.kind === kind && daemon.state === 'running');
    switch (target) {
      case 'store-leader':
        return this.#daemons.leaders('store');
      case 'store-follower': {
        const leaders = (await this.#daemons.leaders('store')).map(({ name }) => name);
        return leaders.length === 0 ? [] : running('store').filter(({ name }) => !leaders.includes(name));
      }
      case 'scheduler-leader':
        return this.#daemons.leaders('scheduler');
      case 'controller-manager-leader':
        return this.#daemons.leaders('controller-manager');
      default:
        return running(target);
    }
  }
}
