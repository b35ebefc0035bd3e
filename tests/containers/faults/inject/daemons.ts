import { basename, dirname } from 'node:path';
import {
  daemonStatuses,
  isLeader,
  requestHealth,
  SAMPLE_TIMEOUT_MS,
} from '../../../../packages/cli/src/daemons/health.ts';
import { observeDaemons } from '../../../../packages/cli/src/daemons/records.ts';
import { type ClusterLayout, clusterLayout } from '../../../../packages/clusters/src/state/layout.ts';

/** The current state of a daemon. */
export interface Daemon {
  readonly name: string;
  readonly kind: string;
  readonly pid: number;
  readonly node: string | undefined;
  readonly addresses: readonly string[];
  readonly state: 'running' | 'paused' | 'gone';
}

/** Looks at the daemons as `wherry status` does. The command itself would be too slow for timing faults. */
export class Daemons {
  readonly #layout: ClusterLayout;

  constructor(clusterFolder: string) {
    this.#layout = clusterLayout(dirname(clusterFolder), basename(clusterFolder));
  }

  all() {
    return observeDaemons(this.#layout).map(({ record, state }) => ({
      ...record.spec,
      pid: record.process.pid,
      state,
    }));
  }

  named(name: string): Daemon {
    const daemon = this.all().find((one) => one.name === name);
    if (daemon === undefined) {
      throw new Error(`There is no daemon ${name}`);
    }
    return daemon;
  }

  /** Whether the daemon's health check passes, also if another process than the recorded one serves it. */
  async isWell(name: string): Promise<boolean> {
    const { probe } = this.all().find((daemon) => daemon.name === name);
    return (await requestHealth(probe, SAMPLE_TIMEOUT_MS))?.status === 200;
  }

  /** The running daemons of a kind that report being leader. */
  async leaders(kind: string): Promise<readonly Daemon[]> {
    const running = this.all().filter((daemon) => daemon.kind === kind && daemon.state === 'running');
    const leads = await Promise.all(running.map(({ probe }) => isLeader(probe, SAMPLE_TIMEOUT_MS)));
    return running.filter((_, index) => leads[index]);
  }

  /** Names of the daemons that are down or fail their health check. */
  async unhealthy(): Promise<readonly string[]> {
    const statuses = await daemonStatuses(observeDaemons(this.#layout), SAMPLE_TIMEOUT_MS);
    return statuses.flatMap(({ name, healthy }) => (healthy ? [] : [name]));
  }
}
