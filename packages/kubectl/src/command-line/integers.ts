import { CommandError } from '../errors/command-error.ts';

export function parseInteger(flag: string, text: string): number {
  if (/^[+-]?\d+$/.test(text)) {
    return Number(text);
  }
  throw new CommandError(`invalid argument "${text}" for "${flag}": not a whole number`);
}

export function intOrString(text: string): number | string {
  return /^-?\d+$/.test(text) ? Number(text) : text;
}
