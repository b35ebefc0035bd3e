import { jsonEqual } from '@wherry/formats';
import {
  type FieldType,
  type Message,
  type MessageField,
  messageAt,
  type ScalarCode,
} from '../codecs/protobuf/messages.ts';

/** The fields of `retired-fields.ts` that upstream's test data lacks in a kind which it has. */
const retiredFields = new Set([
  'DeviceTaintSelector.deviceClassName',
  'DeviceTaintSelector.selectors',
  'PodSpec.workloadRef',
]);

/** Any JSON object. */
export type Sample = Record<string, unknown>;

/**
 * An object with every field of a kind set, as in upstream's test data: a string holds the field's name, and a number
 * its field number.
 * @param outer the fields in which it lies. A list of a type that holds itself stays unset the second time, as in upstream.
 */
export function sampleOf(message: Message, outer: readonly MessageField[] = []): Sample {
  const sample: Sample = {};
  for (const field of message.fields) {
    if (retiredFields.has(`${message.name}.${field.name}`)) {
      continue;
    }
    if (field.type.kind === 'message' && outer.some((each) => isOfSameType(each, field))) {
      continue;
    }
    const path = [...outer, field];
    if (field.inline) {
      Object.assign(sample, field.type.kind === 'message' ? sampleOf(messageAt(field.type.line), path) : {});
    } else {
      sample[field.name] = sampleField(field, path);
    }
  }
  return sample;
}

const isOfSameType = (one: MessageField, other: MessageField): boolean =>
  one.repeated === other.repeated && jsonEqual(one.type, other.type);

function sampleField({ name, number, type, repeated }: MessageField, path: readonly MessageField[]): unknown {
  if (type.kind === 'map') {
    const isTime = type.values.kind === 'scalar' && type.values.code === 't';
    return { [`${name}Key`]: isTime ? null : sampleValue(type.values, name, number, path) };
  }
  const value = sampleValue(type, name, number, path);
  return repeated ? [value] : value;
}

function sampleValue(type: FieldType, name: string, number: number, path: readonly MessageField[]): unknown {
  if (type.kind === 'scalar') {
    return sampleScalar(type.code, name, number);
  }
  const message = messageAt(type.kind === 'message' ? type.line : -1);
  return message.isList ? [`${name}Value`] : sampleOf(message, path);
}

function sampleScalar(code: ScalarCode, name: string, number: number): unknown {
  const year = String(2000 + number);
  switch (code) {
    case 's':
    case 'x':
      return `${name}Value`;
    case 'b':
      return true;
    case 'i':
    case 'd':
      return number;
    case 'y':
      return Buffer.of(number).toString('base64');
    case 'q':
      return '0';
    case 't':
      return `${year}-01-01T01:01:01Z`;
    case 'm':
      return `${year}-01-01T01:01:01.${String(number).padStart(6, '0')}Z`;
    case 'r':
      return name === 'fieldsV1' ? {} : rawSample();
    default:
      throw new Error(`No sample for the union ${code}: upstream's test data has none`);
  }
}

/** A new object each time, so that the caller may mutate it. */
const rawSample = () => ({
  apiVersion: 'example.com/v1',
  kind: 'CustomType',
  spec: { replicas: 1 },
  status: { available: 1 },
});
