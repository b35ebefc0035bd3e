// The real `docker` command, with DOCKER_DEFAULT_PLATFORM as on many a Mac, and a mock of an engine for arm64.
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@wherry/daemon';
import { Progress } from '@wherry/kubectl';
import { describeError } from '@wherry/kubectl/failure';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ensureClusterImage, registryBase } from './image.ts';

const root = join(import.meta.dirname, '../../../..');
const BASE = registryBase(root);

let folder: string;
/** The architecture of each image that the engine has. */
let images: Map<string, string>;
let requests: string[];
/** Set if the registry has only this one. */
let onlyArchitecture: string | undefined;

const engine = createServer(async (request, response) => {
  await once(request.resume(), 'end');
  const { pathname, searchParams } = new URL(request.url, 'http://engine');
  const platform = searchParams.get('platform') ?? 'none';
  const answer = (body: object, status = 200) => {
    response.writeHead(status, { 'content-type': 'application/json', 'api-version': '1.41' });
    response.end(`${JSON.stringify(body)}\n`);
  };
  const inspected = /\/images\/(.+)\/json$/.exec(decodeURIComponent(pathname))?.[1];
  if (inspected !== undefined) {
    return answer({ Architecture: images.get(inspected) }, images.has(inspected) ? 200 : 404);
  }
  if (pathname.endsWith('/images/create')) {
    requests.push(`pull ${platform}`);
    images.set(BASE, onlyArchitecture ?? platform.split('/')[1] ?? 'arm64');
  }
  if (pathname.endsWith('/build')) {
    requests.push(`build ${platform}`);
    images.set(searchParams.get('t'), images.get(BASE));
  }
  answer({ Arch: 'arm64' });
});

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-base-'));
  images = new Map();
  requests = [];
  onlyArchitecture = undefined;
  await once(engine.listen(join(folder, 'engine.sock')), 'listening');
});

afterEach(async () => {
  await once(engine.close(), 'close');
  rmSync(folder, { recursive: true });
});

function ensure(settings: object = {}): Promise<string> {
  const terminal = { err() {}, status() {} };
  const environment = { PATH: process.env.PATH, HOME: folder, DOCKER_DEFAULT_PLATFORM: 'linux/amd64', ...settings };
  const context = { root, platform: 'darwin', environment, signal: new AbortController().signal };
  return ensureClusterImage(context, { host: `unix://${folder}/engine.sock` }, new Progress(terminal, systemClock));
}

test("the base is pulled and built for the engine's platform, once", async () => {
  await ensure();
  await ensure();
  expect(requests).toEqual(['pull linux/arm64', 'build linux/arm64']);
});

test('a base and an image that the engine has for another architecture are replaced', async () => {
  const reference = await ensure();
  images.set(BASE, 'amd64').set(reference, 'amd64');
  await ensure();
  expect([...images.values()]).toEqual(['arm64', 'arm64']);
});

test('a base that the registry has only for another architecture is refused', async () => {
  onlyArchitecture = 'amd64';
  expect(await ensure().catch(describeError)).toContain(`${BASE} is for amd64, and the engine needs arm64`);
});

test("the user's own base of another architecture is refused, and left as it is", async () => {
  images.set('own:1', 'amd64');
  expect(await ensure({ WHERRY_BASE_IMAGE: 'own:1' }).catch(describeError)).toContain('--platform linux/arm64');
  expect(requests).toEqual([]);
});
