import type { ApiClient } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import type { ApiLoad } from '../clients/api-load.ts';
import type { Cluster, ContainerRuns } from '../cluster/cluster.ts';
import type { Observation } from '../facts/observations.ts';
import type { Traffic } from '../load/traffic.ts';
import type { ModelChecker } from '../models/model-checker.ts';
import type { TimelineEvent } from '../record/event.ts';
import type { Gap } from '../record/gaps.ts';

/** What a run observes beside its steps. */
export interface Observers {
  /** When each background write was acknowledged, in order. */
  readonly acknowledgedMs: readonly number[];
  /** The events logged since the run began. */
  readonly events: () => Promise<readonly TimelineEvent[]>;
  /** What those events lack. */
  readonly gaps: () => readonly Gap[];
  /** What has happened from a time on. A fact has at least its first such time. */
  readonly observed: (fromMs: number) => Promise<readonly Observation[]>;
  /** Undefined if the cluster's containers cannot be seen. */
  readonly containers: Pick<ContainerRuns, 'runs'> | undefined;
  /** Undefined unless the run is simulated. */
  readonly models: Pick<ModelChecker, 'progress'> | undefined;
}

/** All that the check of a condition can look at. */
export interface ConditionContext extends Observers {
  readonly cluster: Pick<Cluster, 'members' | 'command'>;
  readonly client: ApiClient;
  readonly clock: Clock;
  /** When the step before was over. */
  readonly sinceMs: number;
  /** Maps each step's name to the first time that counts as after the step. */
  readonly afterMs: ReadonlyMap<string, number>;
  /** The leader of each kind when the latest fault began. */
  readonly ledBefore: ReadonlyMap<string, string>;
  readonly clients: ReadonlyMap<string, Pick<ApiLoad, 'clients' | 'tally'>>;
  readonly traffic: ReadonlyMap<string, Pick<Traffic, 'recentFailures' | 'succeedingSinceMs' | 'failingSinceMs'>>;
  /** Why a `traffic` step sends no requests, by its name. */
  readonly noTraffic: ReadonlyMap<string, string>;
  /** Undefined while nothing is loaded. */
  readonly checkWorkloads: ((goal: 'ready' | 'recovered', signal: AbortSignal) => Promise<true | string>) | undefined;
}
