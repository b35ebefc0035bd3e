import { type Checked, check, type Declarations } from '../check/checker.ts';
import { checkLiterals } from '../check/literals.ts';
import { walkSurcharge } from '../cost/surcharge.ts';
import { constantFailure } from '../evaluate/constants.ts';
import { CostExceeded, Frame, type Step } from '../evaluate/frame.ts';
import { Planner } from '../evaluate/plan.ts';
import type { Overload } from '../functions/declaration.ts';
import { formatIssues, type Issue } from '../syntax/issue.ts';
import { parse } from '../syntax/parser.ts';
import {
  BOOL,
  BYTES,
  DOUBLE,
  DURATION,
  DYN,
  INT,
  listOf,
  mapOf,
  NULL,
  STRING,
  TIMESTAMP,
  type Type,
  typeOf,
  UINT,
} from '../types/type.ts';
import { Failure, TypeValue, type Value } from '../values/value.ts';

/** What a compiled expression came to: a value, or why there is none; and what it cost either way. */
export type Outcome =
  | { readonly value: Value; readonly cost: number }
  | { readonly failure: string; readonly cost: number; readonly costExceeded: boolean };

export interface Program {
  readonly type: Type;
  /** The checked expression, for estimates of its cost. */
  readonly checked: Checked;
  /** @param costMax upstream's units, about 50 ns each */
  readonly evaluate: (variables: Readonly<Record<string, Value>>, costMax?: number) => Outcome;
}

/** Why there is no program, in upstream's words. */
export interface Refused {
  readonly refusal: string;
  /** What the checker found. Undefined: nothing, but a constant cannot be converted, which upstream calls an internal error. */
  readonly issues?: string;
}

export type Compiled = { readonly program: Program } | Refused;

/** What one evaluation may cost, in upstream's units: about a tenth of a second. */
export const PER_CALL_LIMIT = 1_000_000;

const TYPE_NAMES: ReadonlyMap<string, Type> = new Map<string, Type>([
  ...[BOOL, INT, UINT, DOUBLE, STRING, BYTES].map((type) => [type.kind, type] as const),
  ['null_type', NULL],
  ['list', listOf(DYN)],
  ['map', mapOf(DYN, DYN)],
  ['type', typeOf(DYN)],
  ['google.protobuf.Timestamp', TIMESTAMP],
  ['google.protobuf.Duration', DURATION],
]);
const TYPE_VALUES = Object.fromEntries([...TYPE_NAMES.keys()].map((name) => [name, new TypeValue(name)]));

export interface EnvironmentOptions {
  /** Types that literals like `Object{…}` can make, by their names. */
  readonly objects?: Declarations['objects'];
  /** Beside those that are always there. */
  readonly functions?: readonly Overload[];
  /** Whether there is `cel.bind(name, value, result)`. @default false */
  readonly bind?: boolean;
}

/** Functions and variables that expressions may use. Making one is cheap; compile once and evaluate often. */
export class Environment {
  readonly #declarations: Declarations;
  readonly #bind: boolean;

  constructor(
    functions: FunctionTable,
    variables: Readonly<Record<string, Type>>,
    { objects = () => undefined, functions: more = [], bind = false }: EnvironmentOptions = {},
  ) {
    this.#bind = bind;
    const types = [...TYPE_NAMES].map(([name, type]) => [name, typeOf(type)] as const);
    const all = more.length === 0 ? functions : new Map([...functions, ...functionTable(more)]);
    this.#declarations = { functions: all, variables: new Map([...types, ...Object.entries(variables)]), objects };
  }

  compile(source: string): Compiled {
    const parsed = parse(source, this.#bind);
    if ('issues' in parsed) return refused(source, parsed.issues);
    const checked = check(parsed.expression, this.#declarations);
    const issues = checked.issues.length > 0 ? checked.issues : checkLiterals(checked);
    if (issues.length > 0) return refused(source, issues);
    const failure = constantFailure(checked);
    if (failure !== undefined) return { refusal: `program instantiation failed: ${failure}` };
    const step = new Planner(checked).plan(parsed.expression);
    const type = checked.types.get(parsed.expression) ?? DYN;
    return { program: { type, checked, evaluate: (variables, costMax) => evaluate(step, variables, costMax) } };
  }
}

function refused(source: string, found: readonly Issue[]): Refused {
  const issues = formatIssues(source, found);
  return { refusal: `compilation failed: ${issues}`, issues };
}

/** Overloads by the names of their functions. */
export type FunctionTable = ReadonlyMap<string, readonly Overload[]>;

export const functionTable = (...libraries: readonly (readonly Overload[])[]): FunctionTable =>
  Map.groupBy(libraries.flat(), ({ name }) => name);

function evaluate(step: Step, variables: Readonly<Record<string, Value>>, costMax = PER_CALL_LIMIT): Outcome {
  const frame = new Frame({ ...TYPE_VALUES, ...variables }, costMax);
  try {
    const value = step(frame);
    // The caller may turn it into JSON.
    if (typeof value === 'object') frame.charge(walkSurcharge([value]));
    return value instanceof Failure
      ? { failure: value.message, cost: frame.cost, costExceeded: false }
      : { value, cost: frame.cost };
  } catch (error) {
    // A text longer than the engine can hold costs more than anybody may spend; it throws before it takes memory.
    const exceeded = error instanceof RangeError ? new CostExceeded() : error;
    if (!(exceeded instanceof CostExceeded)) throw error;
    return { failure: exceeded.message, cost: frame.cost, costExceeded: true };
  }
}
