// How every daemon and command reaches the API server.
//
// The problem. Requests fail, watches end, and the server may be away for minutes. A controller must still act on every
// change, without asking the server for each object again and again.
//
// The idea. An informer lists once, and then follows a watch into a local cache. Its handlers put the keys of changed
// objects into a work queue, and a worker reads the cache again for each key.
//
// The invariant. A cache may be behind, but it never goes back in time. The outcome of a write whose answer was lost is
// never guessed.
//
// Read on in informer/reflector.ts. Upstream: k8s.io/client-go.

export { type Authorities, callerOf } from './access/caller-of.ts';
export {
  type Access,
  type AccessAttributes,
  DelegatedAccess,
} from './access/delegated-access.ts';
export { authoritiesIn } from './access/published-authorities.ts';
export { checkRequestHeaderFlags } from './access/request-header-flags.ts';
export {
  authenticated,
  bearerToken,
  type Caller,
  CREDENTIAL_ID,
  certificateUser,
  extraOf,
  type FrontProxy,
  headerTexts,
  isIdentityHeader,
  proxiedUser,
} from './access/request-user.ts';
export { ApiClient } from './api/api-client.ts';
export { ClientThrottle, type RequestLimit } from './api/client-throttle.ts';
export { createClient } from './api/create-client.ts';
export { daemonTransport } from './api/daemon-transport.ts';
export type * from './api/options.ts';
export { collectionPath, objectPath } from './api/paths.ts';
export { requestLimit, requestLimitFlags } from './api/request-limit.ts';
export { unlessNotFound } from './api/unless-not-found.ts';
export { lines, type WatchEvent } from './api/watch-stream.ts';
export { type CredentialFields, pemOf, readCredentials } from './credentials/credentials.ts';
export { type CredentialsHost, followCredentials } from './credentials/follow-credentials.ts';
export { EventRecorder } from './events/event-recorder.ts';
export type { Regarding } from './events/reference.ts';
export { SeriesRecorder } from './events/series-recorder.ts';
export type { IndexFunction } from './informer/indexer.ts';
export { type Change, type Informer, InformerCache, withoutManagedFields } from './informer/informer.ts';
export {
  InformerFactory,
  type InformerFactoryOptions,
  type InformerOptions,
  type ReflectedCache,
} from './informer/informer-factory.ts';
export { OwnWrites } from './informer/own-writes.ts';
export { type Kubeconfig, loadKubeconfig, selectContext } from './kubeconfig/kubeconfig.ts';
export {
  checkIsKubeconfig,
  checkKubeconfigKind,
  decodeKubeconfig,
  type KubeconfigUser,
} from './kubeconfig/kubeconfig-file.ts';
export { followConnection, readConnection } from './kubeconfig/read-connection.ts';
export { type LeaderElectionOptions, LeaderElector } from './leader/leader-elector.ts';
export { leaderElectionFlags } from './leader/leader-flags.ts';
export { logPlan, type PlanRecord } from './plans/log-plan.ts';
export { connectDaemon } from './platform/connect-daemon.ts';
export { leaderConnections } from './platform/leader-connections.ts';
export { nodePlatform } from './platform/node-platform.ts';
export { certificatesOf, type Platform } from './platform/platform.ts';
export { serveSecurePort } from './platform/secure-port.ts';
export {
  checkHttp2Suites,
  checkSecurePortFlags,
  fixedLeaderFlags,
  securePortFlags,
  serverOptions,
} from './platform/secure-port-flags.ts';
export { pollUntil } from './poll/poll-until.ts';
export { ownSlice } from './publish/endpoint-plan.ts';
export { EndpointPublisher } from './publish/endpoint-publisher.ts';
export { awaitedAfter } from './queue/awaited.ts';
export { QueueMetrics } from './queue/queue-metrics.ts';
export { type Outcome, runWorkers } from './queue/run-workers.ts';
export { type BackoffLimits, WorkQueue } from './queue/work-queue.ts';
export { onLeaseLost } from './rules/mitigations.ts';
export { BackedOffReconnect, type Ending } from './rules/reconnect.ts';
export { commandTransport } from './transport/command-transport.ts';
export { countedTransport } from './transport/counted-transport.ts';
export { httpAgent } from './transport/http-agent.ts';
export { proxyFromEnvironment } from './transport/proxy-rules.ts';
export { withRetries } from './transport/retries.ts';
export type { Link, LinkEvents } from './transport/session.ts';
export { SessionPool } from './transport/session-pool.ts';
export { SwitchingTransport } from './transport/switching-transport.ts';
export { withTimeout } from './transport/timeout.ts';
export {
  type ApiRequest,
  type ApiResponse,
  BODY_BYTES_MAX,
  connectionError,
  HEADERS_TIMEOUT_MS,
  readBody,
  type Transport,
  WholeBody,
} from './transport/transport.ts';
export {
  type ClientCredentials,
  type ServerConnection,
  tokenOf,
  undiciTransport,
} from './transport/undici-transport.ts';
export { readDocuments } from './yaml/documents.ts';
export { decodeText, type Source } from './yaml/encoding.ts';
export {
  decodeFields,
  decodeStrictFile,
  decodeStrictly,
  decodeTypedFile,
  fileWarnings,
  parseTypedFile,
  type Warn,
} from './yaml/typed-file.ts';
export { toYaml } from './yaml/writer.ts';
export { noBreakSpaceHint, parseYaml, readYaml, YAML_STRICT_ERRORS, YamlError, yamlProblem } from './yaml/yaml.ts';
