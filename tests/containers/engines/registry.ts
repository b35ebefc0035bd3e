import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { architectureOf, pauseElf } from '../../../packages/images/src/index.ts';
import { tarPieces } from '../../../packages/images/src/tar.ts';
import { eventually } from '../../harness/eventually.ts';
import { registryProgram } from '../../harness/fetched-programs.ts';

export const account = { username: 'reader', password: 'first-password' };
/** bcrypt, the only kind that the registry takes. */
const htpasswd = `${account.username}:$2b$04$abcdefghijklmnopqrstuuT2j8U6U5rBY6aIOMzZiJOWuJPYKLLOe\n`;
const authorization = `Basic ${btoa(`${account.username}:${account.password}`)}`;
const digestOf = (bytes: Uint8Array) => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

/** Debian's docker-registry on a free port of 127.0.0.1, where engines accept plain HTTP. It requires `account`. */
export async function startRegistry() {
  const program = await registryProgram();
  const folder = mkdtempSync(join(tmpdir(), 'wherry-registry-'));
  writeFileSync(join(folder, 'htpasswd'), htpasswd);
  const config = {
    version: '0.1',
    storage: { filesystem: { rootdirectory: folder } },
    http: { addr: '127.0.0.1:0' },
    auth: { htpasswd: { realm: 'test', path: join(folder, 'htpasswd') } },
  };
  writeFileSync(join(folder, 'config.yml'), JSON.stringify(config));
  // The registry is killed when this process dies.
  const child = spawn('setpriv', ['--pdeathsig=KILL', program, 'serve', join(folder, 'config.yml')], {
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const ended = once(child, 'close');
  let log = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    log += text;
  });
  const host = await eventually('the registry listens', () => {
    const address = /listening on (127\.0\.0\.1:\d+)/.exec(log)?.[1];
    if (address === undefined) {
      throw new Error(log);
    }
    return address;
  });

  async function send(method: string, url: string, body?: Uint8Array, type = 'application/octet-stream') {
    const response = await fetch(url, { method, body, headers: { authorization, 'content-type': type } });
    const answer = await response.text();
    if (!response.ok) {
      throw new Error(`${method} ${url}: ${response.status} ${answer}`);
    }
    return response;
  }

  async function upload(repository: string, mediaType: string, bytes: Uint8Array) {
    const { headers } = await send('POST', `http://${host}/v2/${repository}/blobs/uploads/`);
    await send('PUT', `${headers.get('location')}&digest=${digestOf(bytes)}`, bytes);
    return { mediaType, digest: digestOf(bytes), size: bytes.length };
  }

  return {
    host,
    /** The users whose logins were refused, from offset `from` of the log on. */
    refused: (from: number) =>
      [...log.slice(from).matchAll(/error authenticating user \\"(.*?)\\"/g)].map(([, user]) => user),
    logLength: () => log.length,

    /** Pushes `repository:1`, an image that only waits and that no engine has yet. */
    async push(repository: string) {
      const architecture = architectureOf(process.arch);
      const tar = Buffer.concat(
        await tarPieces([
          { kind: 'file', path: 'pause', mode: 0o755, content: pauseElf(architecture) },
          { kind: 'file', path: 'id', mode: 0o644, content: Buffer.from(crypto.randomUUID()) },
        ]),
      );
      const rootfs = { type: 'layers', diff_ids: [digestOf(tar)] };
      const settings = JSON.stringify({ architecture, os: 'linux', config: { Entrypoint: ['/pause'] }, rootfs });
      const config = await upload(repository, 'application/vnd.oci.image.config.v1+json', Buffer.from(settings));
      const layer = await upload(repository, 'application/vnd.oci.image.layer.v1.tar+gzip', gzipSync(tar));
      const mediaType = 'application/vnd.oci.image.manifest.v1+json';
      const manifest = Buffer.from(JSON.stringify({ schemaVersion: 2, mediaType, config, layers: [layer] }));
      await send('PUT', `http://${host}/v2/${repository}/manifests/1`, manifest, mediaType);
      const hex = layer.digest.slice('sha256:'.length);
      const file = join(folder, 'docker/registry/v2/blobs/sha256', hex.slice(0, 2), hex, 'data');
      return {
        name: `${host}/${repository}:1`,
        byDigest: `${host}/${repository}@${digestOf(manifest)}`,
        /** Damages the stored layer, or repairs it: an engine notices only after its pull has begun. */
        toggleDamage: () => writeFileSync(file, readFileSync(file).reverse()),
      };
    },

    async stop() {
      child.kill('SIGKILL');
      await ended;
      rmSync(folder, { recursive: true });
    },
  };
}
