// Lists with a maximum length. The items of a list that is too long are not validated.
// Upstream: pkg/apis/resource/validation/validation.go, validateSlice, validateSet.
import { declared, duplicate, type ErrorList, tooMany } from '../validation/errors.ts';

type Validator<T> = (errors: ErrorList, item: T, path: string) => void;

export function validateList<T>(
  errors: ErrorList,
  items: readonly T[] | undefined,
  itemsMax: number,
  path: string,
  validate: Validator<T>,
): boolean {
  if (items === undefined) {
    return true;
  }
  if (items.length > itemsMax) {
    errors.push(tooMany(path, items.length, itemsMax));
    return false;
  }
  for (const [index, item] of items.entries()) {
    validate(errors, item, `${path}[${index}]`);
  }
  return true;
}

/**
 * As {@link validateList}, with unique keys.
 * @param uniqueness where upstream declares it in a tag of the field, the error shows the item and not its key
 */
export function validateSet<T>(
  errors: ErrorList,
  items: readonly T[] | undefined,
  itemsMax: number,
  path: string,
  validate: Validator<T>,
  keyOf: (item: T) => string,
  uniqueness?: 'declared',
): void {
  if (!validateList(errors, items, itemsMax, path, validate)) {
    return;
  }
  const keys = new Set<string>();
  for (const [index, item] of (items ?? []).entries()) {
    const key = keyOf(item);
    if (keys.has(key)) {
      const at = `${path}[${index}]`;
      errors.push(uniqueness === 'declared' ? declared(duplicate(at, item)) : duplicate(at, key));
    }
    keys.add(key);
  }
}
