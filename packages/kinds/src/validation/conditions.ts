// metav1.Condition, which newer kinds keep in their status.
import type { Condition } from '@wherry/api';
import { checkLabelName, checkRequired, checkSupported } from './common.ts';
import { duplicate, type Findings, invalid, required, tooLong } from './errors.ts';

const statuses = ['False', 'True', 'Unknown'];
const reasonLengthMax = 1024;
const messageLengthMax = 32 * 1024;
const reasonPattern = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?';
const reason = new RegExp(`^${reasonPattern}$`);
const badReason = `a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '${reasonPattern}')`;

export function checkConditions(findings: Findings, conditions: readonly Condition[] | undefined, path: string): void {
  const types = new Set<string>();
  for (const [index, condition] of (conditions ?? []).entries()) {
    const at = `${path}[${index}]`;
    if (types.has(condition.type)) findings.push(duplicate(`${at}.type`, condition.type));
    types.add(condition.type);
    checkCondition(findings, condition, at);
  }
}

function checkCondition(findings: Findings, condition: Condition, path: string): void {
  checkLabelName(findings, condition.type, `${path}.type`);
  checkSupported(findings, condition.status, statuses, `${path}.status`);
  const generation = condition.observedGeneration ?? 0;
  if (generation < 0) {
    findings.push(invalid(`${path}.observedGeneration`, generation, 'must be greater than or equal to zero'));
  }
  if (!condition.lastTransitionTime) findings.push(required(`${path}.lastTransitionTime`, 'must be set'));
  if (checkRequired(findings, condition.reason, `${path}.reason`, 'must be set')) {
    if (!reason.test(condition.reason)) findings.push(invalid(`${path}.reason`, condition.reason, badReason));
    if (condition.reason.length > reasonLengthMax) findings.push(tooLong(`${path}.reason`, '', reasonLengthMax));
  }
  if (condition.message.length > messageLengthMax) findings.push(tooLong(`${path}.message`, '', messageLengthMax));
}
