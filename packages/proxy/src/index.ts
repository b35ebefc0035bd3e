export type { Dataplane } from './dataplane/dataplane.ts';
export { EndpointChooser } from './dataplane/userspace/endpoint-chooser.ts';
export { proxyFlags } from './flags.ts';
export type { RuleChange } from './plan/difference.ts';
export type { Endpoint } from './plan/endpoints.ts';
export { externalAddresses, type ServiceRule } from './plan/service-rules.ts';
export { runProxy } from './run.ts';
