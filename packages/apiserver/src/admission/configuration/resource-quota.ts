// Upstream: k8s.io/apiserver/pkg/admission/plugin/resourcequota/config.go.
import { decodeStrictFile, type Source, type Warn } from '@wherry/client';
import type { LimitedResource } from '../quota/charge.ts';

const forms = [
  { apiVersion: 'apiserver.config.k8s.io/v1', kind: 'ResourceQuotaConfiguration' },
  { apiVersion: 'resourcequota.admission.k8s.io/v1beta1', kind: 'Configuration' },
  { apiVersion: 'resourcequota.admission.k8s.io/v1alpha1', kind: 'Configuration' },
] as const;
const shape = {
  limitedResources: [
    {
      apiGroup: 'string',
      resource: 'string',
      matchContains: ['string'],
      matchScopes: [{ scopeName: 'string', operator: 'string', values: ['string'] }],
    },
  ],
} as const;

/** @throws Error that names the field */
export function readLimitedResources(source: Source, warn: Warn): readonly LimitedResource[] {
  const { limitedResources = [] } = decodeStrictFile(source, forms, shape);
  return limitedResources.map(({ apiGroup = '', resource = '', matchContains = [], matchScopes = [] }, index) => {
    if (resource === '') {
      throw new Error(`limitedResources[${index}].resource: Required value`);
    }
    for (const [at, { scopeName, operator = '', values = [] }] of matchScopes.entries()) {
      const isValid = ['In', 'NotIn'].includes(operator)
        ? values.length > 0
        : ['Exists', 'DoesNotExist'].includes(operator);
      if (isValid || scopeName !== 'PriorityClass') {
        continue;
      }
      const problem =
        'needs an operator, and values for In and NotIn. With this entry upstream enforces no quota on pods';
      warn(`limitedResources[${index}].matchScopes[${at}] ${problem}`);
    }
    return {
      resource: `${apiGroup}/${resource}`,
      matchContains,
      matchScopes: matchScopes.map(({ scopeName = '', operator = '', values = [] }) => ({
        scopeName,
        operator,
        values,
      })),
    };
  });
}
