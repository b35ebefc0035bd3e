import {
  type ClusterLayout,
  type Context,
  hasRecord,
  identify,
  type ListedProcess,
  type ProcessIdentity,
  stateOf,
  unlessDamaged,
} from '@wherry/clusters/home';
import { listOrphans } from '../daemons/orphans.ts';
import { damagedRecords, type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import { DEFAULT_DOCKER_HOST } from '../engine/endpoint.ts';
import { readHostInfo } from '../specs/host-info.ts';
import { knownSpecs } from '../specs/joined-node.ts';
import type { DaemonSpec } from '../state/daemon-spec.ts';

export interface KnownDaemon extends ObservedDaemon {
  /** Set if its record in `run/` is unusable. `record` then has only the spec and the process. */
  readonly recordProblem?: 'missing' | 'damaged';
}

/** No process has this start time. */
const NO_PROCESS: ProcessIdentity = { pid: 0, startTime: '', bootId: '' };

/** The recorded daemons, and those that only the configuration names. A cluster that is down has none. */
export function allDaemons(context: Context, layout: ClusterLayout): readonly KnownDaemon[] {
  const recorded = observeDaemons(layout);
  const names = new Set(recorded.map(({ record }) => record.spec.name));
  const unrecorded = configuredSpecs(context, layout).filter(({ name }) => !names.has(name));
  if (unrecorded.length === 0) {
    return recorded;
  }
  const damaged = damagedRecords(layout);
  const orphans = listOrphans(layout);
  if (recorded.length === 0 && damaged.length === 0 && orphans.length === 0) {
    return [];
  }
  const others = unrecorded.map((spec): KnownDaemon => {
    const process = findProcess(spec, orphans);
    return {
      record: { spec, command: [], digest: '', process: process ?? NO_PROCESS, startedAt: '' },
      state: process === undefined ? 'gone' : stateOf(process),
      recordProblem: damaged.includes(spec.name) ? 'damaged' : 'missing',
    };
  });
  return [...recorded, ...others].sort((a, b) => a.record.spec.order - b.record.spec.order);
}

/**
 * The specs name the default engine, so that a mistake in Docker's configuration does not keep daemons from being
 * listed.
 */
function configuredSpecs(context: Context, layout: ClusterLayout): readonly DaemonSpec[] {
  if (!hasRecord(layout, 'cluster') && !hasRecord(layout, 'joined')) {
    return [];
  }
  const host = readHostInfo({ ...context, environment: { ...context.environment, DOCKER_HOST: DEFAULT_DOCKER_HOST } });
  return unlessDamaged(() => knownSpecs(layout, host)) ?? [];
}

function findProcess(spec: DaemonSpec, orphans: readonly ListedProcess[]): ProcessIdentity | undefined {
  const flags = spec.flags.filter((flag) => !flag.includes(DEFAULT_DOCKER_HOST));
  const found = orphans.find(({ command }) => flags.every((flag) => command.includes(flag)));
  return found && identify(found.pid);
}
