import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import { siteServer } from './site-server.ts';

const folder = mkdtempSync(join(tmpdir(), 'wherry-site-'));
mkdirSync(join(folder, 'site/docs'), { recursive: true });
for (const path of ['private.txt', 'site/index.html', 'site/main.js', 'site/docs/index.html']) {
  writeFileSync(join(folder, path), path);
}
const server = siteServer(join(folder, 'site'));
const origin = await server.listen({ host: '127.0.0.1', port: 0 });
afterAll(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

test.each([
  ['/?a=b', 'localhost:1', { status: 200, body: 'site/index.html' }],
  ['/main.js', '127.0.0.1', { status: 200, 'content-type': expect.stringContaining('javascript') }],
  ['/docs', '127.0.0.1', { status: 301, location: '/docs/' }],
  ['/docs/', '127.0.0.1', { status: 200, body: 'site/docs/index.html' }],
  ['/missing', '127.0.0.1', { status: 404 }],
  ['/../private.txt', '127.0.0.1', { status: 403 }],
  ['/%2e%2e/private.txt', '127.0.0.1', { status: 403 }],
  ['/%', '127.0.0.1', { status: 400 }],
  ['/', 'other.example', { status: 403, body: 'This page is served only as 127.0.0.1 or localhost.' }],
])('%s with the Host header %s', async (path, host, expected) => {
  const response = await new Promise((resolve) => get(origin, { path, headers: { host } }, resolve));
  expect({ status: response.statusCode, ...response.headers, body: await text(response) }).toMatchObject(expected);
});

test('the page of a course is made for each request, and its mistake is shown as text', async () => {
  const pages = [async () => '<p>1', () => Promise.reject(new Error('<b>.md: line 3')), async () => '<p>2'];
  await using course = siteServer(join(folder, 'site'), () => pages.shift()());
  const answers = [];
  for (const url of ['/', '/?a', '/main.js', '/index.html']) {
    const { statusCode, headers, body } = await course.inject({ url, headers: { host: '127.0.0.1' } });
    answers.push([statusCode, /html|plain|javascript/.exec(headers['content-type'])[0], body]);
  }
  expect(answers).toEqual([
    [200, 'html', '<p>1'],
    [500, 'plain', '<b>.md: line 3'],
    [200, 'javascript', 'site/main.js'],
    [200, 'html', '<p>2'],
  ]);
});
