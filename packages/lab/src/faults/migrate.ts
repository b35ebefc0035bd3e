// Up to 0.7.0, four faults had a shorter name too. Their records had only that one, and commands in links may have it.
import { omit, ownValue } from '@wherry/formats';
import type { FaultRecord } from './record.ts';
import type { FaultName, FaultRequest } from './request.ts';

export const formerFaultNames: Readonly<Record<string, FaultName>> = {
  cut: 'partition',
  drop: 'packet-loss',
  unplug: 'disconnect-node',
  move: 'change-address',
};

/** Any other text stays as it is. */
export const migrateFaultName = (name: string): string => ownValue(formerFaultNames, name) ?? name;

/** Renames the fault in each `fault add` of a text. */
export function migrateFaultCommands(text: string): string {
  return text.replace(/(?<=\bfault +add +)[a-z-]+/g, migrateFaultName);
}

export function migrateFault<T extends FaultRecord>(record: T): T {
  const stored: FaultRequest & { readonly alias?: string } = record.request;
  return { ...record, request: { ...omit(stored, 'alias'), kind: migrateFaultName(stored.kind) } };
}
