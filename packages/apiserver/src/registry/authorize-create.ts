// Upstream: k8s.io/apiserver/pkg/endpoints/handlers/update.go, withAuthorization, and
// pkg/registry/core/pod/rest/authorize.go.
import { forbidden, internalError } from '@wherry/api';
import { attributesOf, forbiddenText, retryUntilWebhooksAnswer } from '../auth/authorizer.ts';
import type { RequestContext } from './context.ts';

/**
 * Requires the verb `create` of a request that was authorized for another verb: a PUT or an apply that creates its
 * object, or a WebSocket, which is opened by a GET, that starts a process or a connection in a pod.
 * @throws StatusError Forbidden, or InternalError if an authorization webhook failed
 */
export async function authorizeCreate({ info, user, registry }: RequestContext): Promise<void> {
  if (info.verb === 'create') {
    return;
  }
  const { authorizer } = registry;
  const attributes = attributesOf(user, { ...info, verb: 'create', fields: [] });
  const decision = await retryUntilWebhooksAnswer(authorizer, () => authorizer.authorize(attributes));
  if (decision.kind === 'allow') {
    return;
  }
  if (decision.error !== undefined) {
    throw internalError(decision.error);
  }
  throw forbidden(info, info.name, forbiddenText(attributes, decision.reason));
}
