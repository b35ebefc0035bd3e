// The settings that `wherry up` and the simulation both give their daemons.
//
// The problem. A simulated cluster says something about a real one only if their daemons have the same timings,
// policies and add-ons.
//
// The idea. Both take them from the tables of this package.
//
// The invariant. A setting that both use is defined only here.

export { HOLLOW_USER, hollowNodeNames } from './addons/hollow-nodes.ts';
export { auditPolicy } from './audit-policy.ts';
export { bugs, changeBugs } from './bugs.ts';
export {
  changeExtraFlags,
  configFlags,
  type ExtraFlagChanges,
  type ExtraFlags,
  extraFlagOptions,
  joinValues,
  replacedValues,
  replacedValuesOf,
  replaceFlags,
} from './extra-flags.ts';
export {
  ENDED_FAULTS_MAX,
  type Hold,
  heldMessage,
  holdOn,
  holdOnApi,
  holdOnNode,
  isHindered,
  isUnplugged,
} from './fault-holds.ts';
export { commandFor, DEFAULT_CLUSTER, hintFor, type NamedCluster } from './hints.ts';
export {
  changeFailures,
  describeFailures,
  type FailureChanges,
  type FailureSettings,
  failureFlagsFor,
  failureOptions,
  hasMitigation,
  mitigatedNote,
  mitigations,
  withoutAdopted,
} from './mitigations.ts';
export {
  type DaemonExit,
  EXITED_MESSAGE,
  KILLED_CODE,
  OOM_KILLED,
  RESTARTING_MESSAGE,
  type Restarts,
  restartColumns,
  restartDelayMs,
  restartRows,
} from './restarts.ts';
export { SAFE_BUMP_REVISIONS } from './revision-bump.ts';
export { applets, samples } from './samples.ts';
export { type Profile, scrapeFlags, timings } from './timings.ts';
