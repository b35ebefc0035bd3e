// Parses the env files of `fileKeyRef` (KEP-3721). They have lines of NAME='value', a subset of POSIX shell syntax, so
// every reader gets the same values.
import { ContainerConfigError } from './environment.ts';

const blanks = /^[ \t]*/;

/**
 * The value of a variable; undefined if the file does not set it. Lines after the variable are not checked.
 * @throws ContainerConfigError with the number of the invalid line
 */
export function envFileValue(text: string, name: string): string | undefined {
  const lines = text.split('\n').map((line) => line.replace(/\r$/, ''));
  for (let at = 0; at < lines.length; at++) {
    const line = (lines[at] ?? '').replace(blanks, '');
    if (line === '' || line.startsWith('#')) {
      continue;
    }
    const refuse = (why: string, where = at) => invalidLine(where, why);
    const equals = line.indexOf('=');
    if (equals === -1) {
      throw refuse("missing '='");
    }
    const found = line.slice(0, equals);
    if (found.trim() === '') {
      throw refuse('empty variable name');
    }
    if (/[ \t]$/.test(found)) {
      throw refuse("whitespace before '=' is not allowed");
    }
    let rest = line.slice(equals + 1);
    if (/^(?:[ \t]+(?:#.*)?)?$/.test(rest)) {
      if (found === name) {
        return '';
      }
      continue;
    }
    if (/^[ \t]/.test(rest)) {
      throw refuse("unexpected content after whitespace following '='");
    }
    if (!rest.startsWith("'")) {
      throw refuse('value must be enclosed in single quotes');
    }
    rest = rest.slice(1);
    const first = at;
    const value: string[] = [];
    while (!rest.includes("'")) {
      value.push(rest);
      at++;
      const next = lines[at];
      if (next === undefined) {
        throw refuse('unclosed single quote', first);
      }
      rest = next;
    }
    const end = rest.indexOf("'");
    value.push(rest.slice(0, end));
    if (!/^[ \t]*$|^[ \t]+#/.test(rest.slice(end + 1))) {
      throw refuse('unexpected content after closing quote', at);
    }
    if (found === name) {
      return value.join('\n');
    }
  }
  return undefined;
}

function invalidLine(index: number, why: string): ContainerConfigError {
  return new ContainerConfigError(`invalid environment variable format at line ${index + 1}: ${why}`);
}
