// Validates the SubjectAccessReview kinds and turns their specs into authorization attributes.
// Upstream: pkg/apis/authorization/validation/validation.go and pkg/registry/authorization/util/helpers.go.
import {
  type FieldError,
  type FieldRequirement,
  forbiddenField,
  invalidValue,
  type LocalSubjectAccessReview,
  labelSelectorErrors,
  PROBLEMS_MAX,
  parseFieldSelector,
  parseLabelSelector,
  type ResourceAttributes,
  required,
  SelectorError,
  type SelfSubjectAccessReview,
  type SubjectAccessReview,
  type SubjectAccessReviewSpec,
} from '@wherry/api';
import { type AuthorizationAttributes, forPath, forResource } from '../../auth/authorizer.ts';
import type { UserInfo } from '../../auth/user.ts';

type FieldSelector = NonNullable<ResourceAttributes['fieldSelector']>;
type LabelSelector = NonNullable<ResourceAttributes['labelSelector']>;

export function subjectReviewErrors(review: SubjectAccessReview): readonly FieldError[] {
  return [...specErrors(review.spec), ...subjectErrors(review.spec), ...metadataErrors(review, 'must be empty')];
}

export function selfReviewErrors(review: SelfSubjectAccessReview): readonly FieldError[] {
  return [...specErrors(review.spec), ...metadataErrors(review, 'must be empty')];
}

/** @param namespace from the URL */
export function localReviewErrors(review: LocalSubjectAccessReview, namespace: string): readonly FieldError[] {
  const { resourceAttributes, nonResourceAttributes } = review.spec;
  const { namespace: _namespace, ...metadata } = review.metadata ?? {};
  const errors = [
    ...specErrors(review.spec),
    ...subjectErrors(review.spec),
    ...metadataErrors({ metadata }, 'must be empty except for namespace'),
  ];
  if (resourceAttributes !== undefined && resourceAttributes.namespace !== namespace) {
    const path = 'spec.resourceAttributes.namespace';
    errors.push(invalidValue(path, resourceAttributes.namespace ?? '', 'must match metadata.namespace'));
  }
  if (nonResourceAttributes !== undefined) {
    const path = 'spec.nonResourceAttributes';
    errors.push(invalidValue(path, nonResourceAttributes, 'disallowed on this kind of request'));
  }
  return errors;
}

export interface ReviewAttributes {
  readonly attributes: AuthorizationAttributes;
  /** Names the selectors that could not be parsed; '' if there are none. */
  readonly evaluationError: string;
}

export function reviewAttributes(user: UserInfo, spec: SubjectAccessReviewSpec): ReviewAttributes {
  const { resourceAttributes: resourceSpec, nonResourceAttributes } = spec;
  if (resourceSpec === undefined) {
    const { verb = '', path = '' } = nonResourceAttributes ?? {};
    return { attributes: forPath(user, verb, path), evaluationError: '' };
  }
  const fields = fieldRequirements(resourceSpec.fieldSelector);
  const { verb = '', version = '', fieldSelector: _fields, labelSelector, ...target } = resourceSpec;
  return {
    attributes: forResource(user, verb, {
      ...target,
      version: version || '*',
      fields: fields.usable,
      labelSelector: labelText(labelSelector),
    }),
    evaluationError: [ignored('fieldSelector', fields), ignored('labelSelector', labelRequirements(labelSelector))]
      .filter((text) => text !== '')
      .join('; '),
  };
}

function specErrors({ resourceAttributes, nonResourceAttributes }: SubjectAccessReviewSpec): FieldError[] {
  const errors: FieldError[] = [];
  if ((resourceAttributes === undefined) === (nonResourceAttributes === undefined)) {
    const text = 'exactly one of nonResourceAttributes or resourceAttributes must be specified';
    errors.push(invalidValue('spec', nonResourceAttributes ?? null, text));
  }
  const { fieldSelector, labelSelector } = resourceAttributes ?? {};
  if (fieldSelector !== undefined) {
    const path = 'spec.resourceAttributes.fieldSelector';
    const found = fieldSelectorErrors(fieldSelector, `${path}.requirements`);
    errors.push(...formErrors(fieldSelector, path), ...found.slice(0, PROBLEMS_MAX));
  }
  if (labelSelector !== undefined) {
    const path = 'spec.resourceAttributes.labelSelector';
    const found = labelSelectorErrors({ matchExpressions: labelSelector.requirements ?? [] }, path)
      // Unknown operators from newer clients are ignored.
      .filter(({ field }) => !field.endsWith('.operator'))
      .map((error) => ({ ...error, field: error.field.replace('.matchExpressions[', '.requirements[') }));
    errors.push(...formErrors(labelSelector, path), ...found);
  }
  return errors;
}

function subjectErrors({ user = '', groups = [] }: SubjectAccessReviewSpec): FieldError[] {
  return user === '' && groups.length === 0
    ? [invalidValue('spec.user', '', 'at least one of user or group must be specified')]
    : [];
}

function metadataErrors({ metadata = {} }: Pick<SubjectAccessReview, 'metadata'>, detail: string): FieldError[] {
  const { managedFields: _managed, ...given } = metadata;
  return Object.keys(given).length === 0 ? [] : [invalidValue('metadata', given, detail)];
}

function formErrors(
  { rawSelector = '', requirements = [] }: FieldSelector | LabelSelector,
  path: string,
): FieldError[] {
  if (rawSelector !== '' && requirements.length > 0) {
    return [invalidValue(`${path}.rawSelector`, rawSelector, 'may not specified at the same time as requirements')];
  }
  return rawSelector === '' && requirements.length === 0
    ? [required(`${path}.requirements`, `when ${path} is specified, requirements or rawSelector is required`)]
    : [];
}

function fieldSelectorErrors({ requirements = [] }: FieldSelector, path: string): FieldError[] {
  return requirements.flatMap(({ key, operator, values = [] }, index) => {
    const errors = key === '' ? [required(`${path}[${index}].key`, 'must be specified')] : [];
    if ((operator === 'In' || operator === 'NotIn') && values.length === 0) {
      const text = "must be specified when `operator` is 'In' or 'NotIn'";
      errors.push(required(`${path}[${index}].values`, text));
    }
    if ((operator === 'Exists' || operator === 'DoesNotExist') && values.length > 0) {
      const text = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
      errors.push(forbiddenField(`${path}[${index}].values`, text));
    }
    return errors;
  });
}

/** Requirements are ANDed, so ignoring one checks a broader request, never a narrower one. */
interface ParsedSelector<T> {
  readonly usable: readonly T[];
  readonly isComplete: boolean;
}

function fieldRequirements({
  rawSelector = '',
  requirements = [],
}: FieldSelector = {}): ParsedSelector<FieldRequirement> {
  if (requirements.length === 0) {
    return parsed(() => parseFieldSelector(rawSelector));
  }
  const usable = requirements.flatMap(({ key, operator, values = [] }) => {
    const [value] = values;
    return (operator === 'In' || operator === 'NotIn') && values.length === 1 && value !== undefined
      ? [{ field: key, operator: operator === 'In' ? ('=' as const) : ('!=' as const), value }]
      : [];
  });
  return { usable, isComplete: usable.length === requirements.length };
}

/** Requirements with unknown operators are left out. */
function labelText({ rawSelector = '', requirements = [] }: LabelSelector = {}): string {
  const texts = requirements.flatMap(({ key, operator, values = [] }) => {
    if (operator === 'In' || operator === 'NotIn') {
      return `${key} ${operator.toLowerCase()} (${values.join()})`;
    }
    return operator === 'Exists' ? key : operator === 'DoesNotExist' ? `!${key}` : [];
  });
  return rawSelector || texts.join();
}

function labelRequirements({ rawSelector = '', requirements = [] }: LabelSelector = {}): ParsedSelector<unknown> {
  if (requirements.length === 0) {
    return parsed(() => parseLabelSelector(rawSelector).requirements);
  }
  const known = new Set(['In', 'NotIn', 'Exists', 'DoesNotExist']);
  const usable = requirements.filter(({ operator }) => known.has(operator));
  return { usable, isComplete: usable.length === requirements.length };
}

function parsed<T>(parse: () => readonly T[]): ParsedSelector<T> {
  try {
    return { usable: parse(), isComplete: true };
  } catch (error) {
    if (!(error instanceof SelectorError)) {
      throw error;
    }
    return { usable: [], isComplete: false };
  }
}

function ignored(selector: string, { usable, isComplete }: ParsedSelector<unknown>): string {
  const extent = usable.length > 0 ? 'partially ignored' : 'ignored';
  return isComplete ? '' : `spec.resourceAttributes.${selector} ${extent} due to parse error`;
}
