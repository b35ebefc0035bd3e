// What `own-service` has found. It is stored with its run, and its answer is made from it alone.
import type { Bounds } from './bounds.ts';
import type { WorkloadResult } from './harm.ts';

export const surveyFaults = ['drain', 'death', 'zone'] as const;
export type SurveyFault = (typeof surveyFaults)[number];

/** What keeps a workload's pods on different nodes, or in different zones. */
export type Separation = 'required' | 'preferred' | 'none';

/** The times in a row are rounded up to `TIME_STEP_MS`. */
export interface SurveyRow extends Readonly<Record<SurveyFault, WorkloadResult>> {
  readonly workload: string;
  /** Such as `minAvailable 2`, for each budget that covers its pods. */
  readonly budgets: readonly string[];
  /** The workload's state before any fault. It is set only if the workload lacked pods then. */
  readonly atFirst?: WorkloadResult;
  /** The webhooks that it serves and that fail closed for new pods, each with the other workloads whose pods need it. */
  readonly webhooks?: readonly { readonly name: string; readonly guarded: readonly string[] }[];
  readonly apart: { readonly death: Separation; readonly zone: Separation };
}

export interface Survey extends Bounds {
  readonly rows: readonly SurveyRow[];
  /** The hazards that belong to no row's figures, as sentences. */
  readonly findings: readonly string[];
}

export const TIME_STEP_MS = 10_000;
