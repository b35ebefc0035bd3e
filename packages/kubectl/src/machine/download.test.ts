import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { download } from './download.ts';

/** It answers with the request's target, which shows whether it was asked as a proxy. */
async function serve(): Promise<string> {
  const locations = { '/moved': 'http://files.test/web.yaml?v=1', '/loop': '/loop' };
  const server = createServer(({ url = '' }, response) => {
    if (url in locations) {
      response.writeHead(302, { location: locations[url] });
    } else if (url === '/missing') {
      response.writeHead(404);
    }
    response.end(url);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it('follows a redirect from loopback to a host behind the proxy', async () => {
  const origin = await serve();
  expect(String(await download(`${origin}/moved`, { HTTP_PROXY: origin }))).toBe('http://files.test/web.yaml?v=1');
});

it.each([
  ['/missing', '", server reported 404 Not Found'],
  ['/loop', '": stopped after 10 redirects'],
])('refuses %s', async (path, problem) => {
  const url = (await serve()) + path;
  await expect(download(url, {})).rejects.toThrow(`unable to read URL "${url}${problem}`);
});
