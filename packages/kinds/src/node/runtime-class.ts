import type { RuntimeClass } from '@wherry/api';
import { checkOverhead } from '../core/pod/resources.ts';
import { checkTolerations } from '../core/scheduling/constraints.ts';
import { nodeLabelWarning } from '../core/scheduling/node-labels.ts';
import { ageColumn, nameColumn, text } from '../strategy/columns.ts';
import { strategyOf } from '../strategy/define.ts';
import { checkImmutable, checkLabels, checkName } from '../validation/common.ts';
import { duplicate } from '../validation/errors.ts';
import { asPrefix, dns1123Label, dns1123Subdomain } from '../validation/names.ts';

export const runtimeClassStrategy = strategyOf<RuntimeClass>({
  validateName: asPrefix(dns1123Subdomain),
  allowUnqualifiedFinalizers: true,
  allowUnconditionalUpdate: false,
  check: (findings, runtimeClass) => {
    checkName(findings, dns1123Label, runtimeClass.handler, 'handler');
    checkOverhead(findings, runtimeClass.overhead?.podFixed, 'overhead');
    checkLabels(findings, runtimeClass.scheduling?.nodeSelector, 'scheduling.nodeSelector');
    const { tolerations = [] } = runtimeClass.scheduling ?? {};
    const seen = new Set<string>();
    for (const [index, toleration] of tolerations.entries()) {
      const { key = '', operator = '', value = '', effect = '', tolerationSeconds } = toleration;
      const identity = JSON.stringify([key, operator, value, effect, tolerationSeconds]);
      if (seen.has(identity)) findings.push(duplicate(`scheduling.tolerations[${index}]`, toleration));
      seen.add(identity);
    }
    checkTolerations(findings, tolerations, 'scheduling.tolerations.tolerations');
  },
  checkUpdate: (findings, next, old) => {
    checkImmutable(findings, next.handler, old.handler, 'handler');
  },
  warnings: ({ scheduling }) =>
    Object.keys(scheduling?.nodeSelector ?? {}).flatMap((key) => {
      const advice = nodeLabelWarning(key);
      return advice === undefined ? [] : [`scheduling.nodeSelector: ${advice}`];
    }),
  columns: [nameColumn, text('Handler', (runtimeClass) => runtimeClass.handler), ageColumn],
});
