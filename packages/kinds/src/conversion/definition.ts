// kube-apiserver stores every CRD as v1beta1, which is smaller than v1, although it no longer serves that version.
// Upstream: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1/conversion.go.
import type {
  ApiObject,
  CustomResourceDefinition,
  CustomResourceDefinitionSpec,
  CustomResourceDefinitionVersion,
} from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';

interface BetaVersion extends Omit<CustomResourceDefinitionVersion, 'additionalPrinterColumns'> {
  readonly additionalPrinterColumns?: readonly { readonly JSONPath: string }[];
}

/** What all versions have in common is in the spec itself. */
interface BetaSpec
  extends Omit<CustomResourceDefinitionSpec, 'versions' | 'conversion'>,
    Pick<BetaVersion, 'subresources' | 'additionalPrinterColumns' | 'selectableFields'> {
  readonly version?: string;
  readonly versions?: readonly BetaVersion[];
  readonly validation?: BetaVersion['schema'];
  readonly conversion?: {
    readonly strategy: string;
    readonly webhookClientConfig?: object;
    readonly conversionReviewVersions?: readonly string[];
  };
}

/** Applies the defaults of v1beta1 too. The result still has to be decoded. */
export function definitionToV1(object: ApiObject): ApiObject {
  const { spec, status } = object as Pick<CustomResourceDefinition, 'status'> & { readonly spec: BetaSpec };
  const { group, names, scope, version: name = '', preserveUnknownFields = true } = spec;
  const { versions = [{ name, served: true, storage: true }] } = spec;
  const storedVersions = status?.storedVersions ?? versions.filter(({ storage }) => storage).map((each) => each.name);
  return {
    ...object,
    apiVersion: 'apiextensions.k8s.io/v1',
    spec: {
      group,
      names,
      scope: scope || 'Namespaced',
      versions: versions.map((version) => versionToV1(version, spec)),
      conversion: conversionToV1(spec.conversion),
      preserveUnknownFields,
    },
    status: { ...status, storedVersions },
  } as ApiObject;
}

function versionToV1(version: BetaVersion, common: BetaSpec): object {
  const columns = common.additionalPrinterColumns ?? version.additionalPrinterColumns;
  return withoutUndefined({
    ...version,
    schema: common.validation ?? version.schema,
    subresources: common.subresources ?? version.subresources,
    additionalPrinterColumns: columns?.map(({ JSONPath: jsonPath, ...column }) => ({ ...column, jsonPath })),
    selectableFields: common.selectableFields ?? version.selectableFields,
  });
}

function conversionToV1(conversion: BetaSpec['conversion']): object {
  if (conversion?.strategy !== 'Webhook') {
    return { strategy: 'None' };
  }
  const { strategy, webhookClientConfig: clientConfig, conversionReviewVersions = ['v1beta1'] } = conversion;
  return { strategy, webhook: { clientConfig, conversionReviewVersions } };
}
