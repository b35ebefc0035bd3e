import type { Status } from '@wherry/api';
import type { AuditedRequest, TimelineEvent } from './event.ts';
import { knownWordsOf } from './known-words.ts';
import { refusalIn } from './refusal.ts';

/** The fields of an `audit.k8s.io/v1` Event that the timeline uses. */
export interface AuditEvent {
  readonly apiVersion?: string;
  readonly stage?: string;
  readonly verb?: string;
  readonly requestURI?: string;
  readonly user?: { readonly username?: string };
  readonly impersonatedUser?: { readonly username?: string };
  readonly userAgent?: string;
  readonly objectRef?: {
    readonly resource?: string;
    readonly subresource?: string;
    readonly namespace?: string;
    readonly name?: string;
  };
  readonly responseStatus?: Pick<Status, 'code' | 'details' | 'message'>;
  readonly requestReceivedTimestamp?: string;
  readonly stageTimestamp?: string;
  readonly annotations?: Readonly<Record<string, string>>;
}

const REVISION = 'wherry.io/resource-version';
const MESSAGE_CHARACTERS_MAX = 300;

/** Cheaper than parsing the line. */
export const isAuditLine = (line: string): boolean => line.includes('"audit.k8s.io/v1"');

/** client-go can fill a cache from a watch that begins with all objects, instead of from a list. */
const startsWithList = ({ verb, stage, requestURI = '' }: AuditEvent): boolean =>
  verb === 'watch' && stage === 'ResponseStarted' && requestURI.includes('sendInitialEvents=true');

/** The API names it only in the message of a cause. */
function refusingBudget({ responseStatus, objectRef }: AuditEvent): string | undefined {
  const cause = responseStatus?.details?.causes?.find(({ reason }) => reason === 'DisruptionBudget');
  const name = /^The disruption budget (\S+) /.exec(cause?.message ?? '')?.[1];
  return name === undefined ? undefined : `poddisruptionbudgets/${objectRef?.namespace}/${name}`;
}

/** Other messages are left out, because they may quote the values of any object. */
function reasonIn({ responseStatus, objectRef, verb }: AuditEvent): Pick<AuditedRequest, 'refusal' | 'message'> {
  const message = responseStatus?.message ?? '';
  const refusal = refusalIn(message);
  if (refusal !== undefined) {
    // A webhook or a policy can quote the object that it refuses.
    const hasValues = ['secrets', 'tokenreviews'].includes(objectRef?.resource ?? '');
    return { refusal: hasValues ? { ...refusal, why: knownWordsOf(refusal.why) } : refusal };
  }
  const createsPod = verb === 'create' && objectRef?.resource === 'pods' && objectRef.subresource === undefined;
  return createsPod && message !== '' ? { message: message.slice(0, MESSAGE_CHARACTERS_MAX) } : {};
}

/** @returns undefined if the entry is not an audit event about objects, or is one of a plain watch */
export function parseAuditEvent(lane: string, entry: AuditEvent): TimelineEvent | undefined {
  const { objectRef, responseStatus, annotations, stageTimestamp = '' } = entry;
  const atMs = Date.parse(stageTimestamp);
  if (entry.apiVersion !== 'audit.k8s.io/v1' || objectRef === undefined || Number.isNaN(atMs)) {
    return undefined;
  }
  const verb = startsWithList(entry) ? 'list' : (entry.verb ?? '');
  if (verb === 'watch') {
    return undefined;
  }
  const code = responseStatus?.code ?? 0;
  const revision = annotations?.[REVISION];
  const user = entry.impersonatedUser?.username ?? entry.user?.username ?? 'unknown user';
  // A user agent looks like "kubectl/v1.32.0 (linux/amd64) …".
  const [program = ''] = (entry.userAgent ?? '').split(/[/ ]/);
  const { resource, subresource, namespace, name } = objectRef;
  const object = [resource, namespace, name, subresource].filter((part) => part !== undefined).join('/');
  const text = `${user} (${program}): ${verb} ${object}`;
  const request = {
    user,
    program,
    verb,
    path: object,
    receivedMs: Date.parse(entry.requestReceivedTimestamp ?? stageTimestamp),
  };
  if (code < 200 || code > 299) {
    const budget = refusingBudget(entry);
    const refused = {
      ...request,
      isRefused: true,
      code,
      ...reasonIn(entry),
      ...(budget !== undefined && { budget }),
    } as const;
    return { atMs, lane, kind: 'request', text: `${text}, answered with ${code}`, request: refused };
  }
  if (verb === 'list') {
    return { atMs, lane, kind: 'request', text, request };
  }
  const key = [resource, namespace, name].filter((part) => part !== undefined).join('/');
  const act = subresource === 'binding' ? 'bind' : verb;
  return {
    atMs,
    lane,
    kind: 'request',
    text,
    request,
    objects: [key],
    ...(act === 'bind' || act === 'delete' ? { acts: [`${act} ${key}`] } : {}),
    ...(revision === undefined ? {} : { wrote: [revision] }),
  };
}
