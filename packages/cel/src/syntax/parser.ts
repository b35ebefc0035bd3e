// A recursive descent parser that reproduces the error messages of upstream's ANTLR parser.
// Upstream: cel-go, parser/parser.go.
import {
  type Call,
  call,
  children,
  type Expression,
  type ListLiteral,
  type MapLiteral,
  type ObjectLiteral,
} from './expression.ts';
import { ISSUES_MAX, type Issue, NO_OFFSET } from './issue.ts';
import { literalValue } from './literals.ts';
import { expandMacro } from './macros.ts';
import { type Token, tokenize } from './tokens.ts';

/** Upstream's limits on the length and nesting of a source. */
const SOURCE_LENGTH_MAX = 100_000;
const DEPTH_MAX = 250;
/** Levels of the tree with its macros expanded and every operator counted. Checker and planner recurse over them. */
const TREE_DEPTH_MAX = 1_010;
/** `optMap` repeats its target, so a chain of them doubles the tree with each call. */
const NODES_PER_TOKEN_MAX = 30;

const RESERVED = new Set(
  'as break const continue else for function if import let loop package namespace return var void while'.split(' '),
);
const OPERAND_START =
  "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";

export type Parsed = { readonly expression: Expression } | { readonly issues: readonly Issue[] };

/**
 * Parses a source and expands its macros.
 * @param bind enables `cel.bind`
 */
export function parse(source: string, bind: boolean): Parsed {
  const length = [...source].length;
  if (length > SOURCE_LENGTH_MAX) {
    return {
      issues: [
        {
          message: `expression code point size exceeds limit: size: ${length}, limit ${SOURCE_LENGTH_MAX}`,
          offset: NO_OFFSET,
        },
      ],
    };
  }
  const { tokens, issues } = tokenize(source);
  if (issues.length >= ISSUES_MAX) {
    return { issues };
  }
  const parser = new Parser(tokens, [...issues], bind);
  const expression = parser.parseSource();
  return expression === undefined || parser.issues.length > 0 ? { issues: parser.issues } : { expression };
}

/** Aborts parsing at the first syntax error, because later errors would only be its consequences. */
class SyntaxStop extends Error {}

class Parser {
  readonly #tokens: readonly Token[];
  readonly issues: Issue[];
  readonly #bind: boolean;
  /** The nodes that count towards `DEPTH_MAX` although a loop builds them, as in `a + b + c` and `a.b.c`. */
  readonly #counted = new Set<Expression>();
  #position = 0;
  #depth = 0;

  constructor(tokens: readonly Token[], issues: Issue[], bind: boolean) {
    this.#bind = bind;
    this.#tokens = tokens;
    this.issues = issues;
  }

  parseSource(): Expression | undefined {
    try {
      const expression = this.#expression();
      if (this.#next.kind === 'end') {
        return this.#checkSize(expression);
      }
      return this.#unexpected('<EOF>', ({ kind }) => kind === 'end');
    } catch (error) {
      if (error instanceof SyntaxStop) {
        return undefined;
      }
      throw error;
    }
  }

  #checkSize(root: Expression): Expression {
    const waiting = [{ expression: root, depth: 1, countedAbove: 0 }];
    const nodesMax = NODES_PER_TOKEN_MAX * this.#tokens.length;
    let nodes = 0;
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      nodes += 1;
      if (nodes > nodesMax) {
        this.#tooLarge(`the expression has more than ${nodesMax} parts with its macros expanded`);
      }
      const counted = next.countedAbove + (this.#counted.has(next.expression) ? 1 : 0);
      if (counted > DEPTH_MAX || next.depth > TREE_DEPTH_MAX) {
        this.#tooLarge('max recursion depth exceeded');
      }
      for (const expression of children(next.expression)) {
        waiting.push({ expression, depth: next.depth + 1, countedAbove: counted });
      }
    }
    return root;
  }

  #count(expression: Expression): Expression {
    this.#counted.add(expression);
    return expression;
  }

  #tooLarge(message: string): never {
    this.issues.push({ message, offset: NO_OFFSET });
    throw new SyntaxStop();
  }

  get #next(): Token {
    return this.#tokens[this.#position] as Token;
  }

  #stop(message: string, offset = this.#next.offset): never {
    this.issues.push({ message: `Syntax error: ${message}`, offset });
    throw new SyntaxStop();
  }

  #accept(...symbols: readonly string[]): Token | undefined {
    const token = this.#next;
    if (token.kind !== 'symbol' || !symbols.includes(token.text)) {
      return undefined;
    }
    this.#position += 1;
    return token;
  }

  #expect(symbol: string): Token {
    const token = this.#accept(symbol);
    if (token !== undefined) {
      return token;
    }
    const couldFollow = symbol === ':' ? startsOperand(this.#next) : this.#next.kind === 'end';
    if (couldFollow) {
      return this.#stop(`missing '${symbol}' at '${this.#next.text}'`);
    }
    return this.#unexpected(`'${symbol}'`, isSymbol(symbol));
  }

  /** Expects a comma, or the closing bracket of a literal. */
  #separate(close: string): void {
    if (this.#accept(',') === undefined && !isSymbol(close)(this.#next)) {
      this.#unexpected(`{'${close}', ','}`, isSymbol(close, ','));
    }
  }

  /** As in ANTLR, the next token is "extraneous" if the one after it is expected, else "mismatched". */
  #unexpected(expected: string, isExpected: (token: Token) => boolean): never {
    const after = this.#tokens[this.#position + 1];
    const problem = after !== undefined && isExpected(after) ? 'extraneous' : 'mismatched';
    return this.#stop(`${problem} input '${this.#next.text}' expecting ${expected}`);
  }

  #expression(): Expression {
    this.#depth += 1;
    if (this.#depth > DEPTH_MAX) {
      this.#tooLarge(`expression recursion limit exceeded: ${DEPTH_MAX}`);
    }
    const condition = this.#logical('||');
    const question = this.#accept('?');
    let result = condition;
    if (question !== undefined) {
      const ifTrue = this.#logical('||');
      this.#expect(':');
      result = this.#count(call('_?_:_', question.offset, condition, ifTrue, this.#expression()));
    }
    this.#depth -= 1;
    return result;
  }

  #logical(symbol: '||' | '&&'): Expression {
    const part = (): Expression => (symbol === '||' ? this.#logical('&&') : this.#relation());
    const terms = [part()];
    const offsets: number[] = [];
    for (let operator = this.#accept(symbol); operator !== undefined; operator = this.#accept(symbol)) {
      offsets.push(operator.offset);
      terms.push(part());
    }
    return balance(`_${symbol}_`, terms, offsets, 0, offsets.length - 1);
  }

  #relation(): Expression {
    return this.#leftToRight(['<', '<=', '>=', '>', '==', '!=', 'in'], () =>
      this.#leftToRight(['+', '-'], () => this.#leftToRight(['*', '/', '%'], () => this.#unary())),
    );
  }

  #leftToRight(symbols: readonly string[], operand: () => Expression): Expression {
    let left = operand();
    for (let operator = this.#accept(...symbols); operator !== undefined; operator = this.#accept(...symbols)) {
      const name = operator.text === 'in' ? '@in' : `_${operator.text}_`;
      const right = operand();
      left = this.#count(call(name, operator.offset, left, right));
    }
    return left;
  }

  #unary(): Expression {
    const first = this.#accept('!', '-');
    if (first === undefined) {
      return this.#member(this.#primary());
    }
    const isNumber = this.#next.kind === 'int' || this.#next.kind === 'double';
    if (first.text === '-' && isNumber) {
      return this.#member(this.#literal(first));
    }
    let count = 1;
    while (this.#accept(first.text) !== undefined) {
      count += 1;
    }
    const operand = this.#member(this.#primary());
    return count % 2 === 0 ? operand : call(first.text === '!' ? '!_' : '-_', first.offset, operand);
  }

  #member(start: Expression): Expression {
    let result = start;
    for (;;) {
      const dot = this.#accept('.');
      if (dot !== undefined) {
        result = this.#count(this.#selection(result, dot));
        continue;
      }
      const bracket = this.#accept('[');
      if (bracket === undefined) {
        return result;
      }
      const optional = this.#accept('?') !== undefined;
      const index = this.#expression();
      this.#expect(']');
      result = this.#count(call(optional ? '_[?_]' : '_[_]', bracket.offset, result, index));
    }
  }

  #selection(operand: Expression, dot: Token): Expression {
    const optional = this.#accept('?') !== undefined;
    const name = this.#next;
    if (name.kind !== 'identifier') {
      return this.#stop(
        name.kind === 'end' ? "no viable alternative at input '.'" : `no viable alternative at input '.${name.text}'`,
      );
    }
    this.#position += 1;
    const open = optional ? undefined : this.#accept('(');
    if (open !== undefined) {
      return this.#call(name, open, operand);
    }
    if (!optional) {
      return { kind: 'select', offset: dot.offset, operand, field: name.text, presence: false };
    }
    return call('_?._', dot.offset, operand, { kind: 'literal', offset: name.offset, value: name.text });
  }

  #call(name: Token, open: Token, target: Expression | undefined): Expression {
    const args: Expression[] = [];
    if (this.#accept(')') === undefined) {
      do {
        args.push(this.#expression());
      } while (this.#accept(',') !== undefined);
      this.#expect(')');
    }
    const plain: Call = { kind: 'call', offset: open.offset, name: name.text, target, arguments: args };
    const expanded = expandMacro(plain, this.#bind);
    if (expanded === undefined) {
      return plain;
    }
    if ('kind' in expanded) {
      return expanded;
    }
    this.issues.push(expanded);
    return plain;
  }

  #primary(): Expression {
    const token = this.#next;
    if (token.kind === 'identifier') {
      return this.#name('');
    }
    if (token.kind !== 'symbol' || ['true', 'false', 'null'].includes(token.text)) {
      return this.#literal(undefined);
    }
    if (this.#accept('.') !== undefined) {
      return this.#name('.');
    }
    if (this.#accept('[') !== undefined) {
      return this.#list(token.offset);
    }
    if (this.#accept('{') !== undefined) {
      return this.#map(token.offset);
    }
    if (this.#accept('(') === undefined) {
      return this.#literal(undefined);
    }
    const inner = this.#expression();
    this.#expect(')');
    return inner;
  }

  #literal(minus: Token | undefined): Expression {
    const token = this.#next;
    const isWord = token.kind === 'symbol' && ['true', 'false', 'null'].includes(token.text);
    if (token.kind === 'end' || token.kind === 'identifier' || (token.kind === 'symbol' && !isWord)) {
      return this.#unexpected(OPERAND_START, startsOperand);
    }
    this.#position += 1;
    const offset = minus?.offset ?? token.offset;
    const read = literalValue(token, minus !== undefined);
    if ('value' in read) {
      return { kind: 'literal', offset, value: read.value };
    }
    this.issues.push({ message: read.error, offset });
    return { kind: 'literal', offset, value: null };
  }

  #name(leadingDot: string): Expression {
    const token = this.#next;
    if (token.kind !== 'identifier') {
      return this.#stop(`no viable alternative at input '.${token.text}'`);
    }
    this.#position += 1;
    if (RESERVED.has(token.text)) {
      this.issues.push({ message: `reserved identifier: ${token.text}`, offset: token.offset });
    }
    const open = this.#accept('(');
    if (open !== undefined) {
      return this.#call(token, open, undefined);
    }
    return this.#object(token) ?? { kind: 'identifier', offset: token.offset, name: leadingDot + token.text };
  }

  /** Parses `a.b.C{…}`. It needs lookahead, because only the brace shows that the name is a type. */
  #object(first: Token): ObjectLiteral | undefined {
    let at = this.#position;
    let typeName = first.text;
    while (this.#tokens[at]?.text === '.' && this.#tokens[at + 1]?.kind === 'identifier') {
      typeName += `.${this.#tokens[at + 1]?.text}`;
      at += 2;
    }
    const brace = this.#tokens[at];
    if (brace?.kind !== 'symbol' || brace.text !== '{') {
      return undefined;
    }
    this.#position = at + 1;
    const fields: ObjectLiteral['fields'][number][] = [];
    while (this.#accept('}') === undefined) {
      const optional = this.#accept('?') !== undefined;
      const name = this.#next;
      if (name.kind !== 'identifier') {
        return this.#stop(`mismatched input '${name.text}' expecting {'}', ',', '?', IDENTIFIER}`);
      }
      this.#position += 1;
      const colon = this.#expect(':');
      fields.push({ offset: colon.offset, name: name.text, value: this.#expression(), optional });
      this.#separate('}');
    }
    return { kind: 'object', offset: brace.offset, typeName, fields };
  }

  #list(offset: number): ListLiteral {
    const elements: ListLiteral['elements'][number][] = [];
    while (this.#accept(']') === undefined) {
      if (this.#next.kind === 'end') {
        this.#expect(']');
      }
      const optional = this.#accept('?') !== undefined;
      elements.push({ value: this.#expression(), optional });
      this.#separate(']');
    }
    return { kind: 'list', offset, elements };
  }

  #map(offset: number): MapLiteral {
    const entries: MapLiteral['entries'][number][] = [];
    while (this.#accept('}') === undefined) {
      if (this.#next.kind === 'end') {
        this.#expect('}');
      }
      const optional = this.#accept('?') !== undefined;
      const key = this.#expression();
      this.#expect(':');
      entries.push({ key, value: this.#expression(), optional });
      this.#separate('}');
    }
    return { kind: 'map', offset, entries };
  }
}

const isSymbol =
  (...symbols: readonly string[]) =>
  ({ kind, text }: Token): boolean =>
    kind === 'symbol' && symbols.includes(text);
const startsSymbolically = isSymbol('[', '{', '(', '.', '-', '!', 'true', 'false', 'null');
const startsOperand = (token: Token): boolean =>
  token.kind === 'symbol' ? startsSymbolically(token) : token.kind !== 'end';

/** Builds a balanced tree from a chain of `&&` or `||`, as upstream does, which keeps the recursion shallow. */
function balance(
  name: string,
  terms: readonly Expression[],
  offsets: readonly number[],
  low: number,
  high: number,
): Expression {
  if (offsets.length === 0) {
    return terms[0] as Expression;
  }
  const middle = Math.floor((low + high + 1) / 2);
  const left = middle === low ? (terms[middle] as Expression) : balance(name, terms, offsets, low, middle - 1);
  const right = middle === high ? (terms[middle + 1] as Expression) : balance(name, terms, offsets, middle + 1, high);
  return call(name, offsets[middle] as number, left, right);
}
