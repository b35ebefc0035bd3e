// Up to 0.7.0, four faults had a shorter name too. Their records had only that one, and commands in links may have it.
import { omit, ownValue } from '@wherry/formats';
import type { FaultRecord } from './record.ts';
import type { FaultName, FaultRequest } from './request.ts';

const formerNames: Readonly<Record<string, FaultName>> = {
  cut: 'partition',
  drop: 'packet-loss',
  unplug: 'disconnect-node',
  move: 'change-address',
};

/** Any other text stays as it is. */
export const migrateFaultName = (name: string): string => ownValue(formerNames, name) ?? name;

export function migrateFault<T extends FaultRecord>(record: T): T {
  const stored: FaultRequest & { readonly alias?: string } = record.request;
  return { ...record, request: { ...omit(stored, 'alias'), kind: migrateFaultName(stored.kind) } };
}
