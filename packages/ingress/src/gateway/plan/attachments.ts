import { type Labels, labelSelectorMatches } from '@wherry/api';
import { commonHost, coversHost } from '../../routing/hosts.ts';
import { type DesiredCondition, no, yes } from './conditions.ts';
import type { ListenerPlan } from './listeners.ts';
import { GATEWAY_GROUP, type HttpRoute, type ParentReference } from './types.ts';

export interface Attachment {
  readonly listener: ListenerPlan;
  /** The intersection of the listener's and the route's hostnames. */
  readonly hosts: readonly string[];
}

export interface AttachmentPlan {
  readonly attachments: readonly Attachment[];
  readonly accepted: DesiredCondition;
}

/**
 * The listeners of a Gateway that a route attaches to through one parentRef.
 * @param labelsOf gives the labels of a namespace
 */
export function attach(
  route: HttpRoute,
  { sectionName, port }: ParentReference,
  listeners: readonly ListenerPlan[],
  labelsOf: (namespace: string) => Labels | undefined,
): AttachmentPlan {
  const refused = (reason: string, message: string) => ({ attachments: [], accepted: no('Accepted', reason, message) });
  const referenced = listeners.filter(
    ({ listener }) =>
      (sectionName === undefined || listener.name === sectionName) && (port === undefined || listener.port === port),
  );
  if (referenced.length === 0) {
    return refused('NoMatchingParent', 'the Gateway has no such listener');
  }
  const allowed = referenced.filter((candidate) => isAllowed(route.metadata?.namespace ?? '', candidate, labelsOf));
  if (allowed.length === 0) {
    return refused('NotAllowedByListeners', 'no listener allows HTTPRoutes of this namespace');
  }
  const attachments = allowed.flatMap((listener) => {
    const hosts = commonHosts(route, listener);
    return hosts.length === 0 ? [] : [{ listener, hosts }];
  });
  if (attachments.length > 0) {
    return { attachments, accepted: yes('Accepted') };
  }
  return refused('NoMatchingListenerHostname', 'no listener has one of the hostnames');
}

function isAllowed(
  namespace: string,
  { gateway, listener, kinds }: ListenerPlan,
  labelsOf: (namespace: string) => Labels | undefined,
): boolean {
  if (!kinds.some(({ group, kind }) => group === GATEWAY_GROUP && kind === 'HTTPRoute')) {
    return false;
  }
  const { from = 'Same', selector } = listener.allowedRoutes?.namespaces ?? {};
  if (from === 'All') {
    return true;
  }
  if (from === 'Same') {
    return namespace === gateway.metadata?.namespace;
  }
  return from === 'Selector' && selector !== undefined && labelSelectorMatches(selector, labelsOf(namespace) ?? {});
}

function commonHosts({ spec }: HttpRoute, { host }: ListenerPlan): readonly string[] {
  const wanted = spec.hostnames ?? [];
  if (wanted.length === 0) {
    return [host];
  }
  return wanted.flatMap((candidate) => commonHost(host, candidate.toLowerCase()) ?? []);
}

/** Listener isolation: whether no other served listener has a more specific hostname that matches `name`. */
export function isClosest({ scheme, host }: ListenerPlan, name: string, served: readonly ListenerPlan[]): boolean {
  return !served.some(
    (other) =>
      other.scheme === scheme && other.host !== host && coversHost(host, other.host) && coversHost(other.host, name),
  );
}
