import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { listenOn } from './listen.ts';
import { shortSocketPath } from './socket-path.ts';

function folder() {
  const made = mkdtempSync(join(tmpdir(), 'wherry-'));
  onTestFinished(() => rmSync(made, { recursive: true }));
  return made;
}

async function serve(path, answer) {
  mkdirSync(dirname(path), { recursive: true });
  const server = createServer((socket) => socket.end(answer));
  onTestFinished(() => void server.close());
  await listenOn(server, { path });
  return server;
}

describe.runIf(process.platform === 'linux')('a socket with a long path', () => {
  it.each([107, 108, 109, 250])('is served, reached and removed at %d bytes', async (bytes) => {
    const root = folder();
    const path = `${join(root, 'ä'.padEnd(bytes - root.length - 9, 'a'))}/s.sock`;
    expect(Buffer.byteLength(path)).toBe(bytes);
    const server = await serve(path, 'hello');
    expect(readdirSync(dirname(path))).toEqual(['s.sock']);
    using short = shortSocketPath(path);
    expect(await text(connect(short.path))).toBe('hello');
    await once(server.close(), 'close');
    expect(readdirSync(dirname(path))).toEqual([]);
  });

  it('is reached again after its directory was replaced', async () => {
    const path = join(folder(), 'a'.repeat(100), 'plugins/driver/dra.sock');
    const first = await serve(path, 'first');
    using short = shortSocketPath(path);
    await once(first.close(), 'close');
    rmSync(dirname(path), { recursive: true });
    await serve(path, 'second');
    expect(await text(connect(short.path))).toBe('second');
  });

  it('holds a descriptor only until it is disposed', () => {
    const deep = join(folder(), 'a'.repeat(100));
    mkdirSync(deep);
    const short = shortSocketPath(join(deep, 's.sock'));
    expect(existsSync(dirname(short.path))).toBe(true);
    short[Symbol.dispose]();
    short[Symbol.dispose]();
    expect(existsSync(dirname(short.path))).toBe(false);
  });

  it('is refused if its own name is too long', async () => {
    await expect(serve(join(folder(), 'a'.repeat(100)), '')).rejects.toThrow('its name exceeds 85 bytes');
  });
});
