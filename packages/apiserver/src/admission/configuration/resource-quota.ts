// Upstream: k8s.io/apiserver/pkg/admission/plugin/resourcequota/config.go.
import { decodeStrictFile, type Source } from '@wherry/client';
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
export function readLimitedResources(source: Source): readonly LimitedResource[] {
  const { limitedResources = [] } = decodeStrictFile(source, forms, shape);
  return limitedResources.map(({ apiGroup = '', resource = '', matchContains = [], matchScopes = [] }, index) => {
    if (resource === '') throw new Error(`limitedResources[${index}].resource: Required value`);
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
