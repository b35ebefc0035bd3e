import { type FieldType, type Message, type MessageField, messageAt, type ScalarCode } from './messages.ts';

/** A field, prepared for writing. */
export interface Field {
  readonly name: string;
  /** Field number and wire type. */
  readonly tag: number;
  readonly code: ScalarCode | 'message';
  /** For a message field, the message's line in the generated table. */
  readonly line: number;
  readonly shape: 'one' | 'inline' | 'list' | 'map';
  /** Written even when absent, because the Go field is not a pointer. */
  readonly always: boolean;
  /** The value field of a map's entries, if this field is a map. */
  readonly entry: Field | undefined;
  /** For the JSONSchemaPropsOr* unions, the line of JSONSchemaProps. */
  readonly schemaLine: number;
  /** The encoded tag and zero value, cached on first use. */
  empty: Uint8Array | undefined;
}

/** How a message is written: its fields from the highest number to the lowest. */
export interface Plan {
  readonly fields: readonly Field[];
  /** The byte at a field's position is 1 if the field is written even when the object lacks it. */
  readonly unconditional: Uint8Array;
  /** Position in `fields` by field name. */
  readonly positions: ReadonlyMap<string, number>;
  /** Scratch space that sorts an object's values into field order; all undefined between two objects. */
  readonly slots: unknown[];
  /** Whether `slots` is in use, since a message may contain itself. */
  busy: boolean;
  readonly isList: boolean;
}

const plans: (Plan | undefined)[] = [];

export function planOf(line: number): Plan {
  return plans[line] ?? makePlan(line);
}

function makePlan(line: number): Plan {
  const message: Message = messageAt(line);
  const fields = message.fields.toReversed().map((field) => planField(field, message.schemaLine));
  const plan: Plan = {
    fields,
    unconditional: Uint8Array.from(fields, ({ always, shape }) => (always || shape === 'inline' ? 1 : 0)),
    positions: new Map(fields.flatMap((field, position) => (field.shape === 'inline' ? [] : [[field.name, position]]))),
    slots: emptySlots(fields.length),
    busy: false,
    isList: message.isList,
  };
  plans[line] = plan;
  return plan;
}

export function emptySlots(length: number): unknown[] {
  return Array.from({ length }, () => undefined);
}

/** Drops the plans after a failed encoding, which may have left values in their slots. */
export function clearPlans(): void {
  plans.length = 0;
}

function planField(field: MessageField, schemaLine: number): Field {
  const shape = field.inline ? 'inline' : field.type.kind === 'map' ? 'map' : field.repeated ? 'list' : 'one';
  const values = field.type.kind === 'map' ? field.type.values : field.type;
  const item = valueField(field.name, field.type.kind === 'map' ? 2 : field.number, values, schemaLine);
  if (shape === 'map') {
    return { ...item, shape, always: false, tag: field.number * 8 + 2, entry: item };
  }
  return { ...item, shape, always: shape === 'one' && !field.pointer && !mayBeNil(values) };
}

/** Go slices are nil when absent although they are not pointers: bytes, and messages that wrap a list. */
function mayBeNil(type: FieldType): boolean {
  return type.kind === 'scalar' ? type.code === 'y' : type.kind === 'message' && messageAt(type.line).isList;
}

function valueField(name: string, number: number, type: FieldType, schemaLine: number): Field {
  const code = type.kind === 'scalar' ? type.code : 'message';
  return {
    name,
    tag: number * 8 + wireOf(code),
    code,
    line: type.kind === 'message' ? type.line : -1,
    shape: 'one',
    always: true,
    entry: undefined,
    schemaLine,
    empty: undefined,
  };
}

function wireOf(code: ScalarCode | 'message'): number {
  return code === 'b' || code === 'i' ? 0 : code === 'd' ? 1 : 2;
}
