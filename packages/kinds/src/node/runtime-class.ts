// Upstream: pkg/apis/node/validation/validation.go.
import type { RuntimeClass } from '@wherry/api';
import { validateOverhead } from '../core/pod/resources.ts';
import { validateTolerations } from '../core/scheduling/constraints.ts';
import { nodeLabelWarning } from '../core/scheduling/node-labels.ts';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { declared, duplicate, type ErrorList, immutable, required } from '../validation/errors.ts';
import { validateLabels, validateWith } from '../validation/fields.ts';
import { dns1123Label, type NameRule, shortName } from '../validation/names.ts';

export const runtimeClassStrategy = defineStrategy<RuntimeClass>({
  allowCreateOnUpdate: true,
  allowUnqualifiedFinalizers: true,
  allowUnconditionalUpdate: false,
  validateObject: (errors, runtimeClass) => {
    validateOverhead(errors, runtimeClass.overhead?.podFixed, 'overhead');
    validateLabels(errors, runtimeClass.scheduling?.nodeSelector, 'scheduling.nodeSelector');
    const { tolerations = [] } = runtimeClass.scheduling ?? {};
    validateTolerations(errors, tolerations, 'scheduling.tolerations');
    const seen = new Set<string>();
    for (const [index, toleration] of tolerations.entries()) {
      const { key = '', operator = '', value = '', effect = '' } = toleration;
      const identity = JSON.stringify([key, operator, value, effect]);
      if (seen.has(identity)) {
        errors.push(duplicate(`scheduling.tolerations[${index}]`, toleration));
      }
      seen.add(identity);
    }
  },
  validateCreate: (errors, { handler }) => validateHandler(errors, handler, shortName),
  validateChange: (errors, next, old) => {
    if (next.handler !== old.handler) {
      errors.push(immutable('handler'));
      // That error ends upstream's declared rules for the field, so the format is that of its handwritten ones.
      validateHandler(errors, next.handler, dns1123Label);
    }
  },
  warnings: ({ scheduling }) =>
    Object.keys(scheduling?.nodeSelector ?? {}).flatMap((key) => {
      const advice = nodeLabelWarning(key);
      return advice === undefined ? [] : [`scheduling.nodeSelector: ${advice}`];
    }),
  columns: [nameColumn, text('Handler', (runtimeClass) => runtimeClass.handler), ageColumn],
});

function validateHandler(errors: ErrorList, handler: string | undefined, rule: NameRule): void {
  if (handler) {
    validateWith(errors, rule, handler, 'handler');
  } else {
    errors.push(declared(required('handler')));
  }
}
