// Upstream: pkg/apis/policy/validation/validation.go.
import type { PodDisruptionBudget } from '@wherry/api';
import { ageColumn, count, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { validateConditions } from '../validation/conditions.ts';
import { invalid } from '../validation/errors.ts';
import {
  validateAtMostAllPercent,
  validateCountOrPercent,
  validateLabelSelector,
  validateNonNegative,
  validateSupported,
} from '../validation/fields.ts';
import { asPrefix, pathSegment } from '../validation/names.ts';

const counters = ['disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods'] as const;

export const disruptionBudgetStrategy = defineStrategy<PodDisruptionBudget>({
  validateName: asPrefix(pathSegment),
  allowUnqualifiedFinalizers: true,
  generation: true,
  allowUnconditionalUpdate: false,
  validateObject: (errors, { spec }) => {
    if (spec === undefined) {
      return;
    }
    const { maxUnavailable, minAvailable } = spec;
    if (minAvailable !== undefined && maxUnavailable !== undefined) {
      errors.push(invalid('spec', spec, 'minAvailable and maxUnavailable cannot be both set'));
    }
    validateCountOrPercent(errors, minAvailable, 'spec.minAvailable');
    validateAtMostAllPercent(errors, minAvailable, 'spec.minAvailable');
    validateCountOrPercent(errors, maxUnavailable, 'spec.maxUnavailable');
    validateAtMostAllPercent(errors, maxUnavailable, 'spec.maxUnavailable');
    validateLabelSelector(errors, spec.selector, 'spec.selector');
    validateSupported(
      errors,
      spec.unhealthyPodEvictionPolicy,
      ['AlwaysAllow', 'IfHealthyBudget'],
      'spec.unhealthyPodEvictionPolicy',
    );
  },
  validateStatus: (errors, { status }) => {
    validateConditions(errors, status?.conditions, 'status.conditions');
    for (const counter of counters) {
      validateNonNegative(errors, status?.[counter], `status.${counter}`);
    }
  },
  columns: [
    nameColumn,
    text('Min Available', ({ spec }) => String(spec?.minAvailable ?? 'N/A')),
    text('Max Unavailable', ({ spec }) => String(spec?.maxUnavailable ?? 'N/A')),
    count('Allowed Disruptions', ({ status }) => status?.disruptionsAllowed),
    ageColumn,
  ],
});
