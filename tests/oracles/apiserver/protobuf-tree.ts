// Decodes protobuf without a schema: fields by number, each a number, a string or a message.

export type Field = readonly [number: number, value: unknown];

const prefix = Buffer.from('k8s\0');

/** An answer's object, or the frames of a watch. */
export function protobufTree(body: Buffer): unknown {
  if (body.subarray(0, prefix.length).equals(prefix)) {
    return messageOf(body.subarray(prefix.length)) ?? 'unreadable';
  }
  const frames: unknown[] = [];
  for (let at = 0; at + 4 <= body.length;) {
    const end = at + 4 + body.readUInt32BE(at);
    frames.push(messageOf(body.subarray(at + 4, end)) ?? 'unreadable');
    at = end;
  }
  return frames;
}

function messageOf(bytes: Buffer): readonly Field[] | undefined {
  const fields: Field[] = [];
  let at = 0;
  const varint = (): number => {
    let value = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = bytes[at++] ?? Number.NaN;
      value += (byte & 127) * scale;
      if (!(byte >= 128)) {
        return Number.isNaN(byte) ? byte : value;
      }
    }
  };
  while (at < bytes.length) {
    const tag = varint();
    const number = Math.floor(tag / 8);
    const size = { 1: 8, 5: 4 }[tag % 8];
    if (number === 0) {
      return undefined;
    }
    if (tag % 8 === 0) {
      fields.push([number, varint()]);
    } else if (tag % 8 === 2 || size !== undefined) {
      const end = (size ?? varint()) + at;
      if (!(end <= bytes.length)) {
        return undefined;
      }
      fields.push([number, contentOf(number, bytes.subarray(at, end))]);
      at = end;
    } else {
      return undefined;
    }
  }
  return at === bytes.length ? fields : undefined;
}

/**
 * Recognizes timestamps, and the resourceVersions of objects (metadata field 6) and lists (field 2), by their shape.
 */
function contentOf(number: number, bytes: Buffer): unknown {
  const text = bytes.toString('latin1');
  if ((number === 6 || number === 2) && /^[1-9]\d*$/.test(text)) {
    return '<revision>';
  }
  if (/^[\x20-\x7e\n\t]*$/.test(text) && !/^[\n\t]/.test(text)) {
    return text;
  }
  const message = messageOf(bytes);
  const [seconds, nanoseconds] = message ?? [];
  const isTime = message?.length === 2 && Number(seconds?.[1]) > 1e9 && nanoseconds?.[1] === 0;
  return isTime ? '<time>' : (message ?? text);
}
