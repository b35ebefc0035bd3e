// Upstream's admission plugins refuse requests until their informers have synced, which an unreadable object prevents:
// k8s.io/apiserver/pkg/admission/handler.go, WaitForReady.
import { forbidden } from '@wherry/api';
import type { ResourceCache } from '../../cache/resource-cache.ts';
import { unreadableError } from '../../cache/unreadable-objects.ts';
import type { AdmissionAttributes, RequestAttributes } from '../chain.ts';

/**
 * Refuses a request that an object might forbid which this server has never been able to read.
 * @param rules the cache of such objects; `namespace` and `name` select those that concern the request
 * @throws StatusError Forbidden
 */
export function checkRulesAreKnown(
  request: RequestAttributes | AdmissionAttributes,
  rules: ResourceCache,
  namespace?: string,
  name?: string,
): void {
  const unknown = rules.unreadable.findNeverRead(namespace, name);
  if (unknown === undefined) {
    return;
  }
  const { message } = unreadableError(unknown, 'list');
  const resource = 'storedKind' in request ? request.storedKind : request.context?.info;
  throw forbidden(resource ?? { group: '', resource: '' }, request.name, `not yet ready to handle request: ${message}`);
}
