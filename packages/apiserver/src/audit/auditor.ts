// Upstream: k8s.io/apiserver/pkg/endpoints/filters/audit.go.

import { dns1123SubdomainProblems, type Status } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { isObject, omit, rfc3339Micro, textOfHeader } from '@wherry/formats';
import type { Decision } from '../auth/authorizer.ts';
import { apiUserInfo, nobody, type UserInfo } from '../auth/user.ts';
import { mediaTypes } from '../codecs/negotiate.ts';
import type { ApiRequest, ApiResponse } from '../request/exchange.ts';
import { isLongRunning, type RequestInfo } from '../request/request-info.ts';
import { sourceIps } from '../request/source-ips.ts';
import {
  type AuditDecision,
  type AuditLevel,
  type AuditPolicy,
  type AuditStage,
  auditLevels,
  evaluatePolicy,
} from './policy.ts';
import { decodedBody, type RecordedRequest, recorded } from './recorded-request.ts';

/**
 * The revision that a write produced. Upstream's events lack it; `wherry why` needs it to find the cause of a change.
 */
const REVISION_ANNOTATION = 'wherry.io/resource-version';

export interface AuditSink {
  /** Writes one event; must not block. A promise makes the request wait, and false means that it must not be served. */
  write(event: object): Promise<boolean> | undefined;
}

/** Creates the audit events of requests according to a policy. */
export class Auditor {
  readonly #policy: AuditPolicy;
  readonly #sink: AuditSink;
  readonly #clock: Clock;

  constructor(policy: AuditPolicy, sink: AuditSink, clock: Clock) {
    this.#policy = policy;
    this.#sink = sink;
    this.#clock = clock;
  }

  begin(auditId: string, request: ApiRequest, info: RequestInfo): AuditContext {
    return new AuditContext({ auditId, request, info, clock: this.#clock, policy: this.#policy, sink: this.#sink });
  }
}

interface AuditContextOptions {
  readonly auditId: string;
  readonly request: ApiRequest;
  readonly info: RequestInfo;
  readonly clock: Clock;
  readonly policy: AuditPolicy;
  readonly sink: AuditSink;
}

/** Collects the audit events of one request. */
export class AuditContext {
  readonly #options: AuditContextOptions;
  readonly #receivedAt: string;
  /** The delivery of the latest event, if the request has to wait for it. */
  #delivery: Promise<boolean> | undefined;
  #decision: AuditDecision | undefined;
  #caller: UserInfo | undefined;
  #user: UserInfo | undefined;
  #request: RecordedRequest | undefined;
  #failure: Status | undefined;
  readonly #annotations: Record<string, string> = {};

  constructor(options: AuditContextOptions) {
    this.#options = options;
    this.#receivedAt = rfc3339Micro(options.clock.now());
  }

  /**
   * Evaluates the policy for the authenticated user, so that impersonation cannot evade it.
   * @returns the request to continue with, which records its body if the audit level needs it
   */
  setCaller(caller: UserInfo): ApiRequest {
    const { policy, info, request } = this.#options;
    this.#caller = caller;
    this.#user = caller;
    this.#decision = evaluatePolicy(policy, caller, info);
    this.#write('RequestReceived');
    const { level } = this.#decision;
    if (level !== 'Request' && level !== 'RequestResponse') {
      return request;
    }
    this.#request = recorded(request);
    return this.#request;
  }

  setImpersonatedUser(user: UserInfo): void {
    this.#user = user;
  }

  setDecision({ kind, reason, error }: Decision): void {
    if (error === undefined) {
      this.#annotations['authorization.k8s.io/decision'] = kind === 'allow' ? 'allow' : 'forbid';
    }
    this.#annotations['authorization.k8s.io/reason'] = error === undefined ? reason : 'internal error';
  }

  setFailure(status: Status): void {
    this.#failure = omit(status, 'kind', 'apiVersion', 'metadata');
  }

  /**
   * Adds an annotation to the audit event. The first value for a key wins.
   * @param key such as `example.com/reason`; as upstream, keys of another form are dropped
   * @param level the lowest audit level at which it is logged
   */
  annotate(key: string, value: string, level: AuditLevel = 'Metadata'): void {
    const written = auditLevels.indexOf(this.#decision?.level ?? 'None');
    const [domain = '', name = '', ...more] = key.split('/');
    const isValidKey = name !== '' && more.length === 0 && dns1123SubdomainProblems(domain).length === 0;
    if (isValidKey && written >= auditLevels.indexOf(level)) {
      this.#annotations[key] ??= value;
    }
  }

  /**
   * Waits for the latest event, if the sink's mode asks for that.
   * @returns false if the request must not be served
   */
  async flushed(): Promise<boolean> {
    return this.#delivery ?? true;
  }

  /** Writes no further events for this request. */
  abandon(): void {
    if (this.#decision !== undefined) {
      this.#decision = { ...this.#decision, level: 'None' };
    }
  }

  /** @param ended aborts when the response has ended */
  finish(response: ApiResponse, ended: AbortSignal): void {
    if (this.#decision === undefined) {
      // Authentication failed. Upstream logs that at this stage.
      this.#decision = evaluatePolicy(this.#options.policy, nobody, this.#options.info);
      this.#write('ResponseStarted', response);
      return;
    }
    if (this.#decision.level === 'None') {
      return;
    }
    const { verb, subresource } = this.#options.info;
    const isLong = isLongRunning(verb, subresource) || response.kind === 'upgrade';
    if (isLong) {
      this.#write('ResponseStarted', response);
    }
    const complete = (): void => this.#write('ResponseComplete', response);
    if (!isLong || response.kind === 'bytes' || ended.aborted) {
      complete();
    } else {
      ended.addEventListener('abort', complete, { once: true });
    }
  }

  #write(stage: AuditStage, response?: ApiResponse): void {
    const decision = this.#decision;
    if (decision === undefined || decision.level === 'None' || decision.omitStages.has(stage)) {
      return;
    }
    const { auditId, request, info, clock, sink } = this.#options;
    const written = response?.kind === 'bytes' ? response.written : undefined;
    const annotations = {
      ...this.#annotations,
      ...(written === undefined ? {} : { [REVISION_ANNOTATION]: String(written.revision) }),
    };
    const trimmed = (object: unknown): unknown => (decision.omitManagedFields ? withoutManagedFields(object) : object);
    const requestObject = trimmed(this.#request?.object());
    const responseObject = decision.level === 'RequestResponse' ? trimmed(responseJson(response)) : undefined;
    this.#delivery = sink.write({
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level: decision.level,
      auditID: auditId,
      stage,
      requestURI: request.query === '' ? request.path : `${request.path}?${request.query}`,
      verb: info.isResourceRequest ? info.verb : request.method.toLowerCase(),
      user: userOf(this.#caller),
      ...(this.#user === this.#caller ? {} : { impersonatedUser: userOf(this.#user) }),
      sourceIPs: sourceIps(request),
      userAgent: textOfHeader(request.header('user-agent') ?? '') || undefined,
      ...(info.isResourceRequest ? { objectRef: objectRef(info, written?.name) } : {}),
      ...(response === undefined ? {} : { responseStatus: { metadata: {}, ...this.#failure, code: response.status } }),
      ...(requestObject === undefined ? {} : { requestObject }),
      ...(responseObject === undefined ? {} : { responseObject }),
      requestReceivedTimestamp: this.#receivedAt,
      stageTimestamp: rfc3339Micro(clock.now()),
      ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
    });
  }
}

function objectRef({ group, version, resource, subresource, namespace, name }: RequestInfo, written?: string): object {
  const objectName = name === '' ? written : name;
  return {
    resource,
    ...(namespace === '' ? {} : { namespace }),
    ...(objectName === undefined ? {} : { name: objectName }),
    ...(group === '' ? {} : { apiGroup: group }),
    apiVersion: version,
    ...(subresource === '' ? {} : { subresource }),
  };
}

function withoutManagedFields(object: unknown): unknown {
  if (!isObject(object) || !isObject(object['metadata'])) {
    return object;
  }
  const { metadata, items } = object;
  const ofList = Array.isArray(items) ? { items: items.map(withoutManagedFields) } : {};
  return { ...object, metadata: omit(metadata, 'managedFields'), ...ofList };
}

/** YAML, and lists that are sent in chunks, are not recorded. */
function responseJson(response: ApiResponse | undefined): unknown {
  if (response?.kind !== 'bytes') {
    return undefined;
  }
  const type = response.headers['content-type'];
  if (type !== mediaTypes.json && type !== mediaTypes.protobuf) {
    return undefined;
  }
  return decodedBody(Buffer.from(response.body), type);
}

const userOf = (user: UserInfo | undefined): object => (user === undefined ? {} : apiUserInfo(user));
