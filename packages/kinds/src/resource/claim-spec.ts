// What a claim asks for.
import type {
  DeviceClaim,
  DeviceClassConfiguration,
  DeviceConstraint,
  DeviceRequest,
  DeviceSelector,
  DeviceToleration,
  ExactDeviceRequest,
} from '@wherry/api';
import { compileDeviceSelector } from '@wherry/cel';
import { checkCsiDriverName } from '../core/volume/sources.ts';
import {
  checkDnsLabel,
  checkDnsSubdomain,
  checkLabelName,
  checkName,
  checkRequired,
  checkSupported,
} from '../validation/common.ts';
import { type Findings, forbidden, invalid, notSupported, required, tooLong } from '../validation/errors.ts';
import { labelValue } from '../validation/names.ts';
import { checkList, checkSet } from './lists.ts';
import { checkFullAttributeName } from './names.ts';

export const requestsMax = 32;
export const configsMax = 32;
const constraintsMax = 32;
const alternativesMax = 8;
const selectorsMax = 32;
const expressionLengthMax = 10 * 1024;
const parametersLengthMax = 10 * 1024;
export const taintEffects = ['NoExecute', 'NoSchedule'];

/** Names of requests; below those that leave a choice, the names of their alternatives. */
export type RequestNames = ReadonlyMap<string, ReadonlySet<string>>;

export function requestNamesOf(claim: DeviceClaim | undefined): RequestNames {
  return new Map(
    (claim?.requests ?? []).map(({ name, firstAvailable = [] }) => [
      name,
      new Set(firstAvailable.map((alternative) => alternative.name)),
    ]),
  );
}

export function checkDeviceClaim(findings: Findings, claim: DeviceClaim | undefined, path: string): void {
  const names = requestNamesOf(claim);
  checkSet(findings, claim?.requests, requestsMax, `${path}.requests`, checkRequest, ({ name }) => name, 'name');
  checkList(findings, claim?.constraints, constraintsMax, `${path}.constraints`, (_findings, constraint, at) =>
    checkConstraint(findings, constraint, names, at),
  );
  checkList(findings, claim?.config, configsMax, `${path}.config`, (_findings, config, at) => {
    checkRequestReferences(findings, config.requests, names, `${at}.requests`);
    checkConfiguration(findings, config, at);
  });
}

export function checkRequestReferences(
  findings: Findings,
  references: readonly string[] | undefined,
  names: RequestNames,
  path: string,
): void {
  const check = (_findings: Findings, reference: string, at: string) =>
    checkRequestReference(findings, reference, names, at);
  checkSet(findings, references, requestsMax, path, check, (reference) => reference);
}

/** `request`, or `request/alternative`. */
export function checkRequestReference(findings: Findings, reference: string, names: RequestNames, path: string): void {
  const detail =
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";
  const [request = '', alternative, ...more] = reference.split('/');
  if (more.length > 0) {
    findings.push(invalid(path, reference, detail));
    return;
  }
  checkDnsLabel(findings, request, path);
  if (alternative !== undefined) checkDnsLabel(findings, alternative, path);
  const alternatives = names.get(request);
  if (alternatives === undefined || (alternative !== undefined && !alternatives.has(alternative))) {
    findings.push(invalid(path, reference, detail));
  }
}

export function checkSelectors(
  findings: Findings,
  selectors: readonly DeviceSelector[] | undefined,
  path: string,
): void {
  checkList(findings, selectors, selectorsMax, path, (_findings, { cel }, at) => {
    if (cel === undefined) findings.push(required(`${at}.cel`, ''));
    else if (cel.expression.length > expressionLengthMax) {
      findings.push(tooLong(`${at}.cel.expression`, '', expressionLengthMax));
    } else checkSelector(findings, cel.expression, `${at}.cel.expression`);
  });
}

function checkSelector(findings: Findings, expression: string, path: string): void {
  const selector = compileDeviceSelector(expression);
  if ('refusal' in selector) findings.push(invalid(path, expression, selector.refusal));
  if ('isTooComplex' in selector) findings.push(forbidden(path, 'too complex, exceeds cost limit'));
}

export function checkConfiguration(findings: Findings, { opaque }: DeviceClassConfiguration, path: string): void {
  if (opaque === undefined) {
    findings.push(required(`${path}.opaque`, ''));
    return;
  }
  checkCsiDriverName(findings, opaque.driver, `${path}.opaque.driver`);
  checkRawObject(findings, opaque.parameters, `${path}.opaque.parameters`, parametersLengthMax);
}

/** Whatever a driver understands, as long as it is a JSON object. */
export function checkRawObject(findings: Findings, value: unknown, path: string, lengthMax: number): void {
  if (value === undefined || value === null) findings.push(required(path, ''));
  else if (JSON.stringify(value).length > lengthMax) findings.push(tooLong(path, '', lengthMax));
  else if (typeof value !== 'object' || Array.isArray(value)) {
    findings.push(invalid(path, '<value omitted>', 'must be a valid JSON object'));
  }
}

export function checkTolerations(
  findings: Findings,
  tolerations: readonly DeviceToleration[] | undefined,
  path: string,
): void {
  for (const [index, toleration] of (tolerations ?? []).entries()) {
    checkToleration(findings, toleration, `${path}[${index}]`);
  }
}

function checkToleration(findings: Findings, toleration: DeviceToleration, path: string): void {
  const { effect, key = '', operator = '', value = '' } = toleration;
  if (key !== '') checkLabelName(findings, key, `${path}.key`);
  switch (operator) {
    case 'Exists':
      if (value !== '') findings.push(invalid(`${path}.value`, value, 'must be empty for operator `Exists`'));
      break;
    case 'Equal':
      checkName(findings, labelValue, value, `${path}.value`);
      break;
    default:
      if (checkRequired(findings, operator, `${path}.operator`)) {
        findings.push(notSupported(`${path}.operator`, operator, ['Equal', 'Exists']));
      }
  }
  if (effect) checkSupported(findings, effect, taintEffects, `${path}.effect`);
}

function checkRequest(findings: Findings, request: DeviceRequest, path: string): void {
  checkDnsLabel(findings, request.name, `${path}.name`);
  const { exactly, firstAvailable = [] } = request;
  if (exactly !== undefined) checkAllocation(findings, exactly, `${path}.exactly`);
  if (firstAvailable.length > 0) {
    const check: typeof checkRequest = (_findings, alternative, at) => {
      checkDnsLabel(findings, alternative.name, `${at}.name`);
      checkAllocation(findings, alternative as unknown as ExactDeviceRequest, at);
    };
    checkSet(
      findings,
      firstAvailable as readonly DeviceRequest[],
      alternativesMax,
      `${path}.firstAvailable`,
      check,
      ({ name }) => name,
      'name',
    );
  }
  const rule = 'exactly one of `exactly` or `firstAvailable` is required';
  if (exactly === undefined && firstAvailable.length === 0) {
    findings.push(required(path, rule));
  } else if (exactly !== undefined && firstAvailable.length > 0) {
    findings.push(invalid(path, null, `${rule}, but multiple fields are set`));
  }
}

function checkAllocation(findings: Findings, request: ExactDeviceRequest, path: string): void {
  const { allocationMode = '', count = 0 } = request;
  if (checkRequired(findings, request.deviceClassName, `${path}.deviceClassName`)) {
    checkDnsSubdomain(findings, request.deviceClassName, `${path}.deviceClassName`);
  }
  checkSelectors(findings, request.selectors, `${path}.selectors`);
  if (allocationMode === 'All') {
    const detail = "must not be specified when allocationMode is 'All'";
    if (count !== 0) findings.push(invalid(`${path}.count`, count, detail));
  } else if (allocationMode === 'ExactCount') {
    if (count <= 0) findings.push(invalid(`${path}.count`, count, 'must be greater than zero'));
  } else {
    findings.push(notSupported(`${path}.allocationMode`, allocationMode, ['All', 'ExactCount']));
  }
  checkTolerations(findings, request.tolerations, `${path}.tolerations`);
}

function checkConstraint(findings: Findings, constraint: DeviceConstraint, names: RequestNames, path: string): void {
  checkRequestReferences(findings, constraint.requests, names, `${path}.requests`);
  const { distinctAttribute, matchAttribute } = constraint;
  if (matchAttribute !== undefined) checkFullAttributeName(findings, matchAttribute, `${path}.matchAttribute`);
  else if (distinctAttribute !== undefined) {
    checkFullAttributeName(findings, distinctAttribute, `${path}.distinctAttribute`);
  } else {
    // Upstream's words, though there are none set.
    const rule = 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set';
    findings.push(required(path, rule));
  }
}
