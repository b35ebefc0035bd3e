// The syntax tree of POSIX's Shell Command Language.

export type Part = { readonly isQuoted: boolean } & (
  | { readonly kind: 'text'; readonly text: string }
  /** `$name`, `${name:-word}` and the like. `${#name}` has the operator `length`. */
  | { readonly kind: 'parameter'; readonly name: string; readonly operator?: string; readonly word?: Word }
  | { readonly kind: 'command'; readonly script: Script }
  | { readonly kind: 'arithmetic'; readonly word: Word }
);

export type Word = readonly Part[];

export interface Redirection {
  readonly descriptor: number;
  readonly operator: '>' | '>>' | '>&' | '<' | '<<';
  /** For `<<`, this is the text of the here-document. The parser sets it when it reaches the next line. */
  word: Word;
}

export interface SimpleCommand {
  readonly kind: 'simple';
  readonly line: number;
  readonly assignments: readonly { readonly name: string; readonly value: Word }[];
  readonly words: readonly Word[];
}

export type CompoundCommand =
  | { readonly kind: 'group' | 'subshell'; readonly body: Script }
  | { readonly kind: 'if'; readonly condition: Script; readonly body: Script; readonly otherwise: Script }
  | { readonly kind: 'while' | 'until'; readonly condition: Script; readonly body: Script }
  | { readonly kind: 'for'; readonly name: string; readonly words: readonly Word[]; readonly body: Script }
  | { readonly kind: 'case'; readonly word: Word; readonly branches: readonly CaseBranch[] }
  | { readonly kind: 'function'; readonly name: string; readonly body: Script };

export interface CaseBranch {
  readonly patterns: readonly Word[];
  readonly body: Script;
}

export type Command = (SimpleCommand | CompoundCommand) & { readonly redirections: readonly Redirection[] };

export interface Pipeline {
  /** What joins it to the one before. */
  readonly operator: '&&' | '||' | undefined;
  readonly isNegated: boolean;
  readonly commands: readonly Command[];
}

export interface List {
  readonly pipelines: readonly Pipeline[];
  readonly isBackground: boolean;
}

export type Script = readonly List[];

export class SyntaxProblem extends Error {
  /** More lines can complete the `incomplete`. The `unsupported` may be right for bash. */
  readonly kind: 'wrong' | 'incomplete' | 'unsupported';

  constructor(kind: SyntaxProblem['kind'], message: string) {
    super(message);
    this.kind = kind;
  }
}

/** A word without its quotes. Each expansion in it is shown as `$`. */
export const textOf = (word: Word): string => word.map((part) => (part.kind === 'text' ? part.text : '$')).join('');

/** Every command of a script, also those inside other commands and inside words. */
export function* commandsOf(script: Script): Generator<Command> {
  for (const command of script.flatMap(({ pipelines }) => pipelines.flatMap(({ commands }) => commands))) {
    yield command;
    for (const inner of scriptsOf(command)) {
      yield* commandsOf(inner);
    }
  }
}

function scriptsOf(command: Command): readonly Script[] {
  const words = command.redirections.map(({ word }) => word);
  const scripts: Script[] = [];
  if ('words' in command) {
    words.push(...command.words);
  }
  if ('condition' in command) {
    scripts.push(command.condition);
  }
  if ('body' in command) {
    scripts.push(command.body);
  }
  if (command.kind === 'simple') {
    words.push(...command.assignments.map(({ value }) => value));
  }
  if (command.kind === 'if') {
    scripts.push(command.otherwise);
  }
  if (command.kind === 'case') {
    words.push(command.word);
    scripts.push(...command.branches.map(({ body }) => body));
  }
  return [...words.flatMap(substitutionsOf), ...scripts];
}

function substitutionsOf(word: Word): readonly Script[] {
  return word.flatMap((part) => {
    if (part.kind === 'text') {
      return [];
    }
    return part.kind === 'command' ? [part.script] : substitutionsOf(part.word ?? []);
  });
}
