import { expect, it } from 'vitest';
import { urlProblem } from './go-url.ts';

it.each([
  ['https://a.example:443/b?c=d#e', undefined],
  ['https://[::1]:443/x', undefined],
  ['a/b', undefined],
  ['', undefined],
  [':a', 'missing protocol scheme'],
  ['1a:b', 'first path segment in URL cannot contain colon'],
  ['https://a b/c', 'invalid character " " in host name'],
  ['https://a:b/c', 'invalid port ":b" after host'],
  ['https://[::1/c', "missing ']' in host"],
  ['https://[::1]x/', 'invalid port "x" after host'],
  ['https://a%20b/', 'invalid URL escape "%20"'],
  ['https://u p@h/', 'net/url: invalid userinfo'],
  ['https://a/%zz', 'invalid URL escape "%zz"'],
  ['https://a/\n', 'net/url: invalid control character in URL'],
])('urlProblem(%j)', (url, problem) => {
  expect(urlProblem(url)).toBe(problem);
});
