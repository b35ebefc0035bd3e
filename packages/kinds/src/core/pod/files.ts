// The files of ConfigMap, Secret, downward API and projected volumes: key or field, path and mode.
// Upstream: pkg/apis/core/validation/validation.go, validateKeyToPath, validateDownwardAPIVolumeFile.
import type { DownwardAPIVolumeFile, KeyToPath } from '@wherry/api';
import { type ErrorList, invalid, required } from '../../validation/errors.ts';
import { validateRequired } from '../../validation/fields.ts';
import { validateNonReservedPath } from '../../validation/paths.ts';
import { validateObjectField, validateResourceField } from './value-selectors.ts';

const FILE_MODE_MAX = 0o777;
const FILE_MODE_MESSAGE = 'must be a number between 0 and 0777 (octal), both inclusive';

export function validateMode(errors: ErrorList, mode: number | undefined, path: string): void {
  if (mode !== undefined && (mode < 0 || mode > FILE_MODE_MAX)) {
    errors.push(invalid(path, mode, FILE_MODE_MESSAGE));
  }
}

export function validateKeysToPaths(errors: ErrorList, items: readonly KeyToPath[] | undefined, path: string): void {
  for (const [index, item] of (items ?? []).entries()) {
    const at = `${path}[${index}]`;
    validateRequired(errors, item.key, `${at}.key`);
    if (validateRequired(errors, item.path, `${at}.path`)) {
      validateNonReservedPath(errors, item.path, `${at}.path`);
    }
    validateMode(errors, item.mode, `${at}.mode`);
  }
}

export function validateDownwardFile(errors: ErrorList, file: DownwardAPIVolumeFile, path: string): void {
  if (validateRequired(errors, file.path, `${path}.path`)) {
    validateNonReservedPath(errors, file.path, `${path}.path`);
  }
  if (file.fieldRef !== undefined) {
    validateObjectField(errors, file.fieldRef, 'volume', `${path}.fieldRef`);
    if (file.resourceFieldRef !== undefined) {
      const detail = 'fieldRef and resourceFieldRef can not be specified simultaneously';
      errors.push(invalid(path, 'resource', detail));
    }
  } else if (file.resourceFieldRef !== undefined) {
    validateResourceField(errors, file.resourceFieldRef, 'volume', `${path}.resourceFieldRef`);
  } else {
    errors.push(required(path, 'one of fieldRef and resourceFieldRef is required'));
  }
  validateMode(errors, file.mode, `${path}.mode`);
}
