// Upstream: cel-go, parser/macro.go, ext/comprehensions.go, ext/lists.go.
import {
  ACCUMULATOR,
  type Call,
  type Comprehension,
  call,
  type Expression,
  type Identifier,
  type Literal,
} from './expression.ts';
import type { Issue } from './issue.ts';

/**
 * Expands a macro call, or returns its error; undefined if the call is no macro. The expansion equals upstream's,
 * because type errors and costs depend on it, and all its nodes have the offset of the call.
 */
export function expandMacro(call: Call, bind: boolean): Expression | Issue | undefined {
  const { target, arguments: args, name, offset } = call;
  if (target === undefined) {
    return name === 'has' && args.length === 1 ? presence(args[0] as Expression, offset) : undefined;
  }
  if (bind && name === 'bind' && args.length === 3 && target.kind === 'identifier' && target.name === 'cel') {
    return binding(call);
  }
  const macro = MACROS.get(`${name}/${args.length}`);
  if (macro === undefined) {
    return undefined;
  }
  const names = args.slice(0, macro.variables);
  const invalid = names.find((argument) => argument.kind !== 'identifier' || argument.name.startsWith('.'));
  if (invalid !== undefined) {
    return { message: macro.invalidVariable, offset: invalid.offset };
  }
  const variables = names.map((argument) => (argument as Identifier).name);
  if (variables.length === 2 && variables[0] === variables[1]) {
    return { message: `duplicate variable name: ${variables[1]}`, offset: (names[1] as Expression).offset };
  }
  const reservedIndex = variables.indexOf('__result__');
  if (reservedIndex >= 0) {
    return {
      message: 'iteration variable overwrites accumulator variable',
      offset: (names[reservedIndex] as Expression).offset,
    };
  }
  return macro.expand({ target, variables, rest: args.slice(macro.variables), offset });
}

interface MacroCall {
  readonly target: Expression;
  readonly variables: readonly string[];
  readonly rest: readonly Expression[];
  readonly offset: number;
}

interface Macro {
  readonly variables: number;
  readonly invalidVariable: string;
  readonly expand: (macroCall: MacroCall) => Expression;
}

function presence(argument: Expression, offset: number): Expression | Issue {
  if (argument.kind !== 'select' || argument.presence) {
    return { message: 'invalid argument to has() macro', offset: argument.offset };
  }
  return { ...argument, presence: true, offset };
}

const literal = (value: Literal['value'], offset: number): Literal => ({ kind: 'literal', offset, value });
const identifier = (name: string, offset: number): Identifier => ({ kind: 'identifier', offset, name });
const accumulator = (offset: number): Identifier => identifier(ACCUMULATOR, offset);
const firstVariable = ({ variables, offset }: MacroCall): Identifier => identifier(variables[0] as string, offset);
const listOf = (offset: number, ...values: readonly Expression[]): Expression => ({
  kind: 'list',
  offset,
  elements: values.map((value) => ({ value, optional: false })),
});

type Steps = Pick<Comprehension, 'start' | 'step'> & Partial<Pick<Comprehension, 'condition' | 'result'>>;

const comprehension = ({ target, variables, offset }: MacroCall, steps: Steps): Comprehension => ({
  kind: 'comprehension',
  offset,
  range: target,
  variables,
  accumulator: ACCUMULATOR,
  condition: literal(true, offset),
  result: accumulator(offset),
  ...steps,
});

const all = (macroCall: MacroCall): Expression => {
  const { offset, rest } = macroCall;
  return comprehension(macroCall, {
    start: literal(true, offset),
    condition: call('@not_strictly_false', offset, accumulator(offset)),
    step: call('_&&_', offset, accumulator(offset), rest[0] as Expression),
  });
};

const exists = (macroCall: MacroCall): Expression => {
  const { offset, rest } = macroCall;
  return comprehension(macroCall, {
    start: literal(false, offset),
    condition: call('@not_strictly_false', offset, call('!_', offset, accumulator(offset))),
    step: call('_||_', offset, accumulator(offset), rest[0] as Expression),
  });
};

const existsOne = (macroCall: MacroCall): Expression => {
  const { offset, rest } = macroCall;
  const more = call('_+_', offset, accumulator(offset), literal(1n, offset));
  return comprehension(macroCall, {
    start: literal(0n, offset),
    step: call('_?_:_', offset, rest[0] as Expression, more, accumulator(offset)),
    result: call('_==_', offset, accumulator(offset), literal(1n, offset)),
  });
};

/** A macro that collects values: the last argument is the transform, and an optional one before it the filter. */
function collecting(
  start: (offset: number) => Expression,
  add: (offset: number, transform: Expression) => Expression,
): Macro['expand'] {
  return (macroCall) => {
    const { offset, rest } = macroCall;
    const step = add(offset, rest.at(-1) as Expression);
    const filtered = rest.length === 1 ? step : call('_?_:_', offset, rest[0] as Expression, step, accumulator(offset));
    return comprehension(macroCall, { start: start(offset), step: filtered });
  };
}

const map = collecting(
  (offset) => listOf(offset),
  (offset, transform) => call('_+_', offset, accumulator(offset), listOf(offset, transform)),
);

const filter = (macroCall: MacroCall): Expression =>
  map({ ...macroCall, rest: [macroCall.rest[0] as Expression, firstVariable(macroCall)] });

const emptyMap = (offset: number): Expression => ({ kind: 'map', offset, entries: [] });

const transformMap = (macroCall: MacroCall): Expression =>
  collecting(emptyMap, (offset, transform) =>
    call('cel.@mapInsert', offset, accumulator(offset), firstVariable(macroCall), transform),
  )(macroCall);

const transformMapEntry = collecting(emptyMap, (offset, transform) =>
  call('cel.@mapInsert', offset, accumulator(offset), transform),
);

/** A comprehension over an empty list, which binds a name to a value. */
const bindName = (variable: string, value: Expression, result: Expression, offset: number): Comprehension => ({
  kind: 'comprehension',
  offset,
  range: listOf(offset),
  variables: ['#unused'],
  accumulator: variable,
  start: value,
  condition: literal(false, offset),
  step: identifier(variable, offset),
  result,
});

function binding({ arguments: args, offset }: Call): Expression | Issue {
  const [variable, value, result] = args as [Expression, Expression, Expression];
  if (variable.kind !== 'identifier') {
    return { message: 'cel.bind() variable names must be simple identifiers', offset: variable.offset };
  }
  return bindName(variable.name, value, result, offset);
}

/** `list.sortBy(x, key(x))`, which evaluates the list once. */
function sortBy(macroCall: MacroCall): Expression {
  const { target, offset } = macroCall;
  const input = '@__sortBy_input__';
  const keys = map({ ...macroCall, target: identifier(input, offset) });
  const name = '@sortByAssociatedKeys';
  const sorted: Call = { kind: 'call', offset, name, target: identifier(input, offset), arguments: [keys] };
  return bindName(input, target, sorted, offset);
}

/** `value.optMap(x, f(x))` and `value.optFlatMap(x, f(x))`. */
function optional(wrapped: boolean): Macro['expand'] {
  return ({ target, variables, rest, offset }) => {
    const method = (name: string): Call => ({ kind: 'call', offset, name, target, arguments: [] });
    const mapped = bindName(variables[0] as string, method('value'), rest[0] as Expression, offset);
    const present = wrapped ? call('optional.of', offset, mapped) : mapped;
    return call('_?_:_', offset, method('hasValue'), present, call('optional.none', offset));
  };
}

const SIMPLE_NAME = 'argument must be a simple name';
const IDENTIFIER = 'argument is not an identifier';
const OPTIONAL_NAME = 'optMap() variable name must be a simple identifier';

const MACROS: ReadonlyMap<string, Macro> = new Map<string, Macro>([
  ['all/2', { variables: 1, invalidVariable: SIMPLE_NAME, expand: all }],
  ['exists/2', { variables: 1, invalidVariable: SIMPLE_NAME, expand: exists }],
  ['exists_one/2', { variables: 1, invalidVariable: SIMPLE_NAME, expand: existsOne }],
  ['existsOne/2', { variables: 1, invalidVariable: SIMPLE_NAME, expand: existsOne }],
  ['map/2', { variables: 1, invalidVariable: IDENTIFIER, expand: map }],
  ['map/3', { variables: 1, invalidVariable: IDENTIFIER, expand: map }],
  ['filter/2', { variables: 1, invalidVariable: IDENTIFIER, expand: filter }],
  ['sortBy/2', { variables: 1, invalidVariable: IDENTIFIER, expand: sortBy }],
  ['all/3', { variables: 2, invalidVariable: SIMPLE_NAME, expand: all }],
  ['exists/3', { variables: 2, invalidVariable: SIMPLE_NAME, expand: exists }],
  ['exists_one/3', { variables: 2, invalidVariable: SIMPLE_NAME, expand: existsOne }],
  ['existsOne/3', { variables: 2, invalidVariable: SIMPLE_NAME, expand: existsOne }],
  ['transformList/3', { variables: 2, invalidVariable: SIMPLE_NAME, expand: map }],
  ['transformList/4', { variables: 2, invalidVariable: SIMPLE_NAME, expand: map }],
  ['transformMap/3', { variables: 2, invalidVariable: SIMPLE_NAME, expand: transformMap }],
  ['transformMap/4', { variables: 2, invalidVariable: SIMPLE_NAME, expand: transformMap }],
  ['transformMapEntry/3', { variables: 2, invalidVariable: SIMPLE_NAME, expand: transformMapEntry }],
  ['transformMapEntry/4', { variables: 2, invalidVariable: SIMPLE_NAME, expand: transformMapEntry }],
  ['optMap/2', { variables: 1, invalidVariable: OPTIONAL_NAME, expand: optional(true) }],
  [
    'optFlatMap/2',
    { variables: 1, invalidVariable: OPTIONAL_NAME.replace('optMap', 'optFlatMap'), expand: optional(false) },
  ],
]);
