// Upstream: pkg/apis/node/validation/validation.go.
import { type RuntimeClass, resources } from '@wherry/api';
import { validateOverhead } from '../core/pod/resources.ts';
import { validateTolerations } from '../core/scheduling/constraints.ts';
import { nodeLabelWarning } from '../core/scheduling/node-labels.ts';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';
import { schemaOf } from '../validation/equality.ts';
import { duplicate } from '../validation/errors.ts';
import { validateImmutable, validateLabels, validateWith } from '../validation/fields.ts';
import { dns1123Label } from '../validation/names.ts';

export const runtimeClassStrategy = defineStrategy<RuntimeClass>({
  allowCreateOnUpdate: true,
  allowUnqualifiedFinalizers: true,
  allowUnconditionalUpdate: false,
  validateObject: (errors, runtimeClass) => {
    validateWith(errors, dns1123Label, runtimeClass.handler, 'handler');
    validateOverhead(errors, runtimeClass.overhead?.podFixed, 'overhead');
    validateLabels(errors, runtimeClass.scheduling?.nodeSelector, 'scheduling.nodeSelector');
    const { tolerations = [] } = runtimeClass.scheduling ?? {};
    validateTolerations(errors, tolerations, 'scheduling.tolerations');
    const seen = new Set<string>();
    for (const [index, toleration] of tolerations.entries()) {
      const { key = '', operator = '', value = '', effect = '' } = toleration;
      const identity = JSON.stringify([key, operator, value, effect]);
      if (seen.has(identity)) errors.push(duplicate(`scheduling.tolerations[${index}]`, toleration));
      seen.add(identity);
    }
  },
  validateChange: (errors, next, old) => {
    validateImmutable(
      errors,
      schemaOf(resources.runtimeclasses).field('handler'),
      next.handler,
      old.handler,
      'handler',
    );
  },
  warnings: ({ scheduling }) =>
    Object.keys(scheduling?.nodeSelector ?? {}).flatMap((key) => {
      const advice = nodeLabelWarning(key);
      return advice === undefined ? [] : [`scheduling.nodeSelector: ${advice}`];
    }),
  columns: [nameColumn, text('Handler', (runtimeClass) => runtimeClass.handler), ageColumn],
});
