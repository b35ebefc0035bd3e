import type { Container, ContainerRestartRule } from '@wherry/api';
import { checkSupported } from '../../validation/common.ts';
import { type Findings, forbidden, required, tooMany } from '../../validation/errors.ts';

const policies = ['Always', 'Never', 'OnFailure'];
const rulesMax = 20;
const exitCodesMax = 255;

/** A container's own restart policy and the exit codes that overrule it. */
export function checkRestartPolicy(
  findings: Findings,
  container: Container,
  role: 'regular' | 'init',
  path: string,
): void {
  const { restartPolicy, restartPolicyRules = [] } = container;
  checkSupported(findings, restartPolicy, policies, `${path}.restartPolicy`);
  if (restartPolicyRules.length === 0) return;
  const at = `${path}.restartPolicyRules`;
  if (role === 'init' && (restartPolicy === undefined || restartPolicy === 'Always')) {
    const detail = 'restartPolicyRules are not allowed for init containers with restart policy Always';
    if (restartPolicy !== undefined) findings.push(forbidden(at, detail));
    return;
  }
  if (restartPolicy === undefined) {
    findings.push(required(`${path}.restartPolicy`, 'must specify restartPolicy when restart rules are used'));
  }
  if (restartPolicyRules.length > rulesMax) findings.push(tooMany(at, restartPolicyRules.length, rulesMax));
  for (const [index, rule] of restartPolicyRules.entries()) checkRule(findings, rule, `${at}[${index}]`);
}

function checkRule(findings: Findings, rule: ContainerRestartRule, path: string): void {
  checkSupported(findings, rule.action ?? '', ['Restart'], `${path}.action`);
  const { exitCodes } = rule;
  if (exitCodes === undefined) {
    findings.push(required(`${path}.exitCodes`, 'must be specified'));
    return;
  }
  checkSupported(findings, exitCodes.operator, ['In', 'NotIn'], `${path}.exitCodes.operator`);
  const count = exitCodes.values?.length ?? 0;
  if (count > exitCodesMax) findings.push(tooMany(`${path}.exitCodes.values`, count, exitCodesMax));
}
