// The faults `limit-cpu` and `limit-memory`.
import { quantityValue } from '@wherry/api';
import type { Member } from '../members/member.ts';

/** A limit of one daemon. Like that of a container, it also applies to each process that is started while it lasts. */
export interface LimitStep {
  readonly act: 'limit';
  readonly member: string;
  readonly resource: 'cpu' | 'memory';
  /** A CPU limit is in percent of one core, and a memory limit is in bytes. */
  readonly amount: number;
  /**
   * For a real process, `folder` is the cgroup with the limit, and `origin` is the one to which the process returns.
   */
  readonly cgroup?: { readonly folder: string; readonly origin: string };
}

const MEMORY_BYTES_MIN = 1 << 20;

export const isLimit = (kind: string): boolean => kind === 'limit-cpu' || kind === 'limit-memory';

/**
 * Parses `400Mi`, or `+100Mi` for that much more than a daemon uses.
 * @throws Error that shows the expected format
 */
export function readMemory(text: string): { readonly bytes: number; readonly isHeadroom: boolean } {
  const [, plus, quantity] = /^(\+?)(\d{1,6}(?:\.\d{1,3})?[MG]i?)$/.exec(text) ?? [];
  const bytes = quantity === undefined ? 0 : quantityValue(quantity);
  if (bytes < MEMORY_BYTES_MIN) {
    throw new Error(`Cannot read the memory "${text}": want at least 1Mi, such as 400Mi, 1Gi or +100Mi`);
  }
  return { bytes, isHeadroom: plus === '+' };
}

/** @throws Error if the limit depends on what a daemon uses, and that is unknown */
export function memoryLimit({ name, memoryBytes }: Member, text: string): LimitStep {
  const { bytes, isHeadroom } = readMemory(text);
  if (isHeadroom && memoryBytes === undefined) {
    throw new Error(`Cannot add ${text.slice(1)} to the memory of ${name}: it does not run`);
  }
  const amount = isHeadroom ? (memoryBytes ?? 0) + bytes : bytes;
  return { act: 'limit', member: name, resource: 'memory', amount };
}

/**
 * Ending one of two such limits would end both.
 * @param active the steps of the faults that have begun
 * @throws Error if a daemon has a limit of that resource already
 */
export function rejectSecondLimit(planned: readonly { act: string }[], active: readonly { act: string }[]): void {
  for (const { member, resource } of planned.filter(isLimitStep)) {
    if (active.filter(isLimitStep).some((step) => step.member === member && step.resource === resource)) {
      throw new Error(`${member} has a fault "limit-${resource}" already: end that one first`);
    }
  }
}

export const isLimitStep = (step: { readonly act: string }): step is LimitStep => step.act === 'limit';
