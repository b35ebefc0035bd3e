// What all commands of `wherry` share on this computer: their context, their flags, and the folders in $WHERRY_HOME.
export { type CommandDefinition, type Context, uninterrupted } from '../context/context.ts';
export { EXPERIMENT_STEP, isExperimentStep } from '../context/experiment-step.ts';
export { VISIT_VARIABLE } from '../context/visit-variable.ts';
export { SAMPLE_TIMEOUT_MS, STEP_MS_MAX, waitLimitMs, withWaitLimit } from '../context/wait-limit.ts';
export {
  clusterOption,
  type OtherClusterFlags,
  otherKind,
  withClusterFlags,
  withOtherClusterFlags,
} from '../flags/cluster-flags.ts';
export { failureModeOptions, joinRepeats, officialOptions, parseCount, parsePort } from '../flags/options.ts';
export { noteWriter } from '../host/folder-writer.ts';
export { readLabFile } from '../host/lab-file.ts';
export {
  activityOf,
  identify,
  killWithDescendants,
  type ProcessActivity,
  type ProcessIdentity,
  type ProcessState,
  signalProcess,
  stateOf,
} from '../host/process-identity.ts';
export { type ListedProcess, listProcesses } from '../host/process-list.ts';
export { folderId, isSameFolder, UNREACHABLE } from '../host/same-folder.ts';
export { quoted, shellWord } from '../host/shell-quote.ts';
export { unlessCode } from '../host/unless-code.ts';
export { isAsWritten, lineFor, pathsIn, readWritten, saveWritten, WRITTEN_FILES } from '../host/written-files.ts';
export {
  hasAnyRecord,
  hasClusterData,
  hasRecord,
  holdsCluster,
  isStoreEmpty,
  jsonNamesIn,
  membersWithData,
  namesIn,
  type Remains,
  readRemains,
  visibleNamesIn,
} from '../state/folder-contents.ts';
export {
  checkFormat,
  Damaged,
  FORMAT_VERSION,
  FORMAT_VERSION_MAX,
  readVersioned,
  readVersionedIfExists,
  removeVersioned,
  UnknownFormat,
  unknownFormat,
  unlessDamaged,
  withCopy,
  writeVersioned,
} from '../state/format-version.ts';
export { processShape, readJsonFile } from '../state/json-file.ts';
export { endRunsOn, interruptedRunLines } from '../state/lab-runs.ts';
export {
  bootIdFile,
  type ClusterLayout,
  clusterLayout,
  containerdFiles,
  ENGINE_FOLDER_NAME,
  keysFileOf,
  layoutAt,
} from '../state/layout.ts';
export { LOCATION_FILE_NAME, readLocation, writeLocation } from '../state/location.ts';
export { Locked, withLock, withLockInTurn } from '../state/lock.ts';
export { standIns, type UpstreamProgram } from '../state/stand-ins.ts';
