// `test`, `[` and `[[`.
import { ownValue } from '@wherry/formats';
import { MISUSE } from './exit-codes.ts';
import { resolvePath } from './files.ts';
import { NotSimulated, type Process, type Program, ProgramError } from './process.ts';

export const test: Program = (args, process) => (holds(args, process) ? 0 : 1);

export const bracketTest =
  (closing: string): Program =>
  (args, process) => {
    if (args.at(-1) !== closing) {
      throw new ProgramError(`missing ${closing}`, MISUSE);
    }
    if (closing === ']]' && args.some((arg, at) => /^[=!]?=$/.test(args[at - 1] ?? '') && /[*?]/.test(arg))) {
      throw new NotSimulated('a pattern in "[[ ]]"');
    }
    return test(args.slice(0, -1), process);
  };

function holds(args: readonly string[], process: Process): boolean {
  const [first = '', second = '', third = ''] = args;
  const compared = args.length === 3 ? compare(first, second, third) : undefined;
  if (compared !== undefined) {
    return compared;
  }
  const or = args.findIndex((arg, at) => at > 0 && (arg === '-o' || arg === '||'));
  if (or !== -1) {
    return holds(args.slice(0, or), process) || holds(args.slice(or + 1), process);
  }
  const and = args.findIndex((arg, at) => at > 0 && (arg === '-a' || arg === '&&'));
  if (and !== -1) {
    return holds(args.slice(0, and), process) && holds(args.slice(and + 1), process);
  }
  if (args.length <= 1) {
    return first !== '';
  }
  if (first === '!') {
    return !holds(args.slice(1), process);
  }
  if (args.length === 2 && first.startsWith('-')) {
    return unary(first, second, process);
  }
  if (args.some((arg) => /^([(<>]|-(nt|ot|ef))$/.test(arg))) {
    throw new NotSimulated(`the test "${args.join(' ')}"`);
  }
  throw new ProgramError(`${second}: unknown operand`, MISUSE);
}

/** Maps each comparison of numbers to the signs of `left - right` for which it holds. */
const acceptedSigns = { '-eq': [0], '-ne': [-1, 1], '-lt': [-1], '-le': [-1, 0], '-gt': [1], '-ge': [0, 1] };

function compare(left: string, operator: string, right: string): boolean | undefined {
  if (operator === '=' || operator === '==') {
    return left === right;
  }
  if (operator === '!=') {
    return left !== right;
  }
  const signs = ownValue(acceptedSigns, operator);
  if (signs === undefined) {
    return undefined;
  }
  const bad = [left, right].find((text) => !/^\s*-?\d+\s*$/.test(text));
  if (bad !== undefined) {
    throw new ProgramError(`${bad}: bad number`, MISUSE);
  }
  return signs.includes(Math.sign(Number(left) - Number(right)));
}

function unary(operator: string, operand: string, { system, directory }: Process): boolean {
  if (operator === '-z') {
    return operand === '';
  }
  if (operator === '-n') {
    return operand !== '';
  }
  const path = resolvePath(directory, operand);
  const status = operand === '' ? undefined : system.files.status(path);
  switch (operator) {
    case '-e':
    case '-r':
      return status !== undefined;
    case '-f':
      return status?.kind === 'file';
    case '-d':
      return status?.kind === 'directory';
    case '-x':
      return ((status?.mode ?? 0) & 0o111) !== 0;
    case '-s':
      return status !== undefined && (status.kind === 'directory' || system.files.read(path) !== '');
    default:
      throw new NotSimulated(`the test ${operator}`);
  }
}
