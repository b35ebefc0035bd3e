/** The bytes of a value in a Secret's `data` or a ConfigMap's `binaryData`. */
export function decodeBase64(text: string): Uint8Array {
  return Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
}
