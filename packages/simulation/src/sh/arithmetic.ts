// POSIX's Shell Command Language: 2.6.4 Arithmetic Expansion, without the operators on bits.
import { NotSimulated, ProgramError } from './process.ts';

const TOKENS_MAX = 1_000;

/** From the weakest. */
const levels = [['||'], ['&&'], ['==', '!='], ['<', '<=', '>', '>='], ['+', '-'], ['*', '/', '%']];

export interface Variables {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
}

/** @throws ProgramError for a division by zero or a variable that is no number */
export function evaluate(expression: string, variables: Variables): bigint {
  const tokens = expression.match(/\w+|(?<=[A-Za-z_]\w*)(?:\+\+|--)(?!\w)|&&|\|\||[-+*/%<>=!]=|\S/g) ?? ['0'];
  const refuse = (): never => {
    throw new NotSimulated(`the arithmetic "${expression.trim().slice(0, 100)}"`);
  };
  const numberIn = (name: string): bigint => {
    const text = variables.get(name)?.trim() || '0';
    if (!/^-?\d+$/.test(text)) throw new ProgramError(`Illegal number: ${text}`, 2);
    return BigInt(text);
  };
  const assignment = (): bigint => {
    const [name = '', operator = ''] = tokens;
    if (!/^[A-Za-z_]/.test(name) || !/^[-+*/%]?=$/.test(operator)) return binary(0);
    tokens.splice(0, 2);
    const right = assignment();
    const value = operator === '=' ? right : apply(operator.charAt(0), numberIn(name), right);
    variables.set(name, String(value));
    return value;
  };
  const binary = (level: number): bigint => {
    const operators = levels[level];
    if (operators === undefined) return operand();
    let value = binary(level + 1);
    while (operators.includes(tokens[0] ?? '')) value = apply(tokens.shift() ?? '', value, binary(level + 1));
    return value;
  };
  const operand = (): bigint => {
    const token = tokens.shift() ?? '';
    if (/^[-+]$/.test(token) && tokens[0] === token) refuse();
    if (token === '-' || token === '+') return apply(token, 0n, operand());
    if (token === '!') return apply('==', 0n, operand());
    if (token === '(') {
      const value = assignment();
      return tokens.shift() === ')' ? value : refuse();
    }
    if (/^(0|[1-9]\d*)$/.test(token)) return BigInt(token);
    if (!/^[A-Za-z_]/.test(token)) refuse();
    const value = numberIn(token);
    if (/^(\+\+|--)$/.test(tokens[0] ?? '')) variables.set(token, String(value + (tokens.shift() === '++' ? 1n : -1n)));
    return value;
  };
  if (tokens.length > TOKENS_MAX) refuse();
  const value = assignment();
  return tokens.length === 0 ? value : refuse();
}

function apply(operator: string, left: bigint, right: bigint): bigint {
  if (right === 0n && (operator === '/' || operator === '%')) throw new ProgramError('divide by zero', 2);
  const results: Readonly<Record<string, () => bigint | boolean>> = {
    '||': () => left !== 0n || right !== 0n,
    '&&': () => left !== 0n && right !== 0n,
    '==': () => left === right,
    '!=': () => left !== right,
    '<': () => left < right,
    '<=': () => left <= right,
    '>': () => left > right,
    '>=': () => left >= right,
    '+': () => left + right,
    '-': () => left - right,
    '*': () => left * right,
    '/': () => left / right,
    '%': () => left % right,
  };
  return BigInt.asIntN(64, BigInt(results[operator]?.() ?? 0));
}
