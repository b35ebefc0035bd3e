// An event that a backend cannot take goes to the server's own log, so that no request is without a trace.
// Upstream: k8s.io/apiserver/pkg/audit, HandlePluginError and EventString.

import { quote } from '@wherry/api';
import type { Logger } from '@wherry/daemon';

interface EventUser {
  readonly username?: string;
  readonly groups?: readonly string[];
}

/** The fields that are shown. Objects are not, since they may be Secrets. */
interface ShownEvent {
  readonly requestReceivedTimestamp?: string;
  readonly auditID?: string;
  readonly stage?: string;
  readonly sourceIPs?: readonly string[];
  readonly verb?: string;
  readonly user?: EventUser;
  readonly impersonatedUser?: EventUser;
  readonly userAgent?: string;
  readonly objectRef?: { readonly namespace?: string };
  readonly requestURI?: string;
  readonly responseStatus?: { readonly code?: number };
}

/** The message has no part of an event, so the logger's limit of repeats applies. */
export function logLostEvents(logger: Logger, plugin: string, reason: string, events: readonly ShownEvent[]): void {
  const err = [reason, 'Impacted events:', ...events.map(eventString)].join('\n');
  logger.warn({ err }, `Error in audit plugin '${plugin}' affecting ${events.length} audit events`);
}

function eventString(event: ShownEvent): string {
  const groupsOf = (user: EventUser | undefined) => user?.groups?.map((group) => quote(group)).join(',');
  const fields = {
    id: event.auditID,
    stage: event.stage,
    ip: event.sourceIPs?.[0] ?? '<unknown>',
    method: event.verb,
    user: event.user?.username || '<none>',
    groups: groupsOf(event.user) || '<none>',
    as: event.impersonatedUser?.username ?? '<self>',
    asgroups: groupsOf(event.impersonatedUser) ?? '<lookup>',
    'user-agent': event.userAgent,
    namespace: event.objectRef?.namespace || '<none>',
    uri: event.requestURI,
    response: String(event.responseStatus?.code ?? '<deferred>'),
  };
  const pairs = Object.entries(fields).map(([name, value = '']) => `${name}=${quote(value)}`);
  return `${event.requestReceivedTimestamp} AUDIT: ${pairs.join(' ')}`;
}
