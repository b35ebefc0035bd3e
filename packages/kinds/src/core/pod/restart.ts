// Upstream: pkg/apis/core/validation/validation.go, validateContainerRestartPolicy.
import type { Container, ContainerRestartRule } from '@wherry/api';
import { type ErrorList, required, tooMany } from '../../validation/errors.ts';
import { validateSupported } from '../../validation/fields.ts';

const policies = ['Always', 'Never', 'OnFailure'];
const RULES_MAX = 20;
const EXIT_CODES_MAX = 255;

/** Validates a container's `restartPolicy` and `restartPolicyRules`. */
export function validateRestartPolicy(
  errors: ErrorList,
  container: Container,
  role: 'regular' | 'init',
  path: string,
): void {
  const { restartPolicy, restartPolicyRules = [] } = container;
  validateSupported(errors, restartPolicy, policies, `${path}.restartPolicy`);
  if (restartPolicyRules.length === 0) {
    return;
  }
  const at = `${path}.restartPolicyRules`;
  if (restartPolicy === undefined) {
    errors.push(required(`${path}.restartPolicy`, 'must specify restartPolicy when restart rules are used'));
    if (role === 'init') {
      return;
    }
  }
  if (restartPolicyRules.length > RULES_MAX) {
    errors.push(tooMany(at, restartPolicyRules.length, RULES_MAX));
  }
  for (const [index, rule] of restartPolicyRules.entries()) {
    validateRule(errors, rule, `${at}[${index}]`);
  }
}

function validateRule(errors: ErrorList, rule: ContainerRestartRule, path: string): void {
  validateSupported(errors, rule.action ?? '', ['Restart', 'RestartAllContainers'], `${path}.action`);
  const { exitCodes } = rule;
  if (exitCodes === undefined) {
    errors.push(required(`${path}.exitCodes`, 'must be specified'));
    return;
  }
  validateSupported(errors, exitCodes.operator, ['In', 'NotIn'], `${path}.exitCodes.operator`);
  const count = exitCodes.values?.length ?? 0;
  if (count > EXIT_CODES_MAX) {
    errors.push(tooMany(`${path}.exitCodes.values`, count, EXIT_CODES_MAX));
  }
}
