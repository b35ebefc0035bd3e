import type { ConsoleApi } from '@wherry/console';
import type { Subject } from '@wherry/console/subject';
import type { Experiment } from '@wherry/lab';
import type { ClusterOptions, SimulatedCluster } from '@wherry/simulation';
import type { CourseFiles, ForeignCourse } from '../course/course.ts';
import type { ChallengeStatus } from '../protocol/status.ts';
import type { Experiments } from './experiments.ts';

/** What a scene needs of its run. */
export interface Stage {
  readonly cluster: SimulatedCluster;
  readonly api: ConsoleApi;
  readonly experiments: Experiments;
}

/** A scene whose files have been read. */
export interface PreparedScene {
  readonly settings: Omit<ClusterOptions, 'seed' | 'nextTurn'>;
  readonly experiment?: Experiment;
  /** The experiment's file. */
  readonly text?: string;
  /** What the experiment's steps can read. */
  readonly files?: CourseFiles;
  /** Only a lesson has a subject. */
  readonly subject?: Subject;
  readonly challenge?: { readonly status: ChallengeStatus; check(): Promise<void> };
  /** The lesson or challenge that the scene holds itself. */
  readonly linked?: ForeignCourse;
  /** Runs on the timeline, when the cluster is up. */
  set(stage: Stage): Promise<void>;
}

/** Lets time pass, so that the first view does not show watches that are still catching up. */
export const letConsoleFollow = ({ cluster }: Stage): Promise<void> => cluster.world.clock.sleep(2_000);
