import { checkLabelName } from '../validation/common.ts';
import { duplicate, type Findings, invalid } from '../validation/errors.ts';
import { checkList } from './lists.ts';

const conditionsMax = 4;

interface BindingConditions {
  readonly bindingConditions?: readonly string[];
  readonly bindingFailureConditions?: readonly string[];
}

/** What a device must report before its pod is bound, and what means that it never will: both or neither. */
export function checkBindingConditions(findings: Findings, device: BindingConditions, path: string): void {
  const { bindingConditions: good = [], bindingFailureConditions: bad = [] } = device;
  const [goodPath, badPath] = [`${path}.bindingConditions`, `${path}.bindingFailureConditions`];
  checkList(findings, good, conditionsMax, goodPath, checkLabelName);
  checkList(findings, bad, conditionsMax, badPath, checkLabelName);
  checkDuplicates(findings, good, goodPath);
  for (const [index, condition] of bad.entries()) {
    if (bad.indexOf(condition) < index) findings.push(duplicate(`${badPath}[${index}]`, condition));
    if (good.includes(condition)) {
      const detail = 'bindingFailureConditions must not overlap with bindingConditions';
      findings.push(invalid(`${badPath}[${index}]`, condition, detail));
    }
  }
  if (good.length === 0 && bad.length > 0) {
    findings.push(invalid(goodPath, good, 'bindingConditions are required to use bindingFailureConditions'));
  }
  if (bad.length === 0 && good.length > 0) {
    findings.push(invalid(badPath, bad, 'bindingFailureConditions are required to use bindingConditions'));
  }
}

function checkDuplicates(findings: Findings, names: readonly string[], path: string): void {
  for (const [index, name] of names.entries()) {
    if (names.indexOf(name) < index) findings.push(duplicate(`${path}[${index}]`, name));
  }
}
