// What the simulation needs to run kubelets and hollow nodes. None of it imports a module of Node.js.

export {
  connectionMessage,
  HEADERS_TIMEOUT,
  HTTP_RESPONSE_TO_HTTPS,
  KUBERNETES_VERSION as KUBELET_VERSION,
} from '@wherry/daemon';
export type { PodEvents } from './apiclient/pod-events.ts';
export { kubeletClients } from './apiclient/request-limits.ts';
export type { KubeletAdapters } from './assembly/adapters.ts';
export { failureChoices } from './assembly/mitigations.ts';
export { processServices } from './assembly/process-services.ts';
export { kubeletFlags } from './flags.ts';
export { hollowAdapters, hollowNetworkPlugin, hollowVolumes } from './hollow/adapters.ts';
export { hollowFlags } from './hollow/flags.ts';
export { hollowAddress } from './hollow/plan/address.ts';
export { hasHollowBehaviour } from './hollow/plan/behaviour.ts';
export type { HollowUsage } from './hollow/plan/usage.ts';
export { runHollowNodes } from './hollow/run.ts';
export type { ContainerLog, LogLine } from './hollow/runtime/hollow-log.ts';
export { HollowRuntime } from './hollow/runtime/hollow-runtime.ts';
export { simulateDevices } from './hollow/simulated-devices.ts';
export type { MachineInfo } from './host/plan/machine.ts';
export { parseImageReference } from './images/plan/image-reference.ts';
export { parseResolvConf } from './network/plan/dns.ts';
export type { HostPort } from './network/plan/node-ruleset.ts';
export type { ContainerInputs } from './pods/container-spec.ts';
export { envFileValue } from './podspec/env-file.ts';
export { ContainerConfigError } from './podspec/environment.ts';
export { containerNamed } from './podspec/pod-containers.ts';
export { requestUrl } from './probes/plan/http-request.ts';
export { type ProbeSockets, realProber } from './probes/prober.ts';
export { checkFlags, configOf, runKubelet } from './run.ts';
export type { RuntimeContainer } from './runtime/plan/runtime-state.ts';
export {
  type ContainerSpec,
  type ExecResult,
  type ImageInfo,
  type PodIdentity,
  RuntimeError,
  type RuntimeHint,
  type SandboxSpec,
} from './runtime/runtime.ts';
export { authorize, urlOf } from './server/authorize.ts';
export { answer, PLAIN_TEXT, type Serving, servedNode, statusOf } from './server/routes.ts';
export { setUpFailure, volumePayload } from './volumes/payloads.ts';
export { uniqueName } from './volumes/plan/csi-state.ts';
export { subPathOf } from './volumes/plan/sub-path.ts';
export { VolumeInProgress } from './volumes/plan/volume-payload.ts';
export { volumeUse } from './volumes/plan/volume-use.ts';
