// Determines whether a container was OOM-killed. The engine sets OOMKilled at the exit, but may learn of the kill later
// or never. Its events or the pod's cgroup then give the answer.

import type { Clock } from '@wherry/daemon';
import type { ContainerInspectInfo } from 'dockerode';
import type { OomKills } from '../../cgroups/oom-kills.ts';
import { KILLED_EXIT_CODE } from '../plan/runtime-state.ts';

/** How long the engine may take to report the cause of a recent exit. */
const LATE_MS = 1_000;
const JUST_NOW_MS = 10_000;
const CHECK_MS = 20;

export class ExitCauses {
  readonly #clock: Clock;
  readonly #oomKills: OomKills;
  /** The keys are container IDs. `kill` is a signal sent through the engine, and `other` an exit with neither cause. */
  readonly #causes = new Map<string, 'oom' | 'kill' | 'other'>();

  constructor(clock: Clock, oomKills: OomKills) {
    this.#clock = clock;
    this.#oomKills = oomKills;
  }

  /** @param action the action of a Docker event */
  note(id: string, action: string | undefined): void {
    if (action === 'oom' || (action === 'kill' && !this.#causes.has(id))) {
      this.#causes.set(id, action);
    }
    if (action === 'destroy') {
      this.forget(id);
    }
  }

  forget(id: string): void {
    this.#causes.delete(id);
    this.#oomKills.forget(id);
  }

  /** The inspection with `OOMKilled` corrected. Waits only for a container that was killed just now for an unknown reason. */
  async settled(info: ContainerInspectInfo): Promise<ContainerInspectInfo> {
    const { State: state, Id: id } = info;
    if (state.Running) {
      return info;
    }
    const oomKilled = { ...info, State: { ...state, OOMKilled: true, ExitCode: KILLED_EXIT_CODE } };
    if (state.ExitCode !== KILLED_EXIT_CODE) {
      // The container survived a killed child because memory.oom.group was not set yet. A privileged one is exempt: it
      // may have nested cgroups, whose kills the engine counts too.
      const isOom = state.OOMKilled || this.#causes.get(id) === 'oom';
      return isOom && this.#oomKills.isTracked(id) && info.HostConfig.Privileged !== true ? oomKilled : info;
    }
    if (state.OOMKilled) {
      return info;
    }
    if (!this.#causes.has(id) && this.#oomKills.happenedInPod(id)) {
      this.#causes.set(id, 'oom');
    }
    const nowMs = this.#clock.now();
    const untilMs = nowMs - Date.parse(state.FinishedAt) < JUST_NOW_MS ? nowMs + LATE_MS : nowMs;
    while (!this.#causes.has(id) && this.#clock.now() < untilMs) {
      await this.#clock.sleep(CHECK_MS);
    }
    // Later OOM kills in the pod are not this container's.
    if (!this.#causes.has(id)) {
      this.#causes.set(id, 'other');
    }
    return this.#causes.get(id) === 'oom' ? oomKilled : info;
  }
}
