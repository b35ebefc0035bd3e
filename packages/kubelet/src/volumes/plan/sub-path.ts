import type { VolumeMount } from '@wherry/api';
import { ContainerConfigError } from '../../podspec/environment.ts';
import { expand } from '../../podspec/expand.ts';

/**
 * The mount's subPath, or its expanded subPathExpr.
 * @throws ContainerConfigError with upstream's message
 */
export function subPathOf(
  { subPath, subPathExpr }: VolumeMount,
  lookUp: (name: string) => string | undefined,
): string | undefined {
  const missing = new Set<string>();
  const known = (name: string): string => {
    const value = lookUp(name) ?? '';
    if (value === '') {
      missing.add(name);
    }
    return value;
  };
  const sub = subPathExpr ? expand(subPathExpr, known) : subPath;
  if (missing.size > 0) {
    throw new ContainerConfigError(`missing value for ${[...missing].sort().join(', ')}`);
  }
  if (sub?.startsWith('/')) {
    throw new ContainerConfigError(`error SubPath \`${sub}\` must not be an absolute path`);
  }
  if (sub?.split('/').includes('..')) {
    throw new ContainerConfigError(`unable to provision SubPath \`${sub}\`: must not contain '..'`);
  }
  return sub;
}
