import { isInt64, isJsonNumber, type ReverseWriter } from '@wherry/formats';
import { type Fields, isFields } from '../../managedfields/values.ts';
import { emptySlots, type Field, type Plan, planOf } from './encode-plan.ts';
import type { SpecialCode } from './messages.ts';
import { typeMismatch, writeLeaf } from './write-leaf.ts';

const noFields: Fields = {};

/**
 * Writes a message without its length. It iterates over the object's keys, not the message's many fields, because
 * looking up a missing property is the most expensive step here.
 */
export function writeMessage(writer: ReverseWriter, plan: Plan, value: Fields): void {
  const { fields, positions, unconditional } = plan;
  const slots = plan.busy ? emptySlots(fields.length) : plan.slots;
  const wasBusy = plan.busy;
  plan.busy = true;
  for (const key in value) {
    const position = positions.get(key);
    if (position !== undefined) {
      slots[position] = value[key];
    }
  }
  for (let position = 0; position < slots.length; position += 1) {
    const fieldValue = slots[position];
    if (fieldValue !== undefined) {
      slots[position] = undefined;
      writeField(writer, fields[position] as Field, fieldValue);
    } else if (unconditional[position] !== 0) {
      writeAbsent(writer, fields[position] as Field, value);
    }
  }
  plan.busy = wasBusy;
}

/** Writes a field that the object lacks: its zero value, or an inline message from the enclosing object's fields. */
function writeAbsent(writer: ReverseWriter, field: Field, owner: Fields): void {
  if (field.shape === 'inline') {
    writeNested(writer, field.line, owner);
    writer.unsigned(field.tag);
  } else {
    writeEmpty(writer, field);
  }
}

function writeField(writer: ReverseWriter, field: Field, fieldValue: unknown): void {
  if (fieldValue === null) {
    if (field.always) {
      writeEmpty(writer, field);
    }
  } else if (field.shape === 'one') {
    writeValue(writer, field, fieldValue);
    writer.unsigned(field.tag);
  } else if (field.shape === 'list') {
    writeList(writer, field, fieldValue);
  } else {
    writeMap(writer, field, fieldValue);
  }
}

/** Writes Go's zero value for a field that is not a pointer. */
function writeEmpty(writer: ReverseWriter, field: Field): void {
  if (field.empty === undefined) {
    const before = writer.size;
    makeEmpty(writer, field);
    field.empty = writer.copy(writer.size - before);
  } else {
    writer.raw(field.empty);
  }
}

function makeEmpty(writer: ReverseWriter, field: Field): void {
  switch (field.code) {
    case 'd':
      writer.double(0);
      break;
    case 'message':
      writeNested(writer, field.line, noFields);
      break;
    case 'q':
      writeValue(writer, field, '0');
      break;
    case 'x':
      writeValue(writer, field, 0);
      break;
    case 'B':
      writeValue(writer, field, false);
      break;
    case 's':
    case 'y':
    case 'b':
    case 'i':
    case 't':
    case 'm':
    case 'r':
    case 'A':
    case 'S':
      // The empty string, false, 0, or an empty message (times, raw JSON and the other unions).
      writer.byte(0);
  }
  writer.unsigned(field.tag);
}

function writeNested(writer: ReverseWriter, line: number, value: Fields): void {
  const before = writer.size;
  writeMessage(writer, planOf(line), value);
  writer.unsigned(writer.size - before);
}

function writeList(writer: ReverseWriter, field: Field, fieldValue: unknown): void {
  if (!Array.isArray(fieldValue)) {
    throw typeMismatch(field, 'a list', fieldValue);
  }
  for (let index = fieldValue.length - 1; index >= 0; index -= 1) {
    const item: unknown = fieldValue[index];
    if (item === undefined || item === null) {
      writeEmpty(writer, field);
    } else {
      writeValue(writer, field, item);
      writer.unsigned(field.tag);
    }
  }
}

/** Writes entries sorted by key, as upstream does. */
function writeMap(writer: ReverseWriter, field: Field, fieldValue: unknown): void {
  if (!isFields(fieldValue)) {
    throw typeMismatch(field, 'a map', fieldValue);
  }
  const entry = field.entry ?? field;
  const keys = Object.keys(fieldValue);
  if (keys.length > 1) {
    keys.sort();
  }
  for (let index = keys.length - 1; index >= 0; index -= 1) {
    const key = keys[index] as string;
    const before = writer.size;
    const value = fieldValue[key];
    if (value === undefined || value === null) {
      if (entry.code !== 'y') {
        writeEmpty(writer, entry);
      }
    } else {
      writeValue(writer, entry, value);
      writer.unsigned(entry.tag);
    }
    writer.string(key);
    writer.byte(0x0a);
    writer.unsigned(writer.size - before);
    writer.unsigned(field.tag);
  }
}

function writeValue(writer: ReverseWriter, field: Field, value: unknown): void {
  const { code } = field;
  switch (code) {
    case 's':
      if (typeof value !== 'string') {
        throw typeMismatch(field, 'a string', value);
      }
      writer.string(value);
      return;
    case 'message':
      writeStructured(writer, field, value);
      return;
    case 'b':
      if (typeof value !== 'boolean') {
        throw typeMismatch(field, 'a boolean', value);
      }
      writer.byte(value ? 1 : 0);
      return;
    case 'i':
      if (!isInt64(value)) {
        throw typeMismatch(field, 'an integer', value);
      }
      writer.integer(value);
      return;
    case 'd':
      if (!isJsonNumber(value)) {
        throw typeMismatch(field, 'a number', value);
      }
      writer.double(Number(value));
      return;
    case 'y': {
      if (typeof value !== 'string') {
        throw typeMismatch(field, 'base64', value);
      }
      const bytes = Buffer.from(value, 'base64');
      writer.raw(bytes);
      writer.unsigned(bytes.length);
      return;
    }
    case 'q':
    case 't':
    case 'm':
    case 'x':
    case 'r':
    case 'A':
    case 'B':
    case 'S': {
      const before = writer.size;
      writeSpecial(writer, field, code, value);
      writer.unsigned(writer.size - before);
    }
  }
}

/** Writes a nested message. One that only wraps a list is a list in JSON. */
function writeStructured(writer: ReverseWriter, field: Field, value: unknown): void {
  const plan = planOf(field.line);
  const before = writer.size;
  if (!plan.isList) {
    if (!isFields(value)) {
      throw typeMismatch(field, 'an object', value);
    }
    writeMessage(writer, plan, value);
  } else {
    const [items] = plan.fields;
    if (items !== undefined) {
      writeList(writer, items, value);
    }
  }
  writer.unsigned(writer.size - before);
}

/** Writes a message that has its own JSON form, without its length. */
function writeSpecial(writer: ReverseWriter, field: Field, code: SpecialCode, value: unknown): void {
  switch (code) {
    case 'A':
    case 'S':
      writeSchemaOrList(writer, field, code, value);
      return;
    case 'B':
      if (typeof value !== 'boolean') {
        writeSchema(writer, field, value);
        writer.byte(0x12);
      }
      writer.byte(value === false ? 0 : 1);
      writer.byte(0x08);
      return;
    case 'q':
    case 't':
    case 'm':
    case 'x':
    case 'r':
      writeLeaf(writer, field, code, value);
  }
}

function writeSchemaOrList(writer: ReverseWriter, field: Field, code: 'A' | 'S', value: unknown): void {
  if (!Array.isArray(value)) {
    writeSchema(writer, field, value);
    writer.byte(0x0a);
    return;
  }
  for (const item of value.toReversed() as readonly unknown[]) {
    if (code === 'A') {
      writeSchema(writer, field, item);
    } else if (typeof item === 'string') {
      writer.string(item);
    } else {
      throw typeMismatch(field, 'a list of strings', value);
    }
    writer.byte(0x12);
  }
}

/** A schema with its length. */
function writeSchema(writer: ReverseWriter, field: Field, value: unknown): void {
  if (!isFields(value)) {
    throw typeMismatch(field, 'a schema', value);
  }
  writeNested(writer, field.schemaLine, value);
}
