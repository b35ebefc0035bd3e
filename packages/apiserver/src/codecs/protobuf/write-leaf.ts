import type { ReverseWriter } from '@wherry/formats';
import { goEscaped } from '@wherry/formats';
import type { Field } from './encode-plan.ts';
import { EncodeError } from './errors.ts';
import type { SpecialCode, UnionCode } from './messages.ts';
import { instantOf } from './times.ts';

/** Writes a message whose JSON form is a single value, without its length. */
export function writeLeaf(
  writer: ReverseWriter,
  field: Field,
  code: Exclude<SpecialCode, UnionCode>,
  value: unknown,
): void {
  switch (code) {
    case 'q':
      writer.string(quantity(field, value));
      writer.byte(0x0a);
      return;
    case 'x':
      writeIntOrString(writer, field, value);
      return;
    case 'r':
      writer.string(goEscaped(JSON.stringify(value)));
      writer.byte(0x0a);
      return;
    case 't':
    case 'm':
      writeTime(writer, field, code, value);
  }
}

function quantity(field: Field, value: unknown): string {
  if (typeof value !== 'string' && typeof value !== 'number') {
    throw typeMismatch(field, 'a quantity', value);
  }
  return String(value);
}

function writeTime(writer: ReverseWriter, field: Field, code: 't' | 'm', value: unknown): void {
  const instant = typeof value === 'string' ? instantOf(value) : undefined;
  if (instant === undefined) {
    throw typeMismatch(field, 'a time', value);
  }
  // As upstream, a Time keeps whole seconds and a MicroTime microseconds.
  writer.integer(code === 't' ? 0 : instant.nanos - (instant.nanos % 1000));
  writer.byte(0x10);
  writer.integer(instant.seconds);
  writer.byte(0x08);
}

function writeIntOrString(writer: ReverseWriter, field: Field, value: unknown): void {
  const isText = typeof value === 'string';
  if (!isText && !Number.isInteger(value)) {
    throw typeMismatch(field, 'an integer or a string', value);
  }
  writer.string(isText ? value : '');
  writer.byte(0x1a);
  writer.integer(isText ? 0 : (value as number));
  writer.byte(0x10);
  writer.byte(isText ? 1 : 0);
  writer.byte(0x08);
}

/** The error for a stored value that does not match its field's type. */
export function typeMismatch(field: Field, expected: string, value: unknown): EncodeError {
  return new EncodeError(`field ${field.name} must be ${expected}, not ${JSON.stringify(value)}`);
}
