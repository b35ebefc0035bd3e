// The record of a cluster's faults on disk: `<id>.json` for each fault in force, and `hits/<step>` for its tallies.
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasCode, hasShape, type Shape } from '@wherry/formats';
import { readBytes } from '../files/read-file.ts';
import type { Logger } from '../logging/logger.ts';
import { type ClusterFault, type FaultRecords, faultsOfDaemon, type Tally } from './fault-records.ts';

/** Every write of a tally has this length, so that it replaces the one before. */
const TALLY_BYTES = 40;

const faultShape: Shape = { id: 'string', startedAt: 'float', endsAt: 'float', steps: [{ step: {} }] };

export const talliesFolder = (folder: string): string => join(folder, 'hits');

/** @param daemon its name in the cluster, such as `store-2` */
export function faultRecordsIn(folder: string, daemon: string, logger: Logger): FaultRecords {
  let hasWarned = false;
  return {
    inForce() {
      const names = unlessMissing(() => readdirSync(folder)) ?? [];
      const files = names.filter((name) => /^\w+\.json$/.test(name));
      const faults = files.flatMap((name) => readFault(join(folder, name), logger) ?? []);
      faults.sort((a, b) => a.startedAt - b.startedAt);
      return faultsOfDaemon(faults, daemon);
    },
    readTally: (id) => readTally(folder, id),
    writeTally(id, tally) {
      try {
        writeTally(folder, id, tally);
      } catch (error) {
        // The request or the packet that was hit must not fail in another way because of this.
        if (!hasWarned) {
          logger.error({ err: error }, 'cannot record the hits of a fault');
        }
        hasWarned = true;
      }
    },
  };
}

/** @returns undefined if the fault has just ended, or its record is damaged */
function readFault(path: string, logger: Logger): ClusterFault | undefined {
  try {
    const value: unknown = JSON.parse(String(readBytes(path)));
    if (!hasShape(value, faultShape)) {
      throw new Error('it is no record of a fault');
    }
    return value as ClusterFault;
  } catch (error) {
    if (!hasCode(error, 'ENOENT')) {
      logger.warn({ err: error, path }, 'cannot read the record of a fault');
    }
    return undefined;
  }
}

/** @returns undefined if nothing was counted */
export function readTally(folder: string, id: string): Tally | undefined {
  const bytes = unlessMissing(() => readBytes(join(talliesFolder(folder), id), TALLY_BYTES));
  const [, hits, counted] = /^(\d+) (\d+)/.exec(String(bytes)) ?? [];
  return hits === undefined ? undefined : { hits: Number(hits), counted: Number(counted) };
}

/** One write in place, without a sync. That is quick enough for each packet, and outlasts a SIGKILL. */
export function writeTally(folder: string, id: string, { hits, counted }: Tally): void {
  const text = `${hits} ${counted}`.padEnd(TALLY_BYTES);
  const path = join(talliesFolder(folder), id);
  writeFileSync(path, text, { flag: existsSync(path) ? 'r+' : 'w', mode: 0o600 });
}

function unlessMissing<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (hasCode(error, 'ENOENT')) {
      return undefined;
    }
    throw error;
  }
}
