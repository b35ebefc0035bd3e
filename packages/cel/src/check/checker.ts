// Upstream: cel-go, checker/checker.go.
import type { Overload } from '../functions/declaration.ts';
import {
  type Call,
  type Comprehension,
  type Expression,
  type ListLiteral,
  type MapLiteral,
  type ObjectLiteral,
  qualifiedName,
  type Select,
} from '../syntax/expression.ts';
import type { Issue } from '../syntax/issue.ts';
import { assign, type Bindings, hasMoreParts, mostGeneral, substitute } from '../types/assign.ts';
import {
  BOOL,
  DYN,
  ERROR,
  formatType,
  INT,
  isDynamic,
  listOf,
  mapOf,
  optionalOf,
  optionalValue,
  parameter,
  parametersOf,
  sameType,
  type Type,
} from '../types/type.ts';
import { typeOfLiteral } from './literals.ts';

const TYPE_PARTS_MAX = 1_000;

/** The names that an expression may use. Type names are variables too: `type(x) == string`. */
export interface Declarations {
  readonly variables: ReadonlyMap<string, Type>;
  readonly functions: ReadonlyMap<string, readonly Overload[]>;
  /** Resolves the type name of an object literal such as `Object{…}`. */
  readonly objects: (name: string) => Type | undefined;
}

interface ResolvedCall {
  /** The candidates. */
  readonly overloads: readonly Overload[];
  /** Undefined for a global function, also one with a dotted name. */
  readonly target: Expression | undefined;
}

export interface Checked {
  readonly expression: Expression;
  readonly types: ReadonlyMap<Expression, Type>;
  readonly calls: ReadonlyMap<Call, ResolvedCall>;
  /** The selections that are really a variable with a dotted name, such as `authorizer.requestResource`. */
  readonly names: ReadonlyMap<Expression, string>;
  readonly issues: readonly Issue[];
}

/** Infers the type of every subexpression and reports type errors. */
export function check(expression: Expression, declarations: Declarations): Checked {
  const checker = new Checker(declarations);
  checker.check(expression);
  return checker.result(expression);
}

class Checker {
  readonly #declarations: Declarations;
  readonly #types = new Map<Expression, Type>();
  readonly #calls = new Map<Call, ResolvedCall>();
  readonly #names = new Map<Expression, string>();
  readonly #issues: Issue[] = [];
  /** The innermost scope comes last. */
  readonly #scopes: ReadonlyMap<string, Type>[] = [];
  readonly #bindings = new Map<string, Type>();
  #fresh = 0;

  constructor(declarations: Declarations) {
    this.#declarations = declarations;
  }

  result(expression: Expression): Checked {
    const types = new Map([...this.#types].map(([part, type]) => [part, substitute(this.#bindings, type, true)]));
    return { expression, types, calls: this.#calls, names: this.#names, issues: this.#issues };
  }

  check(expression: Expression): Type {
    const found = this.#typeOf(expression);
    const type = hasMoreParts(this.#bindings, found, TYPE_PARTS_MAX)
      ? this.#issue(expression.offset, `the type of the expression has more than ${TYPE_PARTS_MAX} parts`)
      : found;
    this.#types.set(expression, type);
    return type;
  }

  #typeOf(expression: Expression): Type {
    switch (expression.kind) {
      case 'literal':
        return typeOfLiteral(expression.value);
      case 'identifier':
        return this.#variable(expression.name) ?? this.#undeclared(expression.name, expression.offset);
      case 'select':
        return this.#select(expression);
      case 'call':
        return this.#call(expression);
      case 'list':
        return this.#list(expression);
      case 'map':
        return this.#map(expression);
      case 'object':
        return this.#object(expression);
      case 'comprehension':
        return this.#comprehension(expression);
    }
  }

  #issue(offset: number, message: string): Type {
    this.#issues.push({ message, offset });
    return ERROR;
  }

  #undeclared(name: string, offset: number): Type {
    return this.#issue(offset, `undeclared reference to '${name}' (in container '')`);
  }

  #variable(name: string): Type | undefined {
    for (let at = this.#scopes.length - 1; at >= 0; at -= 1) {
      const type = this.#scopes[at]?.get(name);
      if (type !== undefined) {
        return type;
      }
    }
    return this.#declarations.variables.get(name.replace(/^\./, ''));
  }

  #select(expression: Select): Type {
    const name = qualifiedName(expression);
    const variable = name === undefined ? undefined : this.#variable(name);
    if (name !== undefined && variable !== undefined) {
      this.#names.set(expression, name);
      return variable;
    }
    const type = this.#field(expression.operand, expression.field, expression.offset, false);
    return expression.presence ? BOOL : type;
  }

  #field(operand: Expression, field: string, offset: number, optional: boolean): Type {
    const actual = substitute(this.#bindings, this.check(operand), false);
    const inside = optionalValue(actual);
    const type = this.#fieldOf(inside ?? actual, field, offset);
    return optional || inside !== undefined ? optionalOf(type) : type;
  }

  #fieldOf(type: Type, field: string, offset: number): Type {
    if (type.kind === 'map') {
      return type.value;
    }
    if (type.kind === 'object') {
      return type.fields.get(field) ?? this.#issue(offset, `undefined field '${field}'`);
    }
    if (type.kind === 'parameter') {
      this.#isAssignable(DYN, type);
    } else if (!isDynamic(type)) {
      this.#issue(offset, `type '${formatType(type)}' does not support field selection`);
    }
    return DYN;
  }

  #call(call: Call): Type {
    const { name, target, arguments: args, offset } = call;
    if (name === '_?._') {
      const [operand, field] = args as [Expression, Expression];
      this.check(field);
      return this.#field(operand, field.kind === 'literal' ? String(field.value) : '', offset, true);
    }
    const types = args.map((argument) => this.check(argument));
    const prefix = target === undefined ? undefined : qualifiedName(target);
    const isFunction =
      target === undefined || (prefix !== undefined && this.#declarations.functions.has(`${prefix}.${name}`));
    const functionName = isFunction && prefix !== undefined ? `${prefix}.${name}` : name;
    const receiver = isFunction ? undefined : target;
    const all = receiver === undefined ? types : [this.check(receiver), ...types];
    const overloads = this.#declarations.functions.get(functionName);
    if (overloads === undefined) {
      return this.#undeclared(functionName, offset);
    }
    if (name === '_&&_' || name === '_||_') {
      return this.#logical(call, all, overloads);
    }
    return this.#resolve({ call, name: functionName, receiver, overloads, types: all });
  }

  #logical(call: Call, types: readonly Type[], overloads: readonly Overload[]): Type {
    const mismatched = types.filter((type, at) => {
      if (this.#isAssignable(type, BOOL)) {
        return false;
      }
      this.#issue((call.arguments[at] as Expression).offset, `expected type 'bool' but found '${this.#format(type)}'`);
      return true;
    });
    this.#calls.set(call, { overloads, target: undefined });
    return mismatched.length > 0 ? ERROR : BOOL;
  }

  #resolve({ call, name, receiver, overloads, types }: Resolution): Type {
    const matching: Overload[] = [];
    let result: Type | undefined;
    for (const overload of overloads) {
      if (overload.member !== (receiver !== undefined)) {
        continue;
      }
      const fresh = this.#freshParameters(overload);
      const parameters = overload.parameters.map((type) => substitute(fresh, type, false));
      if (!assign(this.#bindings, types, parameters)) {
        continue;
      }
      matching.push(overload);
      const type = substitute(this.#bindings, substitute(fresh, overload.result, false), false);
      if (result === undefined) {
        result = type;
      } else if (!isDynamic(result) && !sameType(result, type)) {
        result = DYN;
      }
    }
    if (result === undefined) {
      const [first, ...rest] = types.map((type) => this.#format(type));
      const signature =
        receiver === undefined
          ? `(${[first, ...rest].filter((type) => type !== undefined).join(', ')})`
          : `${first}.(${rest.join(', ')})`;
      return this.#issue(call.offset, `found no matching overload for '${name}' applied to '${signature}'`);
    }
    this.#calls.set(call, { overloads: matching, target: receiver });
    return result;
  }

  /** Each call of a generic function gets fresh type parameters. */
  #freshParameters(overload: Overload): Bindings {
    const names = new Set<string>();
    const collect = (type: Type): void => {
      if (type.kind === 'parameter') {
        names.add(type.name);
      }
      for (const inner of parametersOf(type)) {
        collect(inner);
      }
    };
    overload.parameters.forEach(collect);
    collect(overload.result);
    return new Map([...names].map((name) => [name, this.#freshParameter()]));
  }

  #freshParameter(): Type {
    this.#fresh += 1;
    return parameter(`_var${this.#fresh - 1}`);
  }

  #format(type: Type): string {
    return formatType(substitute(this.#bindings, type, true));
  }

  #isAssignable(to: Type, from: Type): boolean {
    return assign(this.#bindings, [to], [from]);
  }

  #list({ elements }: ListLiteral): Type {
    let joined: Type | undefined;
    for (const { value, optional } of elements) {
      joined = this.#join(joined, this.#element(value, optional));
    }
    return listOf(joined ?? this.#freshParameter());
  }

  #map({ entries }: MapLiteral): Type {
    let keys: Type | undefined;
    let values: Type | undefined;
    for (const { key, value, optional } of entries) {
      keys = this.#join(keys, this.check(key));
      values = this.#join(values, this.#element(value, optional));
    }
    return mapOf(keys ?? this.#freshParameter(), values ?? this.#freshParameter());
  }

  /** The type of an element in a literal. After a `?` it must be an optional, and counts as the type inside. */
  #element(value: Expression, optional: boolean): Type {
    const type = this.check(value);
    if (!optional) {
      return type;
    }
    const inside = optionalValue(type);
    if (inside === undefined && !isDynamic(type)) {
      this.#mismatch(value.offset, optionalOf(type), type);
    }
    return inside ?? type;
  }

  /** Mixed types join to dyn here; `checkLiterals` rejects them where Kubernetes does. */
  #join(known: Type | undefined, next: Type): Type {
    if (known === undefined) {
      return next;
    }
    return this.#isAssignable(known, next) ? mostGeneral(known, next) : DYN;
  }

  #mismatch(offset: number, expected: Type, found: Type): Type {
    return this.#issue(offset, `expected type '${this.#format(expected)}' but found '${this.#format(found)}'`);
  }

  #object({ typeName, fields, offset }: ObjectLiteral): Type {
    const type = this.#declarations.objects(typeName);
    if (type === undefined) {
      return this.#undeclared(typeName, offset);
    }
    for (const field of fields) {
      const actual = this.#element(field.value, field.optional);
      const expected = this.#fieldOf(type, field.name, field.offset);
      if (this.#isAssignable(expected, actual)) {
        continue;
      }
      const types = `'${this.#format(expected)}' but provided type is '${this.#format(actual)}'`;
      this.#issue(field.offset, `expected type of field '${field.name}' is ${types}`);
    }
    return type;
  }

  #comprehension(comprehension: Comprehension): Type {
    const range = substitute(this.#bindings, this.check(comprehension.range), false);
    const accumulator = this.check(comprehension.start);
    this.#scopes.push(new Map([[comprehension.accumulator, accumulator]]));
    const types = this.#elementTypes(comprehension, range);
    this.#scopes.push(new Map(comprehension.variables.map((name, at) => [name, types[at] as Type])));
    this.#expect(comprehension.condition, BOOL);
    this.#expect(comprehension.step, accumulator);
    this.#scopes.pop();
    const result = this.check(comprehension.result);
    this.#scopes.pop();
    return substitute(this.#bindings, result, false);
  }

  #elementTypes({ variables, range }: Comprehension, type: Type): readonly Type[] {
    if (type.kind === 'list') {
      return variables.length === 1 ? [type.element] : [INT, type.element];
    }
    if (type.kind === 'map') {
      return [type.key, type.value];
    }
    if (isDynamic(type) || type.kind === 'parameter') {
      this.#isAssignable(DYN, type);
      return [DYN, DYN];
    }
    const text = `expression of type '${this.#format(type)}' cannot be range of a comprehension (must be list, map, or dynamic)`;
    return [this.#issue(range.offset, text), ERROR];
  }

  #expect(expression: Expression, expected: Type): void {
    const found = this.check(expression);
    if (!this.#isAssignable(expected, found)) {
      this.#mismatch(expression.offset, expected, found);
    }
  }
}

interface Resolution {
  readonly call: Call;
  readonly name: string;
  readonly receiver: Expression | undefined;
  readonly overloads: readonly Overload[];
  /** The types of the receiver, if any, and of the arguments. */
  readonly types: readonly Type[];
}
