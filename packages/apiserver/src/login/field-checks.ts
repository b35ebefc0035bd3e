import { duplicate, type FieldError, invalidValue, required } from '@wherry/api';
import { compileTo, type Environment, type Expression, type Type } from '@wherry/cel';

/** An error for each value that came before. Empty values are skipped. */
export function duplicates(values: readonly (string | undefined)[], pathOf: (index: number) => string): FieldError[] {
  return values.flatMap((value, index) =>
    value && values.indexOf(value) < index ? [duplicate(pathOf(index), value)] : [],
  );
}

/** Compiles a required expression, and adds to `errors` what is wrong with it. */
export function compileField(
  environment: Environment,
  source: string | undefined = '',
  types: readonly Type[],
  path: string,
  errors: FieldError[],
): Expression {
  const compiled = compileTo(environment, source, types);
  if (source.trim() === '') {
    errors.push(required(path));
  } else if ('error' in compiled) {
    errors.push(invalidValue(path, source, compiled.error));
  }
  return { source, compiled };
}
