// The spec of a ResourceClaim: requests, constraints and configuration.
// Upstream: pkg/apis/resource/validation/validation.go, validateDeviceClaim.

import type {
  DeviceClaim,
  DeviceClassConfiguration,
  DeviceConstraint,
  DeviceRequest,
  DeviceSelector,
  DeviceSubRequest,
  DeviceToleration,
  ExactDeviceRequest,
} from '@wherry/api';
import { compileDeviceSelector } from '@wherry/cel';
import { utf8Length } from '@wherry/formats';
import { validateDeclaredDriverName } from '../core/volume/sources.ts';
import { type ErrorList, forbidden, invalid, notSupported, required, tooLong } from '../validation/errors.ts';
import {
  validateDnsLabel,
  validateQualifiedName,
  validateRequired,
  validateSupported,
  validateWith,
} from '../validation/fields.ts';
import { dns1123Subdomain, labelValue, longName } from '../validation/names.ts';
import { validateList, validateSet } from './lists.ts';
import { validateFullAttributeName } from './names.ts';

export const REQUESTS_MAX = 32;
export const CONFIGS_MAX = 32;
const CONSTRAINTS_MAX = 32;
const SUBREQUESTS_MAX = 8;
const SELECTORS_MAX = 32;
const EXPRESSION_LENGTH_MAX = 10 * 1024;
const PARAMETERS_LENGTH_MAX = 10 * 1024;
export const taintEffects = ['NoExecute', 'NoSchedule', 'None'];

/** Each request's name, with the names of its subrequests (`firstAvailable`). */
export type RequestNames = ReadonlyMap<string, ReadonlySet<string>>;

export function collectRequestNames(claim: DeviceClaim | undefined): RequestNames {
  return new Map(
    (claim?.requests ?? []).map(({ name, firstAvailable = [] }) => [
      name,
      new Set(firstAvailable.map((subrequest) => subrequest.name)),
    ]),
  );
}

export function validateDeviceClaim(errors: ErrorList, claim: DeviceClaim | undefined, path: string): void {
  const names = collectRequestNames(claim);
  validateSet(
    errors,
    claim?.requests,
    REQUESTS_MAX,
    `${path}.requests`,
    validateRequest,
    ({ name }) => name,
    'declared',
  );
  validateList(errors, claim?.constraints, CONSTRAINTS_MAX, `${path}.constraints`, (_errors, constraint, at) =>
    validateConstraint(errors, constraint, names, at),
  );
  validateList(errors, claim?.config, CONFIGS_MAX, `${path}.config`, (_errors, config, at) => {
    validateRequestReferences(errors, config.requests, names, `${at}.requests`);
    validateConfiguration(errors, config, at);
  });
}

export function validateRequestReferences(
  errors: ErrorList,
  references: readonly string[] | undefined,
  names: RequestNames,
  path: string,
): void {
  const validate = (_errors: ErrorList, reference: string, at: string) =>
    validateRequestReference(errors, reference, names, at);
  validateSet(errors, references, REQUESTS_MAX, path, validate, (reference) => reference);
}

/** A reference is `request` or `request/subrequest`. */
export function validateRequestReference(
  errors: ErrorList,
  reference: string,
  names: RequestNames,
  path: string,
): void {
  const detail =
    "must be the name of a request in the claim or the name of a request and a subrequest separated by '/'";
  const [request = '', subrequest, ...more] = reference.split('/');
  if (more.length > 0) {
    errors.push(invalid(path, reference, detail));
    return;
  }
  validateDnsLabel(errors, request, path);
  if (subrequest !== undefined) {
    validateDnsLabel(errors, subrequest, path);
  }
  const subrequests = names.get(request);
  if (subrequests === undefined || (subrequest !== undefined && !subrequests.has(subrequest))) {
    errors.push(invalid(path, reference, detail));
  }
}

export function validateSelectors(
  errors: ErrorList,
  selectors: readonly DeviceSelector[] | undefined,
  path: string,
): void {
  validateList(errors, selectors, SELECTORS_MAX, path, (_errors, { cel }, at) => {
    if (cel === undefined) {
      errors.push(required(`${at}.cel`));
    } else if (utf8Length(cel.expression) > EXPRESSION_LENGTH_MAX) {
      errors.push(tooLong(`${at}.cel.expression`, EXPRESSION_LENGTH_MAX));
    } else {
      validateSelector(errors, cel.expression, `${at}.cel.expression`);
    }
  });
}

function validateSelector(errors: ErrorList, expression: string, path: string): void {
  const selector = compileDeviceSelector(expression);
  if ('error' in selector) {
    errors.push(invalid(path, expression, selector.error));
  }
  if ('isTooComplex' in selector) {
    errors.push(forbidden(path, 'too complex, exceeds cost limit'));
  }
}

export function validateConfiguration(errors: ErrorList, { opaque }: DeviceClassConfiguration, path: string): void {
  if (opaque === undefined) {
    errors.push(required(`${path}.opaque`));
    return;
  }
  validateDeclaredDriverName(errors, opaque.driver, `${path}.opaque.driver`);
  validateRawObject(errors, opaque.parameters, `${path}.opaque.parameters`, PARAMETERS_LENGTH_MAX);
}

/** Opaque driver data: any JSON object of limited length. */
export function validateRawObject(errors: ErrorList, value: unknown, path: string, lengthMax: number): void {
  if (value === undefined || value === null) {
    errors.push(required(path));
  } else if (utf8Length(JSON.stringify(value)) > lengthMax) {
    errors.push(tooLong(path, lengthMax));
  } else if (typeof value !== 'object' || Array.isArray(value)) {
    errors.push(invalid(path, '<value omitted>', 'must be a valid JSON object'));
  }
}

export function validateTolerations(
  errors: ErrorList,
  tolerations: readonly DeviceToleration[] | undefined,
  path: string,
): void {
  for (const [index, toleration] of (tolerations ?? []).entries()) {
    validateToleration(errors, toleration, `${path}[${index}]`);
  }
}

function validateToleration(errors: ErrorList, toleration: DeviceToleration, path: string): void {
  const { effect, key = '', operator = '', value = '' } = toleration;
  if (key !== '') {
    validateQualifiedName(errors, key, `${path}.key`);
  }
  switch (operator) {
    case 'Exists':
      if (value !== '') {
        errors.push(invalid(`${path}.value`, value, 'must be empty for operator `Exists`'));
      }
      break;
    case 'Equal':
      validateWith(errors, labelValue, value, `${path}.value`);
      break;
    default:
      if (validateRequired(errors, operator, `${path}.operator`)) {
        errors.push(notSupported(`${path}.operator`, operator, ['Equal', 'Exists']));
      }
  }
  if (effect) {
    validateSupported(errors, effect, taintEffects, `${path}.effect`);
  }
}

function validateRequest(errors: ErrorList, request: DeviceRequest, path: string): void {
  validateDnsLabel(errors, request.name, `${path}.name`);
  const { exactly, firstAvailable = [] } = request;
  const rule = 'exactly one of `exactly` or `firstAvailable` is required';
  if (exactly === undefined && firstAvailable.length === 0) {
    errors.push(required(path, rule));
  } else if (exactly === undefined) {
    const at = `${path}.firstAvailable`;
    validateSet(errors, firstAvailable, SUBREQUESTS_MAX, at, validateSubrequest, ({ name }) => name, 'declared');
  } else if (firstAvailable.length === 0) {
    validateAllocation(errors, exactly, `${path}.exactly`);
  } else {
    errors.push(invalid(path, null, `${rule}, but multiple fields are set`));
  }
}

function validateSubrequest(errors: ErrorList, subrequest: DeviceSubRequest, path: string): void {
  validateDnsLabel(errors, subrequest.name, `${path}.name`);
  validateAllocation(errors, subrequest, path, longName);
}

function validateAllocation(
  errors: ErrorList,
  request: ExactDeviceRequest,
  path: string,
  classNameRule = dns1123Subdomain,
): void {
  const { allocationMode = '', count = 0 } = request;
  if (validateRequired(errors, request.deviceClassName, `${path}.deviceClassName`)) {
    validateWith(errors, classNameRule, request.deviceClassName, `${path}.deviceClassName`);
  }
  validateSelectors(errors, request.selectors, `${path}.selectors`);
  if (allocationMode === 'All') {
    const detail = "must not be specified when allocationMode is 'All'";
    if (count !== 0) {
      errors.push(invalid(`${path}.count`, count, detail));
    }
  } else if (allocationMode === 'ExactCount') {
    if (count <= 0) {
      errors.push(invalid(`${path}.count`, count, 'must be greater than zero'));
    }
  } else {
    errors.push(notSupported(`${path}.allocationMode`, allocationMode, ['All', 'ExactCount']));
  }
  validateTolerations(errors, request.tolerations, `${path}.tolerations`);
}

function validateConstraint(errors: ErrorList, constraint: DeviceConstraint, names: RequestNames, path: string): void {
  validateRequestReferences(errors, constraint.requests, names, `${path}.requests`);
  const { distinctAttribute, matchAttribute } = constraint;
  if (matchAttribute !== undefined) {
    validateFullAttributeName(errors, matchAttribute, `${path}.matchAttribute`);
  }
  if (distinctAttribute !== undefined) {
    validateFullAttributeName(errors, distinctAttribute, `${path}.distinctAttribute`);
  } else if (matchAttribute === undefined) {
    // This is upstream's message, although no field is set.
    const rule = 'exactly one of "matchAttribute" or "distinctAttribute" is required, but multiple fields are set';
    errors.push(required(path, rule));
  }
}
