// What a node keeps from its pods. Upstream: pkg/kubelet/cm/node_container_manager_linux.go.
import { milliValue, quantityOf, quantityOfMilli, quantityToNumber } from '@wherry/api';
import { messageOf } from '@wherry/formats';
import type { Signal, Threshold } from '../eviction/plan/eviction.ts';
import { defaultMemoryReserve, MEMORY_THRESHOLD_BYTES, type NodeAmounts } from '../node/plan/node-object.ts';

export interface ReservedAmounts extends NodeAmounts {
  readonly processes: number;
}

const amountNames = new Map<string, keyof ReservedAmounts>([
  ['cpu', 'cpuMillis'],
  ['memory', 'memoryBytes'],
  ['ephemeral-storage', 'ephemeralStorageBytes'],
  ['pid', 'processes'],
]);

/**
 * The sum of --kube-reserved and --system-reserved.
 * @param flags by flag name, each item `resource=quantity`
 * @throws Error with upstream's message
 */
export function parseReserved(flags: Readonly<Record<string, readonly string[]>>): ReservedAmounts {
  const sum = { cpuMillis: 0, memoryBytes: 0, ephemeralStorageBytes: 0, processes: 0 };
  for (const [flag, items] of Object.entries(flags)) {
    const invalid = (why: string) => new Error(`--${flag} value failed to parse: ${why}`);
    const pairs = new Map(items.map((item) => item.split('=').map((text) => text.trim())).map(([k = '', v]) => [k, v]));
    for (const [resource, text] of pairs) {
      const name = amountNames.get(resource);
      if (text === undefined) {
        throw invalid('malformed pair, expect string=string');
      }
      if (name === undefined) {
        throw invalid(`cannot reserve "${resource}" resource`);
      }
      let amount: number;
      try {
        amount = resource === 'cpu' ? milliValue(text) : quantityToNumber(text);
      } catch (error) {
        throw invalid(`failed to parse quantity "${text}" for "${resource}" resource: ${messageOf(error)}`);
      }
      if (amount < 0) {
        throw invalid(`resource quantity for "${resource}" cannot be negative: ${text}`);
      }
      sum[name] += Math.ceil(amount);
    }
  }
  return sum;
}

/** Linux supports no more. */
const CPUS_MAX = 8192;

/**
 * The number of CPUs in a list such as `0-1,4`.
 * @throws Error
 */
export function countCpus(list: string): number {
  const cpus = new Set<number>();
  for (const range of list.split(',')) {
    const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
    const isValid = Number(from) <= Number(to) && Number(to) < CPUS_MAX;
    if (!isValid) {
      throw new Error(`unable to parse reservedSystemCPUs (--reserved-cpus) ${list}: want a list like 0-1,4`);
    }
    for (let cpu = Number(from); cpu <= Number(to); cpu++) {
      cpus.add(cpu);
    }
  }
  return cpus.size;
}

/**
 * Capacity less the reserved resources and the hard eviction thresholds.
 * @throws Error if that is more than the node has
 */
export function allocatableOf(capacity: NodeAmounts, reserved: NodeAmounts, hard: readonly Threshold[]): NodeAmounts {
  const threshold = (signal: Signal, bytes: number): number => {
    const min = hard.find((each) => each.signal === signal && each.alias === undefined)?.min ?? { amount: 0 };
    // Upstream keeps a percentage as a float32.
    if ('share' in min) {
      return Math.floor(bytes * Math.fround(min.share));
    }
    return signal === 'memory.available' && min.amount === MEMORY_THRESHOLD_BYTES
      ? defaultMemoryReserve(bytes)
      : min.amount;
  };
  const rest = (resource: string, name: keyof NodeAmounts, signal?: Signal): number => {
    // The Node reports its bytes in whole KiB.
    const all = signal === undefined ? capacity[name] : capacity[name] - (capacity[name] % 1024);
    const kept = reserved[name] + (signal === undefined ? 0 : Math.ceil(threshold(signal, all)));
    if (kept <= all) {
      return all - kept;
    }
    const text = (amount: number) => (signal === undefined ? quantityOfMilli(amount) : quantityOf(amount, 'binarySI'));
    throw new Error(
      `invalid Node Allocatable configuration. Resource "${resource}" has a reservation of ${text(kept)} but capacity of ${text(all)}. Expected capacity >= reservation.`,
    );
  };
  return {
    cpuMillis: rest('cpu', 'cpuMillis'),
    memoryBytes: rest('memory', 'memoryBytes', 'memory.available'),
    ephemeralStorageBytes: rest('ephemeral-storage', 'ephemeralStorageBytes', 'nodefs.available'),
  };
}
