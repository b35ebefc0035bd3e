/** Text, or the bytes of a file or request body. */
export type Source = string | Uint8Array;

/**
 * Decodes UTF-16 if the source starts with its byte order mark, otherwise UTF-8. The mark is dropped.
 * @param invalid kubectl replaces invalid bytes in a manifest with U+FFFD; upstream's YAML parser rejects them
 * @throws TypeError for invalid bytes, if `invalid` is 'refused'
 */
export function decodeText(source: Source, invalid: 'replaced' | 'refused' = 'replaced'): string {
  if (typeof source === 'string') {
    return source.startsWith('\uFEFF') ? source.slice(1) : source;
  }
  return new TextDecoder(encodingOf(source), { fatal: invalid === 'refused' }).decode(source);
}

function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) {
    return 'utf-16le';
  }
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}
