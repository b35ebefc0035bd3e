// systemd's part in control groups: where the engine leaves them to it, it has to know of ours, or would take them away.
import type { RunCommand } from '../host/commands.ts';
import type { GroupLimits, GroupVersion } from './plan/pod-cgroup.ts';
import { weightOfShares } from './plan/pod-cgroup.ts';

const manager = ['org.freedesktop.systemd1', '/org/freedesktop/systemd1', 'org.freedesktop.systemd1.Manager'] as const;
/** systemd's word for no limit. */
const infinity = '18446744073709551615';
const periodsPerSecond = 10;

type Property = readonly [name: string, type: 't' | 'b' | 's', value: string];

export class Slices {
  readonly #run: RunCommand;
  readonly #version: GroupVersion;

  constructor(run: RunCommand, version: GroupVersion) {
    this.#run = run;
    this.#version = version;
  }

  /** One that is there is only changed. */
  async make(name: string, limits: GroupLimits): Promise<void> {
    if ((await this.#stateOf(name)) === 'active') return this.limit(name, limits);
    const accounting = ['CPUAccounting', 'MemoryAccounting', 'TasksAccounting'].map(
      (property) => [property, 'b', 'true'] as const,
    );
    const about = ['Description', 's', 'pods of wherry'] as const;
    const properties = listOf([about, ...accounting, ...this.#properties(limits)]);
    await this.#call('StartTransientUnit', 'ssa(sv)a(sa(sv))', name, 'replace', ...properties, '0');
  }

  async limit(name: string, limits: GroupLimits): Promise<void> {
    const properties = this.#properties(limits);
    if (properties.length > 0) await this.#call('SetUnitProperties', 'sba(sv)', name, 'true', ...listOf(properties));
  }

  async remove(name: string): Promise<void> {
    if ((await this.#stateOf(name)) === 'active') await this.#call('StopUnit', 'ss', name, 'replace');
  }

  async #stateOf(name: string): Promise<string> {
    return (await this.#run('systemctl', ['show', '--property=ActiveState', '--value', name])).trim();
  }

  async #call(method: string, signature: string, ...args: readonly string[]): Promise<void> {
    await this.#run('busctl', ['--system', 'call', ...manager, method, signature, ...args]);
  }

  #properties({ cpuShares, cpuQuotaMicros, memoryBytes, processes }: GroupLimits): readonly Property[] {
    const isFirst = this.#version === 1;
    const orNone = (value: number) => (value === 0 ? infinity : String(value));
    const found: Property[] = [];
    if (cpuShares !== undefined) {
      if (isFirst) found.push(['CPUShares', 't', String(cpuShares)]);
      else found.push(['CPUWeight', 't', String(weightOfShares(cpuShares))]);
    }
    if (cpuQuotaMicros !== undefined) {
      found.push(['CPUQuotaPerSecUSec', 't', orNone(cpuQuotaMicros * periodsPerSecond)]);
    }
    if (memoryBytes !== undefined) found.push([isFirst ? 'MemoryLimit' : 'MemoryMax', 't', orNone(memoryBytes)]);
    if (processes !== undefined) found.push(['TasksMax', 't', orNone(processes)]);
    return found;
  }
}

/** As busctl takes a list: its length first. */
function listOf(properties: readonly Property[]): readonly string[] {
  return [String(properties.length), ...properties.flat()];
}
