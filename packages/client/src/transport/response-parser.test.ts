import { expect, test } from 'vitest';
import { ResponseParser } from './response-parser.ts';

function parse(text, chunkBytes = text.length) {
  const parser = new ResponseParser();
  const bytes = Buffer.from(text.replaceAll('|', '\r\n'));
  let response: ReturnType<ResponseParser['end']>;
  for (let at = 0; at < bytes.length; at += chunkBytes) response = parser.push(bytes.subarray(at, at + chunkBytes));
  response ??= parser.end();
  return response && [response.status, String(response.body.bytes), parser.keepsAlive, response.headers.warning];
}

const OK = 'HTTP/1.1 200 OK|';
const CHUNKED = `${OK}Transfer-Encoding: chunked||`;

test.each([
  [`${OK}Content-Length: 3|Warning: a|warning:b: c||é!`, [200, 'é!', true, ['a', 'b: c']]],
  [`${CHUNKED}2;x=y|ab|A|0123456789|0|Trailer: t||`, [200, 'ab0123456789', true, undefined]],
  ['HTTP/1.1 100 Continue||HTTP/1.1 204||', [204, '', true, undefined]],
  [`${OK}Connection: Close|Content-Length: 0||`, [200, '', false, undefined]],
  ['HTTP/1.0 400 Bad Request||no TLS', [400, 'no TLS', false, undefined]],
  [`${OK}Content-Length: 3||ab`, undefined],
  [`${CHUNKED}2|ab|`, undefined],
])('parses %s in pieces of any size', (text, expected) => {
  for (const chunkBytes of [1, 2, 5, 1_000]) expect(parse(text, chunkBytes)).toEqual(expected);
});

test('bytes after the response end the connection', () => {
  expect(parse(`${OK}Content-Length: 1||a${OK}`, 1_000)).toEqual([200, 'a', false, undefined]);
});

test.each([
  'SSH-2.0||',
  `${OK}no colon||`,
  `${OK}Content-Length: -1||`,
  `${OK}Content-Length: 1|Content-Length: 2||`,
  `${OK}Content-Length: 1|Transfer-Encoding: chunked||`,
  `${CHUNKED}x|`,
  `${CHUNKED}1|ab|`,
  'x'.repeat(70_000),
])('rejects malformed response %#', (text) => {
  expect(() => parse(text, 100_000)).toThrow('not valid HTTP/1.1');
});
