// Expands `$(VAR)` in commands, arguments and values. `$$` is a literal `$`, and an unknown name stays as written.
import { ContainerConfigError } from './container-config-error.ts';

type LookUp = (name: string) => string | undefined;

/**
 * Linux's limit for the arguments and environment of a process. Values that refer to each other could otherwise grow
 * exponentially.
 */
const EXPANDED_CHARS_MAX = 6 << 20;

/** @throws ContainerConfigError above the limit */
export function checkExpandedSize(chars: number): void {
  if (chars <= EXPANDED_CHARS_MAX) {
    return;
  }
  throw new ContainerConfigError(`environment or arguments are longer than ${EXPANDED_CHARS_MAX} characters`);
}

/** @throws ContainerConfigError when the result is too long */
export function expand(text: string, lookUp: LookUp): string {
  // No reference begins behind the last parenthesis: searching for its end from each `$(` would take quadratic time.
  const end = text.lastIndexOf(')') + 1;
  let chars = 0;
  const head = text.slice(0, end).replace(/\$\$|\$\(([^)]*)\)/g, (written, name: string | undefined) => {
    const value = name === undefined ? '$' : (lookUp(name) ?? written);
    chars += value.length;
    checkExpandedSize(chars);
    return value;
  });
  return head + text.slice(end).replaceAll('$$', () => '$');
}

/** @throws ContainerConfigError when the results together are too long */
export function expandAll(texts: readonly string[], lookUp: LookUp): readonly string[] {
  let chars = 0;
  return texts.map((text) => {
    const value = expand(text, lookUp);
    chars += value.length;
    checkExpandedSize(chars);
    return value;
  });
}
