import type { ClientFault } from '@wherry/daemon';
import type { ApiRequest } from '../request/exchange.ts';
import type { RequestInfo } from '../request/request-info.ts';

/** Who sends a request. */
export interface Client {
  /** The impersonated user, if there is one. */
  readonly user: string;
  readonly agent: string;
}

export function clientOf(request: ApiRequest, user: string): Client {
  return { user, agent: request.header('user-agent') ?? '' };
}

export function matchesClient(fault: ClientFault, { user, agent }: Client): boolean {
  return fault.agent === undefined ? fault.user === user : agent.includes(fault.agent);
}

/** A resource without a group matches in every group, and without a subresource it matches those too. */
export function matchesRequest(fault: ClientFault, info: RequestInfo): boolean {
  if (fault.verb !== undefined && fault.verb !== info.verb) {
    return false;
  }
  if (fault.resource === undefined) {
    return true;
  }
  const [qualified, subresource = info.subresource] = fault.resource.split('/');
  const isResource = qualified === info.resource || qualified === `${info.resource}.${info.group}`;
  return isResource && subresource === info.subresource;
}
