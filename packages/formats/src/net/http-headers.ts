// Header values are bytes. Node.js and undici hold them as strings of one character for each byte, where Go holds the
// bytes themselves, which are UTF-8 if they came from text.

/** Go's limit on the request line and headers. Node's default is 16 KiB. */
export const HEADER_BYTES_MAX = 1024 * 1024;

const NOT_ASCII = /[\x80-\uffff]/;

/** The header value that carries a text as UTF-8. */
export function headerOfText(text: string): string {
  return NOT_ASCII.test(text) ? Buffer.from(text).toString('latin1') : text;
}

/** The text of a header value. Bytes that are not UTF-8 become U+FFFD. */
export function textOfHeader(value: string): string {
  return NOT_ASCII.test(value) ? Buffer.from(value, 'latin1').toString() : value;
}

/**
 * All values of each header by its name in lower case. Node's `headers` joins some repeated headers and drops others.
 * @param raw alternating names and values
 */
export function headersByName(raw: readonly string[]): Map<string, string[]> {
  const headers = new Map<string, string[]>();
  for (let index = 0; index + 1 < raw.length; index += 2) {
    const name = (raw[index] ?? '').toLowerCase();
    const value = raw[index + 1] ?? '';
    const values = headers.get(name);
    if (values === undefined) {
      headers.set(name, [value]);
    } else {
      values.push(value);
    }
  }
  return headers;
}

/** Node's HTTP/1.1 decodes a Content-Disposition that follows a Content-Length as UTF-8, which changes or refuses it. */
export function withLengthLast<T extends Readonly<Record<string, unknown>>>(headers: T): T {
  if (headers['content-disposition'] === undefined || headers['content-length'] === undefined) {
    return headers;
  }
  const { 'content-length': length, ...others } = headers;
  return { ...others, 'content-length': length } as unknown as T;
}

/**
 * The head of a response that is written straight to the socket of an Upgrade request.
 * @param status the code and its reason phrase
 * @param headers by name, or as alternating names and values
 */
export function responseHead(
  status: string,
  headers: Readonly<Record<string, string | readonly string[]>> | readonly string[],
): Buffer {
  const lines = Array.isArray(headers)
    ? headers.map((part, index) => (index % 2 === 0 ? `${part}: ` : `${part}\r\n`))
    : Object.entries(headers).flatMap(([name, value]) => [value].flat().map((text) => `${name}: ${text}\r\n`));
  return Buffer.from(`HTTP/1.1 ${status}\r\n${lines.join('')}\r\n`, 'latin1');
}
