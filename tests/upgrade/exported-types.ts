// Compares what two versions of the packages export, member by member. Assignability would not do: a class with private
// fields is assignable to no other class, not even to its own copy.
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  API,
  type Checker,
  ModuleKind,
  type Signature,
  SignatureKind,
  SymbolFlags,
  type Type,
  TypeFlags,
  type Symbol as TypeSymbol,
} from 'typescript/sync';

/** The source file of each entry point of the packages below `root`, by the name that a program imports. */
function entryPoints(root: string): ReadonlyMap<string, string> {
  const files = new Map<string, string>();
  for (const manifest of globSync(join(root, 'packages/*/package.json'))) {
    const { name, exports = {} } = JSON.parse(readFileSync(manifest, 'utf8'));
    for (const [subpath, file] of Object.entries<string>(exports)) {
      if (file.endsWith('.ts')) files.set(join(name, subpath), join(dirname(manifest), file));
    }
  }
  return files;
}

/**
 * One sentence for each change that breaks a program which was written against `released`.
 * @param released a checkout whose `node_modules/@wherry` leads to its own packages, as that of `current` does
 */
export function breakingChanges(released: string, current: string): readonly string[] {
  const before = entryPoints(released);
  const after = entryPoints(current);
  using api = new API({ cwd: current });
  const options = {
    strict: true,
    module: ModuleKind.NodeNext,
    allowImportingTsExtensions: true,
    types: ['node'],
    // The compiler would take two packages of the same name and version for one.
    deduplicatePackages: false,
  };
  const program = api.createProgram([...before.values(), ...after.values()], options);
  const { checker } = program.getProject();
  const exportsOf = (file: string | undefined): ReadonlyMap<string, TypeSymbol> => {
    const module = file === undefined ? undefined : checker.getSymbolOfSourceFile(file);
    const symbols = module === undefined ? [] : checker.getExportsOfModule(module);
    return new Map(
      symbols.map((each) => [each.name, each.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(each) : each]),
    );
  };
  const comparison = new Comparison(checker);
  for (const [entry, file] of before) {
    const present = exportsOf(after.get(entry));
    for (const [name, symbol] of exportsOf(file)) {
      comparison.ofExport(`${entry} ${name}`, symbol, present.get(name));
    }
  }
  return comparison.changes;
}

/** Who makes a value of a type. A program that only receives one does not mind a new member. */
type Maker = 'program' | 'package';

/** How many members, parameters and results are followed from an export. Generic types unfold without end. */
const DEPTH_MAX = 4;

const depthOf = (path: string): number => path.split(/[.(<]/).length - 1;
const other = (maker: Maker): Maker => (maker === 'program' ? 'package' : 'program');
const isOptional = (symbol: TypeSymbol): boolean => (symbol.flags & SymbolFlags.Optional) !== 0;
const hasMembers = (type: Type): boolean => (type.flags & (TypeFlags.Object | TypeFlags.Intersection)) !== 0;
const isPrimitive = (type: Type): boolean =>
  (type.flags & (TypeFlags.String | TypeFlags.Number | TypeFlags.Boolean)) !== 0;
const isClass = (type: Type): boolean => ((type.getSymbol()?.flags ?? 0) & SymbolFlags.Class) !== 0;
const isOurs = (symbol: TypeSymbol): boolean =>
  !symbol.declarations.some(({ path }) => path.includes('/node_modules/'));

class Comparison {
  readonly changes: string[] = [];
  readonly #checker: Checker;
  /** By pair of types, the least depth at which they were compared. */
  readonly #compared = new Map<string, number>();

  constructor(checker: Checker) {
    this.#checker = checker;
  }

  ofExport(path: string, before: TypeSymbol, after: TypeSymbol | undefined): void {
    const checker = this.#checker;
    if (after === undefined) {
      this.changes.push(`${path} is gone`);
      return;
    }
    if (before.flags & SymbolFlags.Type) {
      this.#ofTypes(path, checker.getDeclaredTypeOfSymbol(before), checker.getDeclaredTypeOfSymbol(after), 'program');
    }
    if (before.flags & SymbolFlags.Value) {
      this.#ofTypes(path, checker.getTypeOfSymbol(before), checker.getTypeOfSymbol(after), 'package');
    }
  }

  #ofTypes(path: string, nullableBefore: Type, nullableAfter: Type, maker: Maker): void {
    const checker = this.#checker;
    const before = checker.getNonNullableType(nullableBefore);
    const after = checker.getNonNullableType(nullableAfter);
    const pair = `${before.id} ${after.id} ${maker}`;
    if (before.id === after.id) return;
    if (depthOf(path) >= (this.#compared.get(pair) ?? DEPTH_MAX + 1)) return;
    this.#compared.set(pair, depthOf(path));
    if (isPrimitive(before) || isPrimitive(after)) {
      // A constant's text is no part of the promise.
      const widened = before.flags & TypeFlags.StringLiteral ? checker.getBaseTypeOfLiteralType(before) : before;
      const [made, expected] = maker === 'program' ? [before, after] : [after, widened];
      if (!checker.isTypeAssignableTo(made, expected)) {
        this.changes.push(`${path} was ${checker.typeToString(before)}, and is ${checker.typeToString(after)}`);
      }
    }
    if (!hasMembers(before) || !hasMembers(after)) return;
    if (before.isTypeReference() && after.isTypeReference() && before.getSymbol() === after.getSymbol()) {
      const argumentsAfter = checker.getTypeArguments(after);
      for (const [index, argument] of checker.getTypeArguments(before).entries()) {
        this.#ofTypes(`${path}<>`, argument, argumentsAfter[index] ?? argument, maker);
      }
      return;
    }
    this.#ofMembers(path, before, after, maker);
    for (const kind of [SignatureKind.Call, SignatureKind.Construct]) {
      const [ofBefore] = checker.getSignaturesOfType(before, kind);
      const [ofAfter] = checker.getSignaturesOfType(after, kind);
      if (ofBefore !== undefined && ofAfter !== undefined) this.#ofSignatures(path, ofBefore, ofAfter, maker);
    }
  }

  #ofMembers(path: string, before: Type, after: Type, maker: Maker): void {
    const checker = this.#checker;
    const ofBefore = this.#publicMembers(before);
    const ofAfter = this.#publicMembers(after);
    const lost = [...ofBefore.keys()].filter((name) => !ofAfter.has(name));
    if (lost.length > 0) this.changes.push(`${path} has lost ${lost.join(', ')}`);
    // A program gets its instances from the class, and the values of its flags from `parseFlags`.
    const isMadeByProgram = maker === 'program' && !isClass(after) && after.getAliasSymbol()?.name !== 'FlagValues';
    for (const [name, member] of ofAfter) {
      const former = ofBefore.get(name);
      const wasRequired = former !== undefined && !isOptional(former);
      if (isMadeByProgram && !isOptional(member) && !wasRequired) {
        this.changes.push(`${path} now requires ${name}`);
      }
      if (former !== undefined && isOurs(former)) {
        const memberMaker = isClass(after) ? 'package' : maker;
        this.#ofTypes(`${path}.${name}`, checker.getTypeOfSymbol(former), checker.getTypeOfSymbol(member), memberMaker);
      }
    }
  }

  #publicMembers(type: Type): ReadonlyMap<string, TypeSymbol> {
    const members = this.#checker.getPropertiesOfType(type).filter(({ escapedName }) => !/^__[#@]/.test(escapedName));
    return new Map(members.map((member) => [member.name, member]));
  }

  #ofSignatures(path: string, before: Signature, after: Signature, maker: Maker): void {
    const checker = this.#checker;
    const countBefore = before.getParameters().length;
    for (const [index, parameter] of after.getParameters().entries()) {
      const declaration = parameter.valueDeclaration?.resolve();
      if (index < countBefore) {
        const types = [checker.getParameterType(before, index), checker.getParameterType(after, index)] as const;
        this.#ofTypes(`${path}(${parameter.name})`, ...types, other(maker));
      } else if (maker === 'package' && declaration !== undefined && !checker.isOptionalParameter(declaration)) {
        this.changes.push(`${path} now requires the argument ${parameter.name}`);
      }
    }
    this.#ofTypes(`${path}()`, before.getReturnType(), after.getReturnType(), maker);
  }
}
