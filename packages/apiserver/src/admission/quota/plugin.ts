// Upstream: k8s.io/apiserver/pkg/admission/plugin/resourcequota/admission.go.
import { forbidden, type Pod, quotaEvaluatorOf } from '@wherry/api';
import type { ResourceCache } from '../../cache/resource-cache.ts';
import type { AdmissionAttributes, AdmissionPlugin } from '../chain.ts';
import { checkRulesAreKnown } from '../matching/known-rules.ts';
import type { QuotaReservations } from './reservations.ts';

/** Events are never counted against quota. */
const ignored = new Set(['/events', 'events.k8s.io/events']);

/**
 * Enforces ResourceQuotas. It runs last, because a reservation is not released if the write then fails; the quota
 * controller's next recount corrects that.
 */
export function resourceQuota(reservations: QuotaReservations, quotas: ResourceCache): AdmissionPlugin {
  return {
    name: 'ResourceQuota',
    validate(attributes) {
      const { storedKind, namespace, name, operation, subresource, object, old, dryRun } = attributes;
      if (namespace === '' || operation === 'DELETE' || object === undefined || !affectsUsage(attributes)) {
        return undefined;
      }
      const resource = `${storedKind.group}/${storedKind.resource}`;
      if (ignored.has(resource)) {
        return undefined;
      }
      checkRulesAreKnown(attributes, quotas, namespace);
      if (!reservations.isNeeded(namespace)) {
        return undefined;
      }
      const request = { evaluator: quotaEvaluatorOf(storedKind), resource, operation, subresource, object, old };
      return reservations.reserve(namespace, request, dryRun).then((reason) => {
        if (reason !== '') {
          throw forbidden(storedKind, name, reason);
        }
      });
    },
  };
}

/** Whether the write can change the object's quota usage. */
function affectsUsage({ storedKind, operation, subresource, object, old }: AdmissionAttributes): boolean {
  switch (storedKind.group === '' ? storedKind.resource : '') {
    case 'pods':
      if (subresource !== '') {
        return subresource === 'resize' && operation === 'UPDATE';
      }
      // Setting activeDeadlineSeconds moves a pod into the Terminating scope.
      return operation === 'CREATE' || hasDeadline(object) !== hasDeadline(old);
    case 'services':
      return subresource === '';
    case 'persistentvolumeclaims':
      return subresource === '' || (subresource === 'status' && operation === 'UPDATE');
    default:
      return operation === 'CREATE' && subresource === '';
  }
}

function hasDeadline(pod: AdmissionAttributes['object']): boolean {
  return (pod as Pod | undefined)?.spec?.activeDeadlineSeconds !== undefined;
}
