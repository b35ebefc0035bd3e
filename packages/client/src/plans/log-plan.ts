import type { Logger } from '@wherry/daemon';

/**
 * An executed plan with its inputs. `wherry why` and the failure lab link causes to effects by these resourceVersions.
 */
export interface PlanRecord {
  readonly controller: string;
  readonly key: string;
  /**
   * Every object that the decision depended on, with the version that was read. Take them before acting: a write's
   * watch event can reach the cache before its response, and the plan would then name its own result as its cause.
   */
  readonly inputs: readonly { readonly key: string; readonly resourceVersion: string | undefined }[];
  /** resourceVersions of the watch events that queued this reconciliation, in order; none when a timer did. */
  readonly wokenBy?: readonly string[] | undefined;
  readonly why: string;
  /** The writes that were made, each with the resourceVersion that it returned. */
  readonly actions: readonly {
    readonly verb: string;
    readonly key: string;
    readonly resourceVersion?: string | undefined;
  }[];
}

export function logPlan(logger: Logger, plan: PlanRecord): void {
  logger.info({ plan }, 'plan');
}
