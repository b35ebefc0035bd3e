import { readlinkSync } from 'node:fs';
import { unlessCode } from '@wherry/clusters/home';
import type { ObservedDaemon } from './records.ts';

export const LOST_NODE = "its node's container was stopped or restarted";

const NET_FLAG = '--net=';

/**
 * Whether a daemon runs in a network namespace that its node's container no longer has. It then reaches nothing, and
 * still answers its health check. False for a user who may not look at the processes.
 */
export function hasLostNode({ record, state }: ObservedDaemon): boolean {
  if (state === 'gone' || record.spec.namespace === undefined) {
    return false;
  }
  const entered = record.command.find((word) => word.startsWith(NET_FLAG))?.slice(NET_FLAG.length);
  const own = unlessCode(['ENOENT', 'ESRCH', 'EACCES'], () => readlinkSync(`/proc/${record.process.pid}/ns/net`));
  if (entered === undefined || own === undefined) {
    return false;
  }
  return unlessCode(['ENOENT', 'ESRCH', 'EACCES'], () => readlinkSync(entered)) !== own;
}
