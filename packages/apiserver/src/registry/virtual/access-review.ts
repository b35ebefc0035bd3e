// What the reviews of the SubjectAccessReview family ask, and what may be wrong with the question.
import {
  type FieldError,
  type FieldRequirement,
  forbiddenField,
  invalidValue,
  type LocalSubjectAccessReview,
  labelSelectorErrors,
  parseFieldSelector,
  parseLabelSelector,
  type ResourceAttributes,
  required,
  SelectorError,
  type SelfSubjectAccessReview,
  type SubjectAccessReview,
  type SubjectAccessReviewSpec,
} from '@wherry/api';
import { type AuthorizationAttributes, pathQuestion, resourceQuestion } from '../../auth/authorizer.ts';
import type { UserInfo } from '../../auth/user.ts';

type FieldSelector = NonNullable<ResourceAttributes['fieldSelector']>;
type LabelSelector = NonNullable<ResourceAttributes['labelSelector']>;

export function subjectReviewErrors(review: SubjectAccessReview): readonly FieldError[] {
  return [...specErrors(review.spec), ...subjectErrors(review.spec), ...metadataErrors(review, 'must be empty')];
}

export function selfReviewErrors(review: SelfSubjectAccessReview): readonly FieldError[] {
  return [...specErrors(review.spec), ...metadataErrors(review, 'must be empty')];
}

/** @param namespace of the URL, which is the object's too */
export function localReviewErrors(review: LocalSubjectAccessReview, namespace: string): readonly FieldError[] {
  const { resourceAttributes, nonResourceAttributes } = review.spec;
  const { namespace: _own, ...metadata } = review.metadata ?? {};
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

export interface Question {
  readonly attributes: AuthorizationAttributes;
  /** What of it could not be understood; '' when all was. */
  readonly evaluationError: string;
}

export function questionOf(user: UserInfo, spec: SubjectAccessReviewSpec): Question {
  const { resourceAttributes: about, nonResourceAttributes } = spec;
  if (about === undefined) {
    const { verb = '', path = '' } = nonResourceAttributes ?? {};
    return { attributes: pathQuestion(user, verb, path), evaluationError: '' };
  }
  const fields = fieldRequirements(about.fieldSelector);
  const { verb = '', version = '', fieldSelector: _fields, labelSelector, ...what } = about;
  return {
    attributes: resourceQuestion(user, verb, { ...what, version: version || '*', fields: fields.understood }),
    evaluationError: [ignored('fieldSelector', fields), ignored('labelSelector', labelRequirements(labelSelector))]
      .filter((text) => text !== '')
      .join('; '),
  };
}

function specErrors({ resourceAttributes, nonResourceAttributes }: SubjectAccessReviewSpec): FieldError[] {
  const errors: FieldError[] = [];
  if (resourceAttributes !== undefined && nonResourceAttributes !== undefined) {
    const text = 'cannot be specified in combination with resourceAttributes';
    errors.push(invalidValue('spec.nonResourceAttributes', nonResourceAttributes, text));
  }
  if (resourceAttributes === undefined && nonResourceAttributes === undefined) {
    const text = 'exactly one of nonResourceAttributes or resourceAttributes must be specified';
    errors.push(invalidValue('spec.resourceAttributes', null, text));
  }
  const { fieldSelector, labelSelector } = resourceAttributes ?? {};
  if (fieldSelector !== undefined) {
    const path = 'spec.resourceAttributes.fieldSelector';
    errors.push(...formErrors(fieldSelector, path), ...fieldSelectorErrors(fieldSelector, `${path}.requirements`));
  }
  if (labelSelector !== undefined) {
    const path = 'spec.resourceAttributes.labelSelector';
    const found = labelSelectorErrors({ matchExpressions: labelSelector.requirements ?? [] }, path)
      // Newer clients may know operators that we do not: they are passed over.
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
  return Object.keys(given).length === 0 ? [] : [invalidValue('metadata', metadata, detail)];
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

/** Requirements must all hold, so that passing one over asks for more than was meant, never for less. */
interface Understood<T> {
  readonly understood: readonly T[];
  readonly isComplete: boolean;
}

function fieldRequirements({ rawSelector = '', requirements = [] }: FieldSelector = {}): Understood<FieldRequirement> {
  if (requirements.length === 0) {
    return parsed(() => parseFieldSelector(rawSelector));
  }
  const understood = requirements.flatMap(({ key, operator, values = [] }) => {
    const [value] = values;
    return (operator === 'In' || operator === 'NotIn') && values.length === 1 && value !== undefined
      ? [{ field: key, operator: operator === 'In' ? ('=' as const) : ('!=' as const), value }]
      : [];
  });
  return { understood, isComplete: understood.length === requirements.length };
}

/** No authorizer of ours looks at labels; what cannot be understood is reported all the same. */
function labelRequirements({ rawSelector = '', requirements = [] }: LabelSelector = {}): Understood<unknown> {
  if (requirements.length === 0) {
    return parsed(() => parseLabelSelector(rawSelector).requirements);
  }
  const known = new Set(['In', 'NotIn', 'Exists', 'DoesNotExist']);
  const understood = requirements.filter(({ operator }) => known.has(operator));
  return { understood, isComplete: understood.length === requirements.length };
}

function parsed<T>(parse: () => readonly T[]): Understood<T> {
  try {
    return { understood: parse(), isComplete: true };
  } catch (error) {
    if (!(error instanceof SelectorError)) {
      throw error;
    }
    return { understood: [], isComplete: false };
  }
}

function ignored(selector: string, { understood, isComplete }: Understood<unknown>): string {
  const how = understood.length > 0 ? 'partially ignored' : 'ignored';
  return isComplete ? '' : `spec.resourceAttributes.${selector} ${how} due to parse error`;
}
