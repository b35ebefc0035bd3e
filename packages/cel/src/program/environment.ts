// Upstream: cel-go, cel/env.go, cel/program.go.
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

/** The result of an evaluation: a value or an error, and the cost in either case. */
export type Outcome =
  | { readonly value: Value; readonly cost: number }
  | { readonly failure: string; readonly cost: number; readonly costExceeded: boolean };

export interface Program {
  readonly type: Type;
  /** The checked expression, for cost estimation. */
  readonly checked: Checked;
  /** @param costMax the cost limit, in units of about 50 ns */
  readonly evaluate: (variables: Readonly<Record<string, Value>>, costMax?: number) => Outcome;
}

/** A compile error, with upstream's message. */
export interface CompileError {
  readonly error: string;
  /**
   * The parser's or checker's issues. Undefined if constant folding failed, which upstream reports as an internal
   * error.
   */
  readonly issues?: string;
}

export type Compiled = { readonly program: Program } | CompileError;

/** The cost limit of one evaluation: about a tenth of a second. */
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
  /** Resolves the type name of an object literal such as `Object{…}`. */
  readonly objects?: Declarations['objects'];
  /** Additional functions. */
  readonly functions?: readonly Overload[];
  /**
   * Enables `cel.bind(name, value, result)`.
   * @default false
   */
  readonly bind?: boolean;
}

/** The functions and variables that expressions may use. Creating one is cheap; compile once and evaluate often. */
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
    if ('issues' in parsed) {
      return issuesError(source, parsed.issues);
    }
    const checked = check(parsed.expression, this.#declarations);
    const issues = checked.issues.length > 0 ? checked.issues : checkLiterals(checked);
    if (issues.length > 0) {
      return issuesError(source, issues);
    }
    const failure = constantFailure(checked);
    if (failure !== undefined) {
      return compileError(`program instantiation failed: ${failure}`);
    }
    const step = new Planner(checked).plan(parsed.expression);
    const type = checked.types.get(parsed.expression) ?? DYN;
    return { program: { type, checked, evaluate: (variables, costMax) => evaluate(step, variables, costMax) } };
  }
}

export function compileError(error: string, issues?: string): CompileError {
  return { error, ...(issues !== undefined && { issues }) };
}

function issuesError(source: string, found: readonly Issue[]): CompileError {
  const issues = formatIssues(source, found);
  return compileError(`compilation failed: ${issues}`, issues);
}

/** Overloads by function name. */
export type FunctionTable = ReadonlyMap<string, readonly Overload[]>;

export const functionTable = (...libraries: readonly (readonly Overload[])[]): FunctionTable =>
  Map.groupBy(libraries.flat(), ({ name }) => name);

function evaluate(step: Step, variables: Readonly<Record<string, Value>>, costMax = PER_CALL_LIMIT): Outcome {
  const frame = new Frame({ ...TYPE_VALUES, ...variables }, costMax);
  try {
    const value = step(frame);
    // The caller may convert the result to JSON, which walks all of it.
    if (typeof value === 'object') {
      frame.charge(walkSurcharge([value]));
    }
    return value instanceof Failure
      ? { failure: value.message, cost: frame.cost, costExceeded: false }
      : { value, cost: frame.cost };
  } catch (error) {
    // V8 throws a RangeError before it allocates a string beyond its maximum length, which would exceed any cost limit.
    const exceeded = error instanceof RangeError ? new CostExceeded() : error;
    if (!(exceeded instanceof CostExceeded)) {
      throw error;
    }
    return { failure: exceeded.message, cost: frame.cost, costExceeded: true };
  }
}
