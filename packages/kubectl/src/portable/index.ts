// `@wherry/kubectl/portable`: what a simulation uses. Nothing here imports a module of Node.js, not even lazily.
export { normalizeArguments } from '../command-line/arguments.ts';
export type { Context } from '../command-line/context.ts';
export { durationMs } from '../command-line/durations.ts';
export {
  type ConnectionFlags,
  collect,
  collectArray,
  type FileFlags,
  withConnectionFlags,
  withFiles,
} from '../command-line/flags.ts';
export type { Files, Interaction } from '../command-line/machine.ts';
export { apiResourcesCommand, apiVersionsCommand } from '../commands/api-resources/command.ts';
export { applyCommand } from '../commands/apply/command.ts';
export { authCommand } from '../commands/auth/command.ts';
export { autoscaleCommand } from '../commands/autoscale/command.ts';
export { certificateCommand } from '../commands/certificate/command.ts';
export { clusterInfoCommand } from '../commands/cluster-info/command.ts';
export { describeCommands } from '../commands/completion/command-info.ts';
export { createCommand } from '../commands/create/command.ts';
export { deleteCommand } from '../commands/delete/command.ts';
export { describeCommand } from '../commands/describe/command.ts';
export { diffCommand } from '../commands/diff/command.ts';
export { cordonCommand, drainCommand, uncordonCommand } from '../commands/drain/command.ts';
export { editCommand } from '../commands/edit/command.ts';
export { eventsCommand } from '../commands/events/command.ts';
export { attachCommand, execCommand } from '../commands/exec/command.ts';
export { explainCommand } from '../commands/explain/command.ts';
export { exposeCommand } from '../commands/expose/command.ts';
export { getCommand } from '../commands/get/command.ts';
export { annotateCommand, labelCommand } from '../commands/label/command.ts';
export { logsCommand } from '../commands/logs/command.ts';
export { patchCommand } from '../commands/patch/command.ts';
export { replaceCommand } from '../commands/replace/command.ts';
export { rolloutCommand } from '../commands/rollout/command.ts';
export { runCommand } from '../commands/run/command.ts';
export { scaleCommand } from '../commands/scale/command.ts';
export { setCommand } from '../commands/set/command.ts';
export { taintCommand } from '../commands/taint/command.ts';
export { topCommand } from '../commands/top/command.ts';
export { waitCommand } from '../commands/wait/command.ts';
export { type WhySources, whyCommand } from '../commands/why/command.ts';
export { CommandError } from '../errors/command-error.ts';
export { errorText, isServerError } from '../errors/error-text.ts';
export { alignTabs } from '../printers/tabs.ts';
export { simulatedMachine } from '../session/simulated.ts';
export type { RecoverFlags, RestoreFlags, Slot, StoreAccess, StoreFlags } from '../store/access.ts';
export { adoptAddedMember } from '../store/actions.ts';
export { storeCommands } from '../store/command.ts';
export { confirmRecovery, inspectDataDir, reportRecovery, reportRestore } from '../store/recovery.ts';
export type { MemberHealth, Survivor } from '../store/survivors.ts';
export { escapeControls } from '../terminal/escape.ts';
export { fitTable, table } from '../terminal/table.ts';
export { textTerminal } from '../terminal/text-terminal.ts';
export { columnsOf, wrapAfter } from '../terminal/wrap.ts';
