/** Splits a command line into arguments, honouring quotes as a shell does. Nothing is expanded. */
export function splitArguments(line: string): readonly string[] {
  const words = line.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, (_, double, single) => double ?? single));
}

/**
 * Replaces each `{{name}}` with the output saved under that name.
 * @throws Error for an unknown name
 */
export function substituteVariables(text: string, variables: ReadonlyMap<string, string>): string {
  return text.replace(/\{\{([a-z]+)\}\}/g, (_, name: string) => {
    const value = variables.get(name);
    if (value === undefined) throw new Error(`nothing is saved as "${name}"`);
    return value;
  });
}
