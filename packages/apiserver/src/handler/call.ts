import type { Clock, Logger, Random } from '@wherry/daemon';
import type { Gates } from '@wherry/formats';
import type { ExtensionProxy } from '../aggregation/extension-proxy.ts';
import type { AuditContext, Auditor } from '../audit/auditor.ts';
import type { AuthMetrics } from '../auth/auth-metrics.ts';
import type { Authenticator } from '../auth/authenticate.ts';
import type { Authorizer } from '../auth/authorizer.ts';
import type { Impersonation } from '../auth/impersonate.ts';
import type { UserInfo } from '../auth/user.ts';
import type { RequestLimiter } from '../flowcontrol/max-in-flight.ts';
import type { Registry } from '../registry/context.ts';
import type { CustomKinds } from '../registry/custom/custom-kinds.ts';
import type { ApiRequest, ApiResponse } from '../request/exchange.ts';
import type { LatencyTracker } from '../request/latency-tracker.ts';
import type { RequestInfo } from '../request/request-info.ts';
import type { KindTable } from '../resources/served-kind.ts';
import type { compress as gzip } from './compress.ts';
import type { Dispatcher } from './dispatch.ts';
import type { Meter } from './meter.ts';
import type { Routes } from './non-resource-routes.ts';
import type { RequestMetrics } from './request-metrics.ts';

/** One step of the handler chain. It returns a response of its own, throws, or returns that of `next`. */
export type Filter = (server: HandlerOptions, call: Call, next: () => Promise<ApiResponse>) => Promise<ApiResponse>;

/** One request, with what the filters have found out about it. Upstream keeps these in the request's context. */
export interface Call {
  /** `withAuditOfRequest` replaces it with one that records its body. */
  request: ApiRequest;
  readonly info: RequestInfo;
  readonly query: URLSearchParams;
  readonly signal: AbortSignal;
  /** Set by `withAuthentication`, and replaced by `withImpersonation`. */
  user: UserInfo;
  /** Set by `withRequestDeadline`; infinite for a watch, an exec and the like. */
  timeoutMs: number;
  /** Undefined when auditing is off. */
  readonly audit: AuditContext | undefined;
  readonly latency: LatencyTracker;
  /** These headers and the warnings are sent with an error too. */
  readonly headers: Record<string, string>;
  readonly warnings: string[];
}

export interface HandlerOptions {
  readonly authenticator: Authenticator;
  readonly authorizer: Authorizer;
  readonly impersonation: Impersonation;
  readonly limits: RequestLimiter;
  readonly kinds: KindTable;
  readonly customKinds: CustomKinds;
  readonly registry: Registry;
  readonly dispatcher: Dispatcher;
  readonly routes: Routes;
  readonly extensions: ExtensionProxy;
  readonly metrics: RequestMetrics;
  readonly authMetrics: AuthMetrics;
  /** Undefined when auditing is off. */
  readonly auditor: Auditor | undefined;
  readonly compress?: typeof gzip | undefined;
  /** The value of --request-timeout. */
  readonly requestMsMax?: number | undefined;
  /** The value of the header Strict-Transport-Security; empty for none. */
  readonly transportSecurity?: string | undefined;
  readonly meter?: Meter | undefined;
  readonly gates?: Gates | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}
