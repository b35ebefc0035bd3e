import type { Experiment } from '@wherry/lab';
import type { OfficialFlags } from '../state/official.ts';

/** The cluster that a run of the lab makes for itself: its file's `cluster`, and the flags of `lab run`. */
export interface WantedCluster extends OfficialFlags {
  /** The `kubeletArg` of this shape has only what the experiment's file gives. */
  readonly shape: Experiment['cluster'];
  readonly profile: 'upstream' | 'fast';
  readonly bugs: readonly string[];
  /** Missing programs are installed without asking. */
  readonly yes?: true;
}
