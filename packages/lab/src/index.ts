// The failure lab, which breaks a cluster and tells what happened and why.
//
// The problem. After a failure, a dozen daemons have each logged a part of it. The order of their lines suggests causes
// that are often wrong.
//
// The idea. An experiment's steps inject faults while a load runs. The daemons' logs are the record, and each line says
// what its work has read or waited for. Causes, the story and the figures are worked out from that record afterwards.
//
// The invariant. Every fault ends, and a report states only what the record shows. What that lacks is "not known".
//
// Read on in play/play-experiment.ts.

export { type Challenge, readChallenge } from './challenges/challenge.ts';
export { type ChallengeOptions, playCheck, playSetUp } from './challenges/play.ts';
export { ContainerObserver } from './checks/container-observer.ts';
export { type ContainerRun, overlaps } from './checks/container-runs.ts';
export { podProblems, schedulingProblems } from './checks/pod-rules.ts';
export { unmetSpecs } from './checks/settled.ts';
export type { StoreHash } from './checks/store-hashes.ts';
export type { StoredHistory } from './checks/watch-gaps.ts';
export { differences, WatchHistory } from './checks/watch-history.ts';
export type { Cluster, ClusterSetup } from './cluster/cluster.ts';
export type { ClusterInternals, DaemonProcess, InternalsObserver, StoreWrite } from './cluster/internals.ts';
export type { ClusterStatus, DaemonStatus, StatusTable } from './cluster/status.ts';
export type { Drill, DrillScript, DrillSign, DrillSize, DrillStep } from './drills/drill.ts';
export { readDrill } from './drills/read-drill.ts';
export { drillOfSeed } from './drills/seed.ts';
export { mapArguments } from './experiments/arguments.ts';
export { checkResourceInCluster } from './experiments/check-fault-resource.ts';
export { unknownField } from './experiments/check-fields.ts';
export { allSteps, type Experiment, hasLimits, isQuiet, missingFlags, sizeOf } from './experiments/experiment.ts';
export type { Locate } from './experiments/file-paths.ts';
export { migrateExperiment } from './experiments/migrate.ts';
export {
  describeValue,
  describeValues,
  type GivenValues,
  type ParameterValues,
  withGiven,
} from './experiments/parameters.ts';
export { readExperiment, writtenNames } from './experiments/read-experiment.ts';
export { BadExperiment } from './experiments/read-file.ts';
export { REDACTED, redactCommand, redactFile, redactParameters } from './experiments/redact.ts';
export { experimentSchema } from './experiments/schema.ts';
export { protectInObject } from './experiments/substitution.ts';
export { lineOf } from './experiments/yaml-line.ts';
export { partLines } from './explain/part-lines.ts';
export { causalChain, Writers } from './explain/writers.ts';
export { Coverage, type Exercised } from './explore/coverage.ts';
export { explore } from './explore/explore.ts';
export { type GivenFile, playGivenFile, readGivenFile } from './explore/given-file.ts';
export { shrink } from './explore/shrink.ts';
export type { Play, Trial } from './explore/trial.ts';
export { type Agreement, agreement, factRows, isVerdict } from './facts/compare-facts.ts';
export type { Facts } from './facts/facts.ts';
export { isClientFault } from './faults/client-faults.ts';
export { type FaultFlags, parseFaultFlags } from './faults/flags.ts';
export { describeHits, HITS_NOT_KNOWN, sumHits, unitOfHits } from './faults/hits.ts';
export { isLimit, isLimitStep, type LimitStep, rejectSecondLimit } from './faults/limits.ts';
export { migrateFault, migrateFaultCommands, migrateFaultName } from './faults/migrate.ts';
export { beginLoss, endLoss, listLoss, lostPackets, type PacketLoss } from './faults/packet-loss.ts';
export { type FaultStep, killsEngine, type PodStep, planFault } from './faults/plan.ts';
export { planInCompose, planOnHost } from './faults/plan-external.ts';
export { planOnMachines } from './faults/plan-machines.ts';
export { type FaultOwner, type FaultPlan, type FaultRecord, type Faults, stepsOf } from './faults/record.ts';
export {
  allFaultNames,
  checkRequest,
  describeFaultKinds,
  type FaultRequest,
  faultNames,
  needOfFault,
  targetedPod,
} from './faults/request.ts';
export { cutsClients, electedKinds } from './faults/select.ts';
export { nodeStandIns, obstacleForGuest, withNodeNames } from './guest/fit.ts';
export { type Journal, type JournalEntry, journaledCluster, withJournal } from './guest/journal.ts';
export { describeObject, type ObjectName } from './guest/object-name.ts';
export { type Effect, type Reach, reachOf } from './guest/reach.ts';
export { reasonsToRefuse, undoWrites } from './guest/undo-writes.ts';
export { historyText } from './history/history-text.ts';
export { type ObjectHistory, objectHistory } from './history/object-history.ts';
export { checkLinearizable, type Verdict } from './linearizability/check.ts';
export type { Limits, Model, Operation } from './linearizability/model.ts';
export { nodePortUrl } from './load/node-port-url.ts';
export { NumberedWriter } from './load/numbered-writer.ts';
export { type LostNodes, Traffic, type Visit } from './load/traffic.ts';
export type { Need } from './members/capabilities.ts';
export type { DaemonState, Member } from './members/member.ts';
export { type ClusterKind, clusterKinds, unsimulatedCommands } from './needs/kinds.ts';
export { kindsFor, obstacleOn, refusalOn, whyLacks } from './needs/needs.ts';
export { asOwnService, isOwnService, type OwnService } from './own-service/experiments.ts';
export { hazardsOf } from './own-service/hazards.ts';
export { NoAnswer } from './own-service/no-answer.ts';
export { type OwnServiceOptions, playOwnService } from './own-service/play-own-service.ts';
export { playExperiment } from './play/play-experiment.ts';
export { apiAccess } from './real/api-access.ts';
export { type LogFile, LogFiles } from './real/log-files.ts';
export { type DaemonLog, type LogLines, readLogs } from './record/daemon-log.ts';
export { isNotable, type TimelineEvent } from './record/event.ts';
export { followLogs } from './record/follow-logs.ts';
export { gapInLog, gapLines } from './record/gaps.ts';
export { type Cpus, type HostLoad, measureLoad } from './record/host-load.ts';
export { parseLogEvent } from './record/log-event.ts';
export { leadingEvent, type Meaning, meaningOf, withoutInputs } from './record/meanings.ts';
export { waitOf } from './record/waits.ts';
export { compareRuns, controlPlaneOf, describePrograms } from './report/compare.ts';
export type { PageAssets } from './report/html-page.ts';
export { ManifestRecord, manifestPaths, recordedInputs } from './report/manifests.ts';
export { describeMode } from './report/mode.ts';
export { renderComparison, renderLive, renderReport } from './report/render-report.ts';
export { renderStudy, renderStudyComparison } from './report/render-study.ts';
export { renderSurveyChanges } from './report/render-survey.ts';
export { describeFault, describeStep } from './run/describe.ts';
export {
  isAsExpected,
  isMeasurement,
  isWithinBounds,
  isWorthTelling,
} from './run/evaluate.ts';
export { withoutFaults } from './run/fault-log.ts';
export { figureOf, isTime } from './run/figure.ts';
export { OpenRun } from './run/open-run.ts';
export { perform, undo } from './run/perform-fault.ts';
export type { LiveStep, Outage, RunResult, StepResult, TimePart } from './run/result.ts';
export { stepMs } from './run/result.ts';
export type { RunOptions } from './run/run-experiment.ts';
export { splitArguments, substituteVariables } from './steps/command-line.ts';
export { describeObstacles } from './steps/obstacles.ts';
export { answerOf, answerParagraphs, verdictMarks } from './story/answer.ts';
export { listed } from './story/bands.ts';
export { overloadCaveat } from './story/caveat.ts';
export { tellObserved } from './story/observed.ts';
export { counted, roughly, sentenceOf } from './story/statement.ts';
export { overlapping, tellStory } from './story/story.ts';
export { basisOf, differenceLines } from './study/basis.ts';
export { compareStudies, conclusionsOf, describeAgreement } from './study/compare-studies.ts';
export { COMPARISON_RULE } from './study/judge.ts';
export { nextRound, planStudy, rejectRanges, type StudyPlan, sortRuns } from './study/plan-study.ts';
export { resultsOf } from './study/results.ts';
export { SEARCH_VALUES_USUAL } from './study/search.ts';
export { BadStudy, parseSettings, STUDY_RUNS_MAX, settingText, withCpuMarks } from './study/settings.ts';
export { isFound, parseSought } from './study/sought.ts';
export { formatPassed, medianOf } from './study/statistics.ts';
export { stepTimes } from './study/step-times.ts';
export {
  type Basis,
  crashOutcome,
  hasHeld,
  loadWarnings,
  measurementsOf,
  outcomeOf,
  type RunSummary,
  type Study,
  type StudyRun,
} from './study/study.ts';
export { fitColumns, rowsOf, studyCsv, studyRows, summaryTable } from './study/tables.ts';
export {
  isSurveyStudy,
  runWorkloadTables,
  studyRegressions,
  studyWorkloadChanges,
  studyWorkloadTables,
  type WorkloadTable,
  workloadChanges,
} from './study/workload-tables.ts';
export { checkLoads } from './workloads/check-loads.ts';
export { ZONAL_DRIVER } from './workloads/zonal-disks.ts';
