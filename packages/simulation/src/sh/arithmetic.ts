// POSIX's Shell Command Language: 2.6.4 Arithmetic Expansion, without the operators on bits.
import { MISUSE } from './exit-codes.ts';
import { NotSimulated, ProgramError } from './process.ts';

const TOKENS_MAX = 1_000;

const QUOTED_CHARACTERS_MAX = 100;
/** A name or a number, `++` or `--` after a name, an operator of two characters, or any other character. */
const TOKEN = /\w+|(?<=[A-Za-z_]\w*)(?:\+\+|--)(?!\w)|&&|\|\||[-+*/%<>=!]=|\S/g;

/** The binary operators by precedence, the lowest first. */
const levels = [['||'], ['&&'], ['==', '!='], ['<', '<=', '>', '>='], ['+', '-'], ['*', '/', '%']];

export interface Variables {
  get(name: string): string | undefined;
  set(name: string, value: string): void;
}

/** @throws ProgramError for a division by zero or a variable that is no number */
export function evaluate(expression: string, variables: Variables): bigint {
  return new Evaluator(expression, variables).whole();
}

/** A recursive-descent parser that computes while it reads. */
class Evaluator {
  readonly #expression: string;
  readonly #variables: Variables;
  /** The tokens that are not read yet. */
  readonly #tokens: string[];

  constructor(expression: string, variables: Variables) {
    this.#expression = expression;
    this.#variables = variables;
    this.#tokens = expression.match(TOKEN) ?? ['0'];
  }

  whole(): bigint {
    if (this.#tokens.length > TOKENS_MAX) {
      this.#refuse();
    }
    const value = this.#assignment();
    if (this.#tokens.length > 0) {
      this.#refuse();
    }
    return value;
  }

  #assignment(): bigint {
    const [name = '', operator = ''] = this.#tokens;
    if (!isName(name) || !/^[-+*/%]?=$/.test(operator)) {
      return this.#binary(0);
    }
    this.#tokens.splice(0, 2);
    const right = this.#assignment();
    const value = operator === '=' ? right : apply(operator.charAt(0), this.#numberIn(name), right);
    this.#variables.set(name, String(value));
    return value;
  }

  /** @param level an index of `levels` */
  #binary(level: number): bigint {
    const operators = levels[level];
    if (operators === undefined) {
      return this.#operand();
    }
    let value = this.#binary(level + 1);
    while (operators.includes(this.#peek())) {
      const operator = this.#take();
      value = apply(operator, value, this.#binary(level + 1));
    }
    return value;
  }

  #operand(): bigint {
    const token = this.#take();
    if (token === '-' || token === '+') {
      // `++x` and `--x` are not simulated.
      if (this.#peek() === token) {
        this.#refuse();
      }
      return apply(token, 0n, this.#operand());
    }
    if (token === '!') {
      return apply('==', 0n, this.#operand());
    }
    if (token === '(') {
      const value = this.#assignment();
      if (this.#take() !== ')') {
        this.#refuse();
      }
      return value;
    }
    if (/^(0|[1-9]\d*)$/.test(token)) {
      return BigInt(token);
    }
    if (!isName(token)) {
      this.#refuse();
    }
    const value = this.#numberIn(token);
    if (this.#peek() === '++' || this.#peek() === '--') {
      const step = this.#take() === '++' ? 1n : -1n;
      this.#variables.set(token, String(value + step));
    }
    return value;
  }

  #numberIn(name: string): bigint {
    const text = this.#variables.get(name)?.trim() || '0';
    if (!/^-?\d+$/.test(text)) {
      throw new ProgramError(`Illegal number: ${text}`, MISUSE);
    }
    return BigInt(text);
  }

  #peek(): string {
    return this.#tokens[0] ?? '';
  }

  #take(): string {
    return this.#tokens.shift() ?? '';
  }

  #refuse(): never {
    throw new NotSimulated(`the arithmetic "${this.#expression.trim().slice(0, QUOTED_CHARACTERS_MAX)}"`);
  }
}

const isName = (token: string): boolean => /^[A-Za-z_]/.test(token);

function apply(operator: string, left: bigint, right: bigint): bigint {
  if (right === 0n && (operator === '/' || operator === '%')) {
    throw new ProgramError('divide by zero', MISUSE);
  }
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
