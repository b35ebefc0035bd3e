// Upstream: pkg/apis/core/validation/validation.go, validateLocalDescendingPath.
import { type ErrorList, invalid } from './errors.ts';

/** A relative path without '..', so it cannot leave its root. */
export function validateDescendingPath(errors: ErrorList, value: string, path: string): void {
  if (value.startsWith('/')) {
    errors.push(invalid(path, value, 'must be a relative path'));
  }
  validateNoBacksteps(errors, value, path);
}

export function validateNoBacksteps(errors: ErrorList, value: string, path: string): void {
  if (hasBackstep(value)) {
    errors.push(invalid(path, value, "must not contain '..'"));
  }
}

export function hasBackstep(value: string): boolean {
  return value.includes('..') && value.split('/').includes('..');
}

/** Like {@link validateDescendingPath}, but names that begin with '..' are reserved for the kubelet's symlinks. */
export function validateNonReservedPath(errors: ErrorList, value: string, path: string): void {
  validateDescendingPath(errors, value, path);
  if (value.startsWith('..') && !value.startsWith('../')) {
    errors.push(invalid(path, value, "must not start with '..'"));
  }
}
