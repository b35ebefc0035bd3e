// What every process of Wherry needs from its host: flags, logs, metrics, TLS, timers and signals.
//
// The problem. A daemon that reads the clock or opens a socket by itself cannot be simulated, and no fault can be
// injected into it.
//
// The idea. `runDaemon` gives the daemon a `Host`, which has the clock, the randomness and the hooks for faults. The
// simulation gives it another one.
//
// The invariant. All background work belongs to a `Scope`, which aborts and awaits it. A failure in the root scope ends
// the process.

export { backOff, END_BACKOFFS_SIGNAL, withBackoffEnds } from './clock/back-off.ts';
export { type Clock, type Loaded, pause, routineClock, sleepOn, type Timer } from './clock/clock.ts';
export { TokenBucket, type TokenRate } from './clock/token-bucket.ts';
export { VirtualClock } from './clock/virtual-clock.ts';
export { bugFlag, bugParts } from './faults/bugs.ts';
export { DelayLine } from './faults/delay-line.ts';
export { DelayQueue } from './faults/delay-queue.ts';
export { type ClientEffect, type ClientFault, type Fault, parseFault } from './faults/fault.ts';
export type { FaultInjector } from './faults/fault-injector.ts';
export { type FaultRecords, faultStepId, faultsOfDaemon, type Tally } from './faults/fault-records.ts';
export { FaultRegistry } from './faults/fault-registry.ts';
export { faultyClock } from './faults/faulty-clock.ts';
export {
  type FailureMode,
  failureFlags,
  failureModes,
  isMitigated,
  type Mitigated,
  type Mitigation,
  mitigationNames,
  mitigationsOf,
} from './faults/mitigations.ts';
export { readTally, talliesFolder, writeTally } from './faults/record-files.ts';
export { CONFIG_BYTES_MAX } from './files/limits.ts';
export { parseFile, readBytes, readText, readTextIfExists } from './files/read-file.ts';
export {
  type ConfigFormat,
  configurationOf,
  type FixedField,
  featureGatesField,
  fixedLoggingFields,
} from './flags/config-format.ts';
export { readFeatureGates } from './flags/feature-gates.ts';
export {
  type FixedFlags,
  fixedLimit,
  fixedLoggingFlags,
  fixedServerFlags,
  type OneWaySetting,
} from './flags/fixed-flags.ts';
export { FlagError, type FlagSpec, type FlagValues, parseFlags } from './flags/flags.ts';
export { type StandIn, standInOption } from './flags/stand-in.ts';
export { parseBoolean, UsageError } from './flags/upstream-syntax.ts';
export { isClosedByPeer, isReplayable } from './host/closed-connection.ts';
export type { CommandLine } from './host/command-line.ts';
export { endOfTurn } from './host/end-of-turn.ts';
export { findProgram, findSystemProgram, isExecutable, requireProgram } from './host/find-program.ts';
export { type CertificateFiles, certificateFiles, openBundle, openKeyPair, type PemPair } from './host/follow-files.ts';
export { closeOnReset } from './host/http2-reset.ts';
export { LOG_BYTES_MAX } from './host/log-output.ts';
export { makeFolders } from './host/make-folders.ts';
export { createLogger } from './host/pino-logger.ts';
export { platformName } from './host/platform-name.ts';
export { type ProcessInfo, psEnvironment, readProcess, readProcStat } from './host/read-process.ts';
export { type Host, runDaemon } from './host/run-daemon.ts';
export { selfSignedPair } from './host/self-signed.ts';
export { keepCopy, renameDurably, writeAtomically } from './host/state-files.ts';
export { systemClock } from './host/system-clock.ts';
export { systemRandom } from './host/system-random.ts';
export { notifySystemd } from './host/systemd.ts';
export { TlsAgent } from './host/tls-agent.ts';
export { type ClientCertificate, clientCertificate } from './host/verify-client.ts';
export { type CertificateSource, TlsClient, type TlsSettings, UNTRUSTED_SERVER } from './host/verify-server.ts';
export {
  type DeclaredWait,
  declaredWaits,
  declareWait,
  promptLengths,
  upstreamLengths,
  type WaitLengths,
} from './logging/declared-wait.ts';
export {
  connectionMessage,
  goErrorText,
  HEADERS_TIMEOUT,
  HTTP_RESPONSE_TO_HTTPS,
  inGoWording,
} from './logging/go-wording.ts';
export { handshakeProblem } from './logging/handshake-problem.ts';
export {
  FATAL_EXIT_CODE,
  type LogFields,
  type Logger,
  type LogLevel,
  levelOfFailure,
  silentLogger,
} from './logging/logger.ts';
export { RepeatLimit } from './logging/repeat-limit.ts';
export { textLine } from './logging/text-line.ts';
export {
  type Awaited,
  Countdowns,
  logDifference,
  logWait,
  logWaitFromNow,
  WAIT_MESSAGE,
  type Wait,
  type WaitName,
} from './logging/wait.ts';
export { findIptables, IptablesChains, type IptablesVariant, removeIptablesChains } from './netfilter/iptables.ts';
export type { IptablesRules } from './netfilter/iptables-script.ts';
export { KUBE_FIREWALL, kubeFirewall } from './netfilter/kube-firewall.ts';
export {
  isNftTableIntact,
  loadNft,
  type NftExpectation,
  nftRefusal,
  nftTables,
  removeNftTables,
} from './netfilter/nft.ts';
export { commandRunner, type Refusal, type RunCommand, refusalOf } from './netfilter/run-command.ts';
export { nodeFolderOf, nodeSystemPaths, prepareNodeFolder } from './nodes/node-folder.ts';
export { openExtraListeners } from './ops/extra-listeners.ts';
export { Health, type HealthCheck } from './ops/health.ts';
export { closerOf, listenHost, listenOn, parseBindAddress } from './ops/listen.ts';
export { metricAtScrape, seriesOfCounts } from './ops/metric-at-scrape.ts';
export { createMetrics, type Metrics } from './ops/metrics.ts';
export { type OpsServer, type OpsServerOptions, startHealthSocket, startOpsServer } from './ops/ops-server.ts';
export { nodeProfiles, type Profiles } from './ops/profiles.ts';
export { type Count, QuickCounter } from './ops/quick-counter.ts';
export { DEFAULT_BUCKETS, exponentialBuckets, type Observer, QuickHistogram } from './ops/quick-histogram.ts';
export { type IsGone, onSeriesRemoval, removeSeries } from './ops/remove-series.ts';
export { shortSocketPath } from './ops/socket-path.ts';
export { KUBERNETES_VERSION, registerBuildInfo, type VersionInfo, versionInfo } from './ops/version.ts';
export { ZPages } from './ops/z-pages.ts';
export { startProgram } from './programs/start-program.ts';
export { jitter, type Random, randomSuffix, seededRandom, shuffled } from './random/random.ts';
export { allSettledOrThrow } from './scope/all-settled.ts';
export { keepReloading } from './scope/keep-reloading.ts';
export { KeyedMutex } from './scope/keyed-mutex.ts';
export { Scope } from './scope/scope.ts';
export { readAtMost } from './streams/read-at-most.ts';
export { goSockets } from './tcp/go-sockets.ts';
export type { TcpError, TcpOptions, TcpPath, TcpSide } from './tcp/path.ts';
export { TcpConnection } from './tcp/tcp-connection.ts';
export { refusePlainHttp, type TlsAlert, TlsAlerts } from './tls/alert.ts';
export { checkSignature, loadKeyPair, loadPrivateKey, newKeyOfType, newPrivateKey, signerOf } from './tls/keys.ts';
export { contextOptions, serverOptions, tlsDefaults } from './tls/options.ts';
export { type TlsPolicy, tlsPolicyFlags, tlsPolicyOf } from './tls/policy.ts';
export { readEtcdBundle, readPeerCertificates } from './tls/verify-peer.ts';
