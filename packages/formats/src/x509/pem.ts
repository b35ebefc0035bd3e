// PEM (RFC 7468) as Go's encoding/pem reads it: whatever is not a well-formed block is skipped.
import { latin1 } from './der-reader.ts';

export interface PemBlock {
  /** The block's label, for example `CERTIFICATE`. */
  readonly type: string;
  readonly hasHeaders: boolean;
  readonly bytes: Uint8Array;
}

const BEGIN = '-----BEGIN ';
const END = '-----END ';
const DASHES = '-----';

export function decodePem(text: string): readonly PemBlock[] {
  const blocks: PemBlock[] = [];
  let open: { readonly type: string; readonly lines: string[] } | undefined;
  for (const whole of text.split(/\r?\n/)) {
    const line = withoutTrailingBlanks(whole);
    if (line.startsWith(END)) {
      if (open !== undefined && line === `${END}${open.type}${DASHES}`) {
        const block = blockOf(open.type, open.lines);
        if (block !== undefined) {
          blocks.push(block);
        }
      }
      open = undefined;
    } else if (line.includes(BEGIN)) {
      const isBegin = line.lastIndexOf(BEGIN) === 0 && line.endsWith(DASHES);
      open = isBegin ? { type: line.slice(BEGIN.length, -DASHES.length), lines: [] } : undefined;
    } else {
      open?.lines.push(line);
    }
  }
  return blocks;
}

function withoutTrailingBlanks(line: string): string {
  let end = line.length;
  while (line[end - 1] === ' ' || line[end - 1] === '\t') {
    end--;
  }
  return line.slice(0, end);
}

function blockOf(type: string, lines: readonly string[]): PemBlock | undefined {
  const headers = lines.findIndex((line) => !line.includes(':'));
  if (headers === -1 && lines.length > 0) {
    return undefined;
  }
  const base64 = lines
    .slice(headers)
    .join('')
    .replace(/[ \t\r]/g, '');
  if (base64.length % 4 !== 0 || /[^A-Za-z0-9+/]/.test(base64.replace(/==?$/, ''))) {
    return undefined;
  }
  return { type, hasHeaders: headers > 0, bytes: Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)) };
}

export function encodePem(type: string, bytes: Uint8Array): string {
  const lines = btoa(latin1(bytes)).replace(/.{1,64}/g, '$&\n');
  return `${BEGIN}${type}${DASHES}\n${lines}${END}${type}${DASHES}\n`;
}
