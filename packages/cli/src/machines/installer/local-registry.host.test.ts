// The installer's files, served by deploy/kubeadm/registry.sh, and the script that points containerd at it.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { imageArchive } from '@wherry/images';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { writeLocalRegistry } from './local-registry.ts';

const scripts = join(import.meta.dirname, '../../../../../deploy/kubeadm');
const digestOf = (bytes: Buffer) => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;
let folder: string;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'wherry-local-registry-'));
  const layer = [{ kind: 'file', path: 'program', mode: 0o755, content: Buffer.from('text') }];
  const references = ['registry.k8s.io/coredns/coredns:v1', 'registry.k8s.io/coredns/coredns:v2', 'wherry/echo:1'];
  const sources = references.map((reference) => ({
    reference,
    contentKey: '',
    config: {},
    layers: async () => [layer],
  }));
  const archive = join(folder, 'images');
  mkdirSync(archive);
  execFileSync('tar', ['-xC', archive], { input: Buffer.concat(await imageArchive(sources, 'amd64')) });
  await writeLocalRegistry(join(folder, 'registry'), archive, readFileSync(join(archive, 'manifest.json'), 'utf8'));
});

afterEach(() => rmSync(folder, { recursive: true }));

function request(line: string) {
  const input = `${line} HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n`;
  const output = execFileSync(join(scripts, 'registry.sh'), [join(folder, 'registry')], { input });
  const end = output.indexOf('\r\n\r\n');
  const head = output.toString('latin1', 0, end);
  return { status: Number(head.split(' ')[1]), head, body: output.subarray(end + 4) };
}

test('a tag leads to a manifest, and that to blobs with the right digests and sizes', () => {
  const { head, body: nothing } = request('HEAD /v2/coredns/coredns/manifests/v2?ns=registry.k8s.io');
  expect(nothing).toHaveLength(0);
  const [, digest] = /Docker-Content-Digest: (\S+)/.exec(head);
  const { body } = request(`GET /v2/coredns/coredns/manifests/${digest}`);
  expect(digestOf(body)).toBe(digest);
  expect(head).toContain(`Content-Length: ${body.length}\r`);
  const { config, layers } = JSON.parse(String(body));
  expect(layers).toHaveLength(1);
  for (const blob of [config, ...layers]) {
    const served = request(`GET /v2/coredns/coredns/blobs/${blob.digest}`);
    expect({ digest: digestOf(served.body), size: served.body.length }).toEqual({
      digest: blob.digest,
      size: blob.size,
    });
    expect(served.head).toContain(`Content-Length: ${blob.size}\r`);
  }
});

test.each([
  ['HEAD /v2/coredns/coredns/manifests/v3', 404],
  ['HEAD /v2/echo/manifests/1', 404],
  ['GET /v2/coredns', 404],
  ['GET /hosts.txt', 404],
  ['GET /v2/../hosts.txt', 404],
  ['PUT /v2/coredns/coredns/manifests/v1', 405],
])('%s gets %i', (line, status) => {
  expect(request(line)).toMatchObject({ status, body: { length: 0 } });
});

describe("containerd's hosts.toml", () => {
  const OURS = '[host."http://127.0.0.1:10290"]';
  const MIRROR = '[host."https://mirror.example"]';
  const SERVER = 'server = "https://registry.k8s.io"';
  const fileOf = (registry: string) => join(folder, 'certs.d', registry, 'hosts.toml');

  function put(registry: string, text: string): void {
    mkdirSync(dirname(fileOf(registry)), { recursive: true });
    writeFileSync(fileOf(registry), text, { mode: 0o600 });
  }

  /** @returns the file's lines, without comments and the settings of each mirror */
  function update(): string[] {
    execFileSync(join(scripts, 'registry-hosts.sh'), [join(folder, 'certs.d'), join(folder, 'registry/hosts.txt')]);
    return readFileSync(fileOf('registry.k8s.io'), 'utf8').match(/^[^#\s].*/gm);
  }

  test('is made, once', () => {
    expect(update()).toEqual([OURS]);
    expect(update()).toEqual([OURS]);
  });

  test.each([
    [`${SERVER}\n${MIRROR}\n`, [SERVER, OURS, MIRROR]],
    [SERVER, [SERVER, OURS]],
    [`# ${OURS}\n${MIRROR}\n`, [OURS, MIRROR]],
  ])("keeps the user's %j", (text, expected) => {
    put('registry.k8s.io', text);
    expect(update()).toEqual(expected);
    expect(statSync(fileOf('registry.k8s.io')).mode & 0o777).toBe(0o600);
  });

  test('begins with the mirrors that applied until then', () => {
    put('_default', `${MIRROR}\n`);
    expect(update()).toEqual([OURS, MIRROR]);
  });
});
