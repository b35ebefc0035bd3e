// Manages cgroups as systemd slices. With the systemd cgroup driver, systemd removes or resets cgroups that it does not
// know.
import type { RunCommand } from '../host/commands.ts';
import type { CgroupUpdate, CgroupVersion } from './plan/pod-cgroup.ts';
import { weightOfShares } from './plan/pod-cgroup.ts';

const manager = ['org.freedesktop.systemd1', '/org/freedesktop/systemd1', 'org.freedesktop.systemd1.Manager'] as const;
/** systemd's value for no limit. */
const INFINITY = '18446744073709551615';
const PERIODS_PER_SECOND = 10;

type Property = readonly [name: string, type: 't' | 'b' | 's', value: string];

export class Slices {
  readonly #run: RunCommand;
  readonly #version: CgroupVersion;

  constructor(run: RunCommand, version: CgroupVersion) {
    this.#run = run;
    this.#version = version;
  }

  /** Creates the slice, or updates its limits if it exists. */
  async make(name: string, limits: CgroupUpdate): Promise<void> {
    if ((await this.#stateOf(name)) === 'active') {
      return this.limit(name, limits);
    }
    const accounting = ['CPUAccounting', 'MemoryAccounting', 'TasksAccounting'].map(
      (property) => [property, 'b', 'true'] as const,
    );
    const description = ['Description', 's', 'pods of wherry'] as const;
    const properties = listOf([description, ...accounting, ...this.#properties(limits)]);
    await this.#call('StartTransientUnit', 'ssa(sv)a(sa(sv))', name, 'replace', ...properties, '0');
  }

  async limit(name: string, limits: CgroupUpdate): Promise<void> {
    const properties = this.#properties(limits);
    if (properties.length > 0) {
      await this.#call('SetUnitProperties', 'sba(sv)', name, 'true', ...listOf(properties));
    }
  }

  async remove(name: string): Promise<void> {
    if ((await this.#stateOf(name)) === 'active') {
      await this.#call('StopUnit', 'ss', name, 'replace');
    }
  }

  async #stateOf(name: string): Promise<string> {
    return (await this.#run('systemctl', ['show', '--property=ActiveState', '--value', name])).trim();
  }

  async #call(method: string, signature: string, ...args: readonly string[]): Promise<void> {
    await this.#run('busctl', ['--system', 'call', ...manager, method, signature, ...args]);
  }

  #properties({ cpuShares, cpuQuotaMicros, memoryBytes, processes }: CgroupUpdate): readonly Property[] {
    const isV1 = this.#version === 1;
    const orNone = (value: number) => (value === 0 ? INFINITY : String(value));
    const found: Property[] = [];
    if (cpuShares !== undefined) {
      if (isV1) {
        found.push(['CPUShares', 't', String(cpuShares)]);
      } else {
        found.push(['CPUWeight', 't', String(weightOfShares(cpuShares))]);
      }
    }
    if (cpuQuotaMicros !== undefined) {
      found.push(['CPUQuotaPerSecUSec', 't', orNone(cpuQuotaMicros * PERIODS_PER_SECOND)]);
    }
    if (memoryBytes !== undefined) {
      found.push([isV1 ? 'MemoryLimit' : 'MemoryMax', 't', orNone(memoryBytes)]);
    }
    if (processes !== undefined) {
      found.push(['TasksMax', 't', orNone(processes)]);
    }
    return found;
  }
}

/** busctl takes a list as its length followed by the items. */
function listOf(properties: readonly Property[]): readonly string[] {
  return [String(properties.length), ...properties.flat()];
}
