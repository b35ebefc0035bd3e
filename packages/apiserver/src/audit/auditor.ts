import { dns1123SubdomainProblems } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import { parseJson, rfc3339Micro } from '@wherry/formats';
import type { UserInfo } from '../auth/user.ts';
import type { ApiRequest, ApiResponse } from '../request/exchange.ts';
import type { RequestInfo } from '../request/request-info.ts';
import {
  type AuditDecision,
  type AuditLevel,
  type AuditPolicy,
  type AuditStage,
  auditLevels,
  decide,
} from './policy.ts';
import { RememberedRequest } from './recorded-request.ts';

/** Which revision a write made: upstream's events do not say, and whoever asks what led to a change needs it. */
const REVISION_ANNOTATION = 'wherry.io/resource-version';

export interface AuditSink {
  /** One event as JSON; must not wait. */
  write(event: object): void;
}

/** Writes down who asked for what, and what came of it. */
export class Auditor {
  readonly #policy: AuditPolicy;
  readonly #sink: AuditSink;
  readonly #clock: Clock;

  constructor(policy: AuditPolicy, sink: AuditSink, clock: Clock) {
    this.#policy = policy;
    this.#sink = sink;
    this.#clock = clock;
  }

  begin(auditId: string, request: ApiRequest, info: RequestInfo): AuditTrail {
    return new AuditTrail({ auditId, request, info, clock: this.#clock, policy: this.#policy, sink: this.#sink });
  }
}

interface TrailParts {
  readonly auditId: string;
  readonly request: ApiRequest;
  readonly info: RequestInfo;
  readonly clock: Clock;
  readonly policy: AuditPolicy;
  readonly sink: AuditSink;
}

/** Rules that name users do not match it. */
const nobody: UserInfo = { name: '', uid: '', groups: [], extra: {} };

/** One request, until its answer. */
export class AuditTrail {
  readonly #parts: TrailParts;
  readonly #receivedAt: string;
  #decision: AuditDecision | undefined;
  #caller: UserInfo | undefined;
  #user: UserInfo | undefined;
  #request: RememberedRequest | undefined;
  readonly #annotations: Record<string, string> = {};

  constructor(parts: TrailParts) {
    this.#parts = parts;
    this.#receivedAt = rfc3339Micro(parts.clock.now());
  }

  /**
   * The policy looks at who really asks: nobody gets out of its sight by acting as somebody else.
   * @returns the request to go on with: its body is remembered where the policy wants it
   */
  known(caller: UserInfo): ApiRequest {
    const { policy, info, request } = this.#parts;
    this.#caller = caller;
    this.#user = caller;
    this.#decision = decide(policy, caller, info);
    this.#write('RequestReceived');
    const { level } = this.#decision;
    if (level !== 'Request' && level !== 'RequestResponse') return request;
    this.#request = new RememberedRequest(request);
    return this.#request;
  }

  actsAs(user: UserInfo): void {
    this.#user = user;
  }

  /**
   * Remembers what happened to the request; of two remarks under one name the first stands.
   * @param key a domain and a name: `example.com/reason`; others are dropped, as upstream does
   * @param level the least at which it is written
   */
  annotate(key: string, value: string, level: AuditLevel = 'Metadata'): void {
    const written = auditLevels.indexOf(this.#decision?.level ?? 'None');
    const [domain = '', name = '', ...more] = key.split('/');
    const isSound = name !== '' && more.length === 0 && dns1123SubdomainProblems(domain).length === 0;
    if (isSound && written >= auditLevels.indexOf(level)) this.#annotations[key] ??= value;
  }

  answered(response: ApiResponse): void {
    if (this.#decision === undefined) {
      // Nobody we know: who tries in vain is of interest too. Upstream's stage for it.
      this.#decision = decide(this.#parts.policy, nobody, this.#parts.info);
      this.#write('ResponseStarted', response);
      return;
    }
    const isWhole = response.kind === 'bytes' || response.kind === 'chunks';
    this.#write(isWhole ? 'ResponseComplete' : 'ResponseStarted', response);
  }

  #write(stage: AuditStage, response?: ApiResponse): void {
    const decision = this.#decision;
    if (decision === undefined || decision.level === 'None' || decision.omitStages.has(stage)) return;
    const { auditId, request, info, clock, sink } = this.#parts;
    const written = response?.kind === 'bytes' ? response.written : undefined;
    const annotations = {
      ...this.#annotations,
      ...(written === undefined ? {} : { [REVISION_ANNOTATION]: String(written.revision) }),
    };
    const requestObject = this.#request?.object();
    const responseObject = decision.level === 'RequestResponse' ? jsonOf(response) : undefined;
    sink.write({
      kind: 'Event',
      apiVersion: 'audit.k8s.io/v1',
      level: decision.level,
      auditID: auditId,
      stage,
      requestURI: request.query === '' ? request.path : `${request.path}?${request.query}`,
      verb: info.isResourceRequest ? info.verb : request.method.toLowerCase(),
      user: userOf(this.#caller),
      ...(this.#user === this.#caller ? {} : { impersonatedUser: userOf(this.#user) }),
      sourceIPs: [request.peer.address],
      userAgent: request.header('user-agent'),
      ...(info.isResourceRequest ? { objectRef: objectOf(info, written?.name) } : {}),
      ...(response === undefined ? {} : { responseStatus: { metadata: {}, code: response.status } }),
      ...(requestObject === undefined ? {} : { requestObject }),
      ...(responseObject === undefined ? {} : { responseObject }),
      requestReceivedTimestamp: this.#receivedAt,
      stageTimestamp: rfc3339Micro(clock.now()),
      ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
    });
  }
}

function userOf(user: UserInfo | undefined): object {
  if (user === undefined) return {};
  const { name, uid, groups, extra } = user;
  return {
    username: name,
    ...(uid === '' ? {} : { uid }),
    groups,
    ...(Object.keys(extra).length === 0 ? {} : { extra }),
  };
}

function objectOf({ group, version, resource, subresource, namespace, name }: RequestInfo, written?: string): object {
  const called = name === '' ? written : name;
  return {
    resource,
    ...(namespace === '' ? {} : { namespace }),
    ...(called === undefined ? {} : { name: called }),
    ...(group === '' ? {} : { apiGroup: group }),
    apiVersion: version,
    ...(subresource === '' ? {} : { subresource }),
  };
}

/** Of an answer in another form than JSON nothing is kept. */
function jsonOf(response: ApiResponse | undefined): unknown {
  if (response?.kind !== 'bytes' || response.headers['content-type'] !== 'application/json') return undefined;
  return parseJson(Buffer.from(response.body).toString('utf8'));
}
