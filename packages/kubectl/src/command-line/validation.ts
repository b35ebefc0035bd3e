import { CommandError } from '../errors/command-error.ts';
import { booleanOf } from './booleans.ts';

export type FieldValidation = 'Strict' | 'Warn' | 'Ignore';

/** Parses --validate. `true` and `false` are the legacy values for strict and ignore. */
export function parseFieldValidation(text: string): FieldValidation {
  switch (booleanOf(text) ?? text) {
    case 'strict':
    case true:
      return 'Strict';
    case 'warn':
      return 'Warn';
    case 'ignore':
    case false:
      return 'Ignore';
    default:
      throw new CommandError(
        `invalid - validate option "${text}": must be one of: strict (or true), warn, ignore (or false)`,
      );
  }
}
