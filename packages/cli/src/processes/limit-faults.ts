// `limit-cpu` and `limit-memory` on real processes, Wherry's and upstream's alike.
import { accessSync, constants, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { sha256 } from '@wherry/formats';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { LimitStep } from '@wherry/lab';
import { limitsOf } from '../daemons/limits.ts';
import { findDaemon } from '../daemons/records.ts';
import { chooseCgroup, clearLimit, enterCgroup, memoryLimitFor, removeCgroup, setLimit } from '../host/limit-cgroup.ts';
import { memoryBytesOf } from '../host/process-memory.ts';

/** @throws Failure unless this user could make a cgroup */
export function requireCgroups({ platform, userId }: Pick<Context, 'platform' | 'userId'>): void {
  if (platform !== 'linux' || userId !== 0) {
    throw refusal('so root on Linux');
  }
}

const refusal = (reason: string): Failure =>
  new Failure(
    `Cannot limit a daemon's CPU or memory: that needs a cgroup, and ${reason}. Limits work anywhere in a simulated cluster, as with "wherry lab run --simulate"`,
  );

/**
 * Adds the cgroup to a planned limit.
 * @throws Failure if the machine has none to give
 */
export function withCgroup(layout: ClusterLayout, step: LimitStep): LimitStep {
  const { member, resource } = step;
  // Clusters of one name in different homes must not share it.
  const name = `wherry-${sha256(layout.folder).toString('hex').slice(0, 8)}-${member}`;
  const daemon = findDaemon(layout, member);
  const pid = daemon === undefined || daemon.state === 'gone' ? 'self' : daemon.record.process.pid;
  try {
    const chosen = chooseCgroup(resource, name, readFileSync(`/proc/${pid}/cgroup`, 'utf8'));
    accessSync(dirname(chosen.folder), constants.W_OK);
    const shared = limitsOf(layout, member).find(({ cgroup }) => cgroup.folder === chosen.folder);
    return { ...step, cgroup: shared?.cgroup ?? chosen };
  } catch (error) {
    throw refusal(`none can be made here (${describeError(error)})`);
  }
}

export function beginLimit(layout: ClusterLayout, step: LimitStep): void {
  const { member, resource, amount, cgroup } = step;
  if (cgroup === undefined) {
    throw new Error(`The limit of ${member} was planned without a cgroup`);
  }
  const daemon = findDaemon(layout, member);
  if (daemon === undefined || daemon.state === 'gone') {
    setLimit(cgroup, resource, amount);
    return;
  }
  const { record } = daemon;
  const usedBytes = memoryBytesOf(record.process.pid) ?? 0;
  setLimit(cgroup, resource, resource === 'cpu' ? amount : memoryLimitFor(cgroup, amount, usedBytes));
  enterCgroup(cgroup.folder, record.process.pid);
}

export function endLimit(layout: ClusterLayout, { member, resource, cgroup }: LimitStep): void {
  if (cgroup === undefined) {
    return;
  }
  const others = limitsOf(layout, member).filter((other) => other.resource !== resource);
  if (others.some((other) => other.cgroup.folder === cgroup.folder)) {
    clearLimit(cgroup, resource);
  } else {
    removeCgroup(cgroup);
  }
}
