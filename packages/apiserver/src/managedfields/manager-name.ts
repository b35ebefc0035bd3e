import { type FieldError, invalidValue, PROBLEMS_LENGTH_MAX, tooLong } from '@wherry/api';
import { textOfHeader } from '@wherry/formats';

const NAME_BYTES_MAX = 128;

/** Go's unicode.IsPrint: letters, marks, numbers, punctuation, symbols and the ASCII space. */
const printable = /^[\p{L}\p{M}\p{N}\p{P}\p{S} ]$/u;

/** A fast path for short ASCII names. */
const plain = /^[ -~]{0,128}$/;

/** The manager of a write: the fieldManager parameter, or else the program in the User-Agent. */
export function managerName(fieldManager: string, userAgent: string | undefined): string {
  return fieldManager === '' ? programName(textOfHeader(userAgent ?? '')) : fieldManager;
}

/** The printable characters of the User-Agent before its first slash. */
function programName(userAgent: string): string {
  const [prefix = ''] = userAgent.split('/', 1);
  if (plain.test(prefix)) {
    return prefix;
  }
  let name = '';
  let sizeBytes = 0;
  for (const char of prefix) {
    if (!printable.test(char)) {
      continue;
    }
    sizeBytes += Buffer.byteLength(char);
    if (sizeBytes > NAME_BYTES_MAX) {
      break;
    }
    name += char;
  }
  return name;
}

/** Upstream's ValidateFieldManager. */
export function managerNameErrors(name: string): readonly FieldError[] {
  const errors: FieldError[] = [];
  if (Buffer.byteLength(name) > NAME_BYTES_MAX) {
    errors.push(tooLong('fieldManager', NAME_BYTES_MAX));
  }
  let position = 0;
  for (const char of name) {
    if (!printable.test(char)) {
      errors.push(
        invalidValue('fieldManager', name, `invalid character ${codePointText(char)} (at position ${position})`),
      );
    }
    // Each error repeats the name.
    if (errors.length * name.length > PROBLEMS_LENGTH_MAX) {
      break;
    }
    position += Buffer.byteLength(char);
  }
  return errors;
}

/** Go's `%#U` of a character that cannot be printed. */
function codePointText(char: string): string {
  return `U+${(char.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}`;
}
