// Upstream: k8s.io/apiserver/pkg/cel/escaping.go.

const RESERVED = new Set(
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
);
const ESCAPES: Readonly<Record<string, string>> = {
  __: '__underscores__',
  '.': '__dot__',
  '-': '__dash__',
  '/': '__slash__',
};

/** Escapes a property name to a CEL identifier; undefined if it cannot be escaped. */
export function escapeProperty(name: string): string | undefined {
  if (!/^[A-Za-z_./-][A-Za-z0-9_./-]*$/.test(name)) {
    return undefined;
  }
  return RESERVED.has(name) ? `__${name}__` : name.replace(/__|[./-]/g, (found) => ESCAPES[found] as string);
}

export const isReserved = (name: string): boolean => RESERVED.has(name);

/** Whether a name is a valid, unreserved CEL identifier. */
export const isIdentifier = (name: string): boolean => /^[_a-zA-Z][_a-zA-Z0-9]*$/.test(name) && !RESERVED.has(name);
