import type { ClusterLayout, Context } from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { isHindered } from '@wherry/presets';
import { findDaemon } from '../../daemons/records.ts';
import type { FindEngine } from '../../engine/provider.ts';
import { readHostInfo } from '../../specs/host-info.ts';
import { daemonSpecs } from '../../specs/specs.ts';
import type { ClusterConfig, UpFlags } from '../../state/config.ts';
import type { DaemonSpec } from '../../state/daemon-spec.ts';
import type { StoredFault } from '../../state/fault-records.ts';
import type { TakenRange } from '../../state/ranges/ranges.ts';
import type { Undo } from '../undo.ts';

/** One run of the phases. */
export interface Startup {
  readonly context: Context;
  readonly layout: ClusterLayout;
  readonly progress: Progress;
  /** A phase adds what it has created, so that a failed `up` can remove it. */
  readonly undo: Undo;
  readonly findEngine: FindEngine;
  /** The faults that were in force when `up` began. */
  readonly faults: readonly StoredFault[];
  /** Whether any fault is recorded, also one that has yet to be cleared. */
  readonly hasFaults: boolean;
}

/** The configuration that the cluster is to get, and what `up` found before it changed anything. */
export interface Plan {
  /** The user's flags with their shorthands expanded. */
  readonly flags: UpFlags;
  readonly config: ClusterConfig;
  /** The configuration that the cluster had. */
  readonly recorded: ClusterConfig | undefined;
  /** Whether the folder has neither a configuration nor data. */
  readonly isFirst: boolean;
  /** Whether the cluster's store is empty. */
  readonly isNewCluster: boolean;
  /** Whether any of the cluster's daemons was running. */
  readonly wasRunning: boolean;
  /** The address ranges that others use. */
  readonly rangesInUse: readonly TakenRange[];
}

export function specsOf({ context, layout }: Startup, config: ClusterConfig): readonly DaemonSpec[] {
  return daemonSpecs(config, layout, readHostInfo(context));
}

/** Whether `up` waits for the daemon. One that a fault hinders may not get healthy before that fault ends. */
export function isAwaited({ layout, faults }: Startup, name: string): boolean {
  const daemon = faults.length === 0 ? undefined : findDaemon(layout, name);
  return daemon === undefined || !isHindered(faults, daemon.record.spec);
}

/** @returns undefined if no node needs a Docker engine */
export async function engineHost({ findEngine }: Startup, config: ClusterConfig): Promise<string | undefined> {
  if (config.nodes === 0 || config.runtime === 'hollow') {
    return undefined;
  }
  const outcome = await findEngine();
  if (outcome.kind !== 'ready') {
    throw new Failure(`Cannot run nodes on Docker: ${outcome.reason}`);
  }
  return outcome.engine.host;
}
