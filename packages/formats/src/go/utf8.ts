// Go measures and cuts a string by its UTF-8 bytes, and so do the limits of the API.

/** Go's `len`. */
export function utf8Length(text: string): number {
  return Buffer.byteLength(text);
}

/** The longest start of a text that has at most this many bytes. */
export function utf8Start(text: string, bytesMax: number): string {
  // A UTF-16 code unit takes at most three bytes.
  if (text.length * 3 <= bytesMax) {
    return text;
  }
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(bytesMax));
  return text.slice(0, read);
}
