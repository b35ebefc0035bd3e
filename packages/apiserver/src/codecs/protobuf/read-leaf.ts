import { type Json, parseJson, type WireReader } from '@wherry/formats';
import { ProtobufError } from './errors.ts';
import type { SpecialCode, UnionCode } from './messages.ts';
import { microTimeText, timeText } from './times.ts';

/** Go's zero time in seconds since 1970, which is null in JSON. */
const ZERO_TIME = -62_135_596_800;

/** Reads a message whose JSON form is a single value: Quantity, IntOrString, RawExtension, Time or MicroTime. */
export function readLeaf(reader: WireReader, code: Exclude<SpecialCode, UnionCode>, end: number): Json {
  switch (code) {
    case 'q':
      return readText(reader, end) || '0';
    case 'x':
      return readIntOrString(reader, end);
    case 'r':
      return rawJson(readText(reader, end));
    case 't':
    case 'm':
      return readTime(reader, code, end);
  }
}

/** Reads the string in field 1. */
function readText(reader: WireReader, end: number): string {
  let text = '';
  while (reader.at < end) {
    reader.next(end);
    if (reader.field === 1) {
      text = reader.wire === 2 ? reader.string(end) : wrongWire(reader.wire, 'Raw');
    } else {
      reader.skip(end);
    }
  }
  return text;
}

function readTime(reader: WireReader, code: 't' | 'm', end: number): Json {
  if (reader.at === end) {
    return null;
  }
  let seconds = 0;
  let nanos = 0;
  while (reader.at < end) {
    reader.next(end);
    if (reader.wire === 0 && reader.field === 1) {
      seconds = reader.integer(end);
    } else if (reader.wire === 0 && reader.field === 2) {
      nanos = reader.integer(end);
    } else {
      reader.skip(end);
    }
  }
  if (seconds === ZERO_TIME) {
    return null;
  }
  const text = code === 't' ? timeText(seconds) : microTimeText(seconds, nanos);
  if (text === undefined) {
    throw new ProtobufError(`a time of ${seconds} seconds lies outside the years 0 to 9999`);
  }
  return text;
}

function readIntOrString(reader: WireReader, end: number): Json {
  let isText = false;
  let integer = 0;
  let text = '';
  while (reader.at < end) {
    reader.next(end);
    if (reader.wire === 0 && reader.field === 1) {
      isText = reader.integer(end) !== 0;
    } else if (reader.wire === 0 && reader.field === 2) {
      integer = reader.integer(end);
    } else if (reader.wire === 2 && reader.field === 3) {
      text = reader.string(end);
    } else {
      reader.skip(end);
    }
  }
  return isText ? text : integer;
}

function rawJson(text: string): Json {
  if (text === '') {
    return null;
  }
  try {
    return parseJson(text) as Json;
  } catch (cause) {
    throw new ProtobufError(`embedded JSON cannot be read: ${(cause as Error).message}`, { cause });
  }
}

/** @throws ProtobufError with upstream's message */
export function wrongWire(wire: number, field: string): never {
  const name = `${field.slice(0, 1).toUpperCase()}${field.slice(1)}`;
  throw new ProtobufError(`proto: wrong wireType = ${wire} for field ${name}`);
}
