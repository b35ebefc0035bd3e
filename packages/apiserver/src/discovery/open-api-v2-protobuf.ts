// Encodes the OpenAPI v2 document as an openapi.v2.Document of google/gnostic, the only form that kubectl's client-side
// validation reads. JSON keys without a field number here are dropped.
import { putUnsigned, varintLength } from '@wherry/formats';

type Json = unknown;
type JsonObject = Readonly<Record<string, Json>>;
/** Encodes a JSON value as a field, with its tag. */
type Field = (value: Json) => Buffer;
interface Shape {
  readonly fields: Readonly<Record<string, Field>>;
  /** Field for keys that begin with `x-`. */
  readonly extensions?: number;
}

const LENGTH_DELIMITED = 2;
const VARINT = 0;

const text =
  (number: number): Field =>
  (value) =>
    textField(number, String(value));
const flag =
  (number: number): Field =>
  (value) =>
    value === true ? trueField(number) : Buffer.alloc(0);
const repeated =
  (field: Field): Field =>
  (values) =>
    Buffer.concat((values as readonly Json[]).map(field));
/** A message whose content `encode` writes. */
const nested =
  (number: number, encode: Field): Field =>
  (value) =>
    bytesField(number, encode(value));
const message = (number: number, shape: () => Shape): Field => nested(number, (value) => encodeMessage(value, shape()));

const innerSchema: Field = message(1, () => schema);

const schema: Shape = {
  fields: {
    $ref: text(1),
    format: text(2),
    title: text(3),
    description: text(4),
    default: nested(5, encodeAny),
    required: repeated(text(19)),
    enum: repeated(nested(20, encodeAny)),
    additionalProperties: nested(21, innerSchema),
    type: nested(22, (value) => Buffer.concat([value].flat().map(text(1)))),
    items: nested(23, innerSchema),
    allOf: repeated(message(24, () => schema)),
    properties: nested(25, (value) => encodeNamed(value, schema, 1)),
  },
  extensions: 31,
};

const bodyParameter: Shape = {
  fields: {
    description: text(1),
    name: text(2),
    in: text(3),
    required: flag(4),
    schema: message(5, () => schema),
  },
  extensions: 6,
};
const queryParameter: Shape = {
  fields: { required: flag(1), in: text(2), description: text(3), name: text(4), type: text(6), uniqueItems: flag(20) },
  extensions: 23,
};
const pathParameter: Shape = {
  fields: { required: flag(1), in: text(2), description: text(3), name: text(4), type: text(5), uniqueItems: flag(19) },
  extensions: 22,
};

const response: Shape = { fields: { description: text(1), schema: nested(2, innerSchema) }, extensions: 5 };
const responseValue: Shape = { fields: { response: message(1, () => response) } };

const operation: Shape = {
  fields: {
    tags: repeated(text(1)),
    description: text(3),
    operationId: text(5),
    produces: repeated(text(6)),
    consumes: repeated(text(7)),
    parameters: repeated(nested(8, encodeParameter)),
    responses: nested(9, encodeResponses),
    schemes: repeated(text(10)),
    deprecated: flag(11),
  },
  extensions: 13,
};
const pathItem: Shape = {
  fields: {
    get: message(2, () => operation),
    put: message(3, () => operation),
    post: message(4, () => operation),
    delete: message(5, () => operation),
    options: message(6, () => operation),
    head: message(7, () => operation),
    patch: message(8, () => operation),
    parameters: repeated(nested(9, encodeParameter)),
  },
  extensions: 10,
};
const info: Shape = { fields: { title: text(1), version: text(2), description: text(3) } };
const document: Shape = {
  fields: {
    swagger: text(1),
    info: message(2, () => info),
    paths: nested(8, (value) => encodeNamed(value, pathItem, 2)),
    definitions: nested(9, (value) => encodeNamed(value, schema, 1)),
  },
  extensions: 16,
};

/** @param value the result of `openApiV2Document`; security definitions are dropped */
export function openApiV2Protobuf(value: Json): Buffer {
  return encodeMessage(value, document);
}

function encodeMessage(value: Json, shape: Shape): Buffer {
  const parts: Buffer[] = [];
  for (const [key, item] of Object.entries(value as JsonObject)) {
    const field = shape.fields[key];
    if (field !== undefined) {
      parts.push(field(item));
    } else if (key.startsWith('x-') && shape.extensions !== undefined) {
      parts.push(bytesField(shape.extensions, encodePair(key, encodeAny(item))));
    }
  }
  return Buffer.concat(parts);
}

/** A map as a repeated field of (name, value) pairs. */
function encodeNamed(map: Json, shape: Shape, number: number): Buffer {
  const pairs = Object.entries(map as JsonObject);
  return Buffer.concat(pairs.map(([name, value]) => bytesField(number, encodePair(name, encodeMessage(value, shape)))));
}

function encodePair(name: string, value: Buffer): Buffer {
  return Buffer.concat([textField(1, name), bytesField(2, value)]);
}

/** gnostic's Any holds YAML text, and JSON is valid YAML. */
function encodeAny(value: Json): Buffer {
  return textField(2, JSON.stringify(value));
}

function encodeParameter(value: Json): Buffer {
  const location = (value as JsonObject)['in'];
  if (location === 'body') {
    return bytesField(1, bytesField(1, encodeMessage(value, bodyParameter)));
  }
  const [number, shape] = location === 'path' ? ([4, pathParameter] as const) : ([3, queryParameter] as const);
  return bytesField(1, bytesField(2, bytesField(number, encodeMessage(value, shape))));
}

function encodeResponses(value: Json): Buffer {
  const wrapped = Object.entries(value as JsonObject).map(([code, body]) => [code, { response: body }] as const);
  return encodeNamed(Object.fromEntries(wrapped), responseValue, 1);
}

function trueField(number: number): Buffer {
  const tag = number * 8 + VARINT;
  const field = Buffer.allocUnsafe(varintLength(tag) + 1);
  putUnsigned(field, putUnsigned(field, 0, tag), 1);
  return field;
}

function textField(number: number, value: string): Buffer {
  const size = Buffer.byteLength(value);
  const field = emptyField(number, size);
  field.write(value, field.length - size);
  return field;
}

function bytesField(number: number, bytes: Buffer): Buffer {
  const field = emptyField(number, bytes.length);
  bytes.copy(field, field.length - bytes.length);
  return field;
}

/** Tag and length are there, the contents are to be written: documents have hundreds of thousands of fields. */
function emptyField(number: number, size: number): Buffer {
  const tag = number * 8 + LENGTH_DELIMITED;
  const field = Buffer.allocUnsafe(varintLength(tag) + varintLength(size) + size);
  putUnsigned(field, putUnsigned(field, 0, tag), size);
  return field;
}
