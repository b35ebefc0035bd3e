import { readdirSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeAtomically } from '@wherry/pki';
import { type ProcessIdentity, type ProcessState, stateOf } from '../host/process-identity.ts';
import { unlessCode } from '../host/unless-code.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';
import type { ClusterLayout } from '../state/layout.ts';

/** The record of a started daemon in `run/`: enough to find its process and to start it again. */
export interface DaemonRecord {
  readonly spec: DaemonSpec;
  /** The program and all arguments, as started. */
  readonly command: readonly string[];
  /** Changes when the command or one of its files changes, such as a renewed certificate. */
  readonly digest: string;
  readonly process: ProcessIdentity;
  readonly startedAt: string;
}

/** A daemon's record and the current state of its process. */
export interface ObservedDaemon {
  readonly record: DaemonRecord;
  readonly state: ProcessState;
}

const recordPath = (layout: ClusterLayout, daemon: string): string => join(layout.run, `${daemon}.json`);

export async function writeRecord(layout: ClusterLayout, record: DaemonRecord): Promise<void> {
  await writeAtomically(recordPath(layout, record.spec.name), `${JSON.stringify(record, undefined, 2)}\n`, 0o600);
}

export async function removeRecord(layout: ClusterLayout, daemon: string): Promise<void> {
  await rm(recordPath(layout, daemon), { force: true });
}

/** All recorded daemons, in listing order. */
export function observeDaemons(layout: ClusterLayout): readonly ObservedDaemon[] {
  const names = unlessCode(['ENOENT'], () => readdirSync(layout.run)) ?? [];
  return names
    .filter((name) => name.endsWith('.json'))
    .map((name) => JSON.parse(readFileSync(join(layout.run, name), 'utf8')) as DaemonRecord)
    .map((record) => ({ record, state: stateOf(record.process) }))
    .sort((a, b) => a.record.spec.order - b.record.spec.order);
}

export function findDaemon(layout: ClusterLayout, name: string): ObservedDaemon | undefined {
  return observeDaemons(layout).find(({ record }) => record.spec.name === name);
}
