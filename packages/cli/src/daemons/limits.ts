// The limits that faults have put on a daemon. They are in the faults' records, so that they outlast its process.
import { existsSync } from 'node:fs';
import type { ClusterLayout } from '@wherry/clusters/home';
import type { LimitStep } from '@wherry/lab';
import { enterCgroup, hasKilledForMemory, type LimitCgroup, removeCgroup, setLimit } from '../host/limit-cgroup.ts';
import { readFaults } from '../state/fault-records.ts';

export type DaemonLimit = LimitStep & { readonly cgroup: LimitCgroup };

/** @param daemon all daemons if absent */
export function limitsOf(layout: ClusterLayout, daemon?: string): readonly DaemonLimit[] {
  return readFaults(layout)
    .flatMap(({ steps }) => steps.map(({ step }) => step))
    .filter((step): step is DaemonLimit => step.act === 'limit' && step.cgroup !== undefined)
    .filter(({ member }) => daemon === undefined || member === daemon);
}

/** Puts a new process under its daemon's limits. The cgroups are made anew, so that they count nothing of an earlier one. */
export function limitNewProcess(limits: readonly DaemonLimit[], pid: number): void {
  // A limit without its cgroup is about to begin, or has just ended.
  const active = limits.filter(({ cgroup }) => existsSync(cgroup.folder));
  for (const { cgroup } of active) {
    removeCgroup(cgroup);
  }
  for (const { cgroup, resource, amount } of active) {
    setLimit(cgroup, resource, amount);
    enterCgroup(cgroup.folder, pid);
  }
}

export function ranOutOfMemory(layout: ClusterLayout, daemon: string): boolean {
  return limitsOf(layout, daemon).some(({ resource, cgroup }) => resource === 'memory' && hasKilledForMemory(cgroup));
}
