import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream, existsSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, readFile, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { renameDurably } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';
import type { Release } from './outside-programs.ts';

const FILE_BYTES_MAX = 512 << 20;

/** A download ends when it cannot connect within 10 s, or stalls for a minute. */
const curlOptions = [
  ...['--fail', '--silent', '--show-error', '--location', '--proto-redir', '=https'],
  ...['--connect-timeout', '10', '--speed-time', '60', '--max-filesize', String(FILE_BYTES_MAX)],
];

/**
 * Downloads a program with curl, which knows the user's proxies and CAs. The file appears verified or not at all,
 * and only after its companions, which go into the same folder.
 * @throws Failure
 */
export async function downloadProgram(
  context: Pick<Context, 'environment' | 'signal'>,
  { location, checksums, member, companions = [] }: Release,
  file: string,
): Promise<void> {
  const mirror = context.environment['WHERRY_RELEASE_MIRROR'];
  const urlOf = (path: string): string => (mirror ? `${mirror.replace(/\/$/, '')}/${path}` : `https://${path}`);
  await mkdir(dirname(file), { recursive: true });
  const scratch = await mkdtemp(`${file}.`);
  const download = async (path: string, name: string): Promise<string> => {
    const output = join(scratch, name);
    // Ubuntu's snap of curl may not write to a hidden folder, such as the cache.
    const options = { ...context, output: createWriteStream(output) };
    await runProgram('curl', [...curlOptions, '--url', urlOf(path)], options).catch((error: Error) => {
      context.signal.throwIfAborted();
      throw new Failure(`Cannot download ${path}: ${error.message.replace(/^.*curl: \(\d+\) /s, '')}`);
    });
    return output;
  };
  try {
    const expected = findChecksum(await readFile(await download(checksums, 'checksums'), 'utf8'), basename(location));
    if (expected === undefined) {
      throw new Failure(`${checksums} has no checksum for ${basename(location)}`);
    }
    const downloaded = await download(location, 'download');
    const actual = await sha256Of(downloaded);
    if (actual !== expected) {
      throw new Failure(`${location} has the checksum ${actual}, and should have ${expected}`);
    }

    if (member === undefined) {
      return await keep(downloaded, file);
    }
    const unpacked = companions.length === 0 ? member : dirname(member);
    await runProgram('tar', ['-xozf', downloaded, '-C', scratch, unpacked], context);
    for (const name of companions) {
      const companion = join(scratch, dirname(member), name);
      if (existsSync(companion)) {
        await keep(companion, join(dirname(file), name));
      }
    }
    await keep(join(scratch, member), file);
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

async function keep(program: string, file: string): Promise<void> {
  await chmod(program, 0o755);
  await renameDurably(program, file);
}

/** @param text a bare checksum, or lines as sha256sum writes them */
function findChecksum(text: string, name: string): string | undefined {
  for (const line of text.split('\n')) {
    const [, checksum, path = name] = /^([0-9a-f]{64})(?:\s+\*?(\S+))?\s*$/.exec(line) ?? [];
    if (checksum !== undefined && basename(path) === name) {
      return checksum;
    }
  }
  return undefined;
}

async function sha256Of(file: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const bytes of createReadStream(file)) {
    hash.update(bytes);
  }
  return hash.digest('hex');
}
