import { type Findings, invalid } from './errors.ts';

/** A path below some root: relative, and never climbing out of it. */
export function checkDescendingPath(findings: Findings, value: string, path: string): void {
  if (value.startsWith('/')) findings.push(invalid(path, value, 'must be a relative path'));
  checkNoBacksteps(findings, value, path);
}

export function checkNoBacksteps(findings: Findings, value: string, path: string): void {
  if (hasBackstep(value)) findings.push(invalid(path, value, "must not contain '..'"));
}

export function hasBackstep(value: string): boolean {
  return value.includes('..') && value.split('/').includes('..');
}

/** As {@link checkDescendingPath}; names beginning with '..' belong to the kubelet's own symlinks. */
export function checkNonReservedPath(findings: Findings, value: string, path: string): void {
  checkDescendingPath(findings, value, path);
  if (value.startsWith('..') && !value.startsWith('../')) {
    findings.push(invalid(path, value, "must not start with '..'"));
  }
}
