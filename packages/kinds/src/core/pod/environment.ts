// Upstream: pkg/apis/core/validation/validation.go, ValidateEnv, ValidateEnvFrom.
import type { EnvFromSource, EnvVar, EnvVarSource, FileKeySelector, PodSpec } from '@wherry/api';
import { type ErrorList, invalid, notFound } from '../../validation/errors.ts';
import { validateDnsLabel, validateDnsSubdomain, validateRequired, validateWith } from '../../validation/fields.ts';
import { envVarName } from '../../validation/names.ts';
import { validateNoBacksteps } from '../../validation/paths.ts';
import { validateKeySelector, validateObjectField, validateResourceField } from './value-selectors.ts';
import { type AnyContainer, eachContainer, someContainer } from './visit-containers.ts';

const NO_SOURCE =
  'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`';
const SEVERAL_SOURCES = 'may not have more than one field specified at a time';

export function validateEnvironment(errors: ErrorList, variables: readonly EnvVar[] | undefined, path: string): void {
  if (variables === undefined) {
    return;
  }
  for (let i = 0; i < variables.length; i++) {
    const variable = variables[i];
    if (variable === undefined) {
      continue;
    }
    // Most variables are valid plain values, so the path is built only when it is needed.
    const messages = envVarName(variable.name);
    if (messages.length > 0 && validateRequired(errors, variable.name, `${path}[${i}].name`)) {
      validateWith(errors, envVarName, variable.name, `${path}[${i}].name`);
    }
    if (variable.valueFrom !== undefined) {
      validateSource(errors, variable.valueFrom, variable.value ?? '', `${path}[${i}].valueFrom`);
    }
  }
}

export function validateEnvironmentFrom(
  errors: ErrorList,
  sources: readonly EnvFromSource[] | undefined,
  path: string,
): void {
  if (sources === undefined) {
    return;
  }
  for (const [index, source] of sources.entries()) {
    const at = `${path}[${index}]`;
    if (source.prefix) {
      validateWith(errors, envVarName, source.prefix, `${at}.prefix`);
    }
    let count = 0;
    for (const field of ['configMapRef', 'secretRef'] as const) {
      const reference = source[field];
      if (reference === undefined) {
        continue;
      }
      count++;
      const name = reference.name ?? '';
      if (validateRequired(errors, name, `${at}.${field}.name`)) {
        // Upstream validates the name as a prefix here, so it may end in a hyphen.
        validateDnsSubdomain(errors, name.replace(/-$/, 'a'), `${at}.${field}.name`);
      }
    }
    if (count === 0) {
      errors.push(invalid(path, '', 'must specify one of: `configMapRef` or `secretRef`'));
    } else if (count > 1) {
      errors.push(invalid(path, '', SEVERAL_SOURCES));
    }
  }
}

function validateSource(errors: ErrorList, source: EnvVarSource, value: string, path: string): void {
  let count = 0;
  if (source.fieldRef !== undefined) {
    count++;
    validateObjectField(errors, source.fieldRef, 'environment', `${path}.fieldRef`);
  }
  if (source.resourceFieldRef !== undefined) {
    count++;
    validateResourceField(errors, source.resourceFieldRef, 'environment', `${path}.resourceFieldRef`);
  }
  if (source.configMapKeyRef !== undefined) {
    count++;
    validateKeySelector(errors, source.configMapKeyRef, `${path}.configMapKeyRef`);
  }
  if (source.secretKeyRef !== undefined) {
    count++;
    validateKeySelector(errors, source.secretKeyRef, `${path}.secretKeyRef`);
  }
  if (source.fileKeyRef !== undefined) {
    count++;
    validateFileKey(errors, source.fileKeyRef, `${path}.fileKeyRef`);
  }
  if (count === 0) {
    errors.push(invalid(path, '', NO_SOURCE));
  } else if (value !== '') {
    errors.push(invalid(path, '', 'may not be specified when `value` is not empty'));
  } else if (count > 1) {
    errors.push(invalid(path, '', SEVERAL_SOURCES));
  }
}

/** A `fileKeyRef` must refer to an emptyDir volume of the pod. */
export function validateFileKeyVolumes(errors: ErrorList, spec: PodSpec, path: string): void {
  const readsFiles = ({ env }: AnyContainer): boolean =>
    env?.some(({ valueFrom }) => valueFrom?.fileKeyRef !== undefined) === true;
  if (!someContainer(spec, readsFiles)) {
    return;
  }
  eachContainer(spec, path, (container, at) => {
    if (container.env === undefined) {
      return;
    }
    for (let i = 0; i < container.env.length; i++) {
      const name = container.env[i]?.valueFrom?.fileKeyRef?.volumeName;
      if (name === undefined) {
        continue;
      }
      const volume = spec.volumes?.find((other) => other.name === name);
      const field = `${at}.env[${i}].valueFrom.fileKeyRef.volumeName`;
      if (volume === undefined) {
        errors.push(notFound(field, name));
      } else if (volume.emptyDir === undefined) {
        errors.push(invalid(field, name, 'referenced volume must be of type emptyDir'));
      }
    }
  });
}

function validateFileKey(errors: ErrorList, selector: FileKeySelector, path: string): void {
  if (validateRequired(errors, selector.key, `${path}.key`)) {
    validateWith(errors, envVarName, selector.key, `${path}.key`);
  }
  if (validateRequired(errors, selector.volumeName, `${path}.volumeName`)) {
    validateDnsLabel(errors, selector.volumeName, `${path}.volumeName`);
  }
  if (validateRequired(errors, selector.path, `${path}.path`)) {
    validateNoBacksteps(errors, selector.path, `${path}.path`);
  }
}
