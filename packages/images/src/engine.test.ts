import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { ensureImages } from './engine.ts';
import { readProgress } from './progress.ts';
import { sandboxImage } from './sandbox-image.ts';

const lines = (...messages: object[]) => messages.map((message) => `${JSON.stringify(message)}\r\n`).join('');
/** One byte per chunk, to cover every chunk boundary. */
const streamOf = (text: string) => Readable.from([...Buffer.from(text)].map((byte) => Buffer.of(byte)));

it('readProgress passes on each message, wherever the chunks end', async () => {
  const messages = [{ status: 'Downloading', id: 'a' }, { stream: 'Loaded image: größe:1\n' }];
  const seen: object[] = [];
  await readProgress(streamOf(lines(...messages).trim()), (message) => seen.push(message));
  expect(seen).toEqual(messages);
});

it.each([
  ['both fields', lines({ status: 'Pulling' }, { errorDetail: { message: 'EOF' }, error: 'EOF' }), 'EOF'],
  ['errorDetail alone', lines({ errorDetail: { message: 'no "space" left' } }), 'no "space" left'],
  ['error alone', lines({ error: 'denied' }), 'denied'],
  ['a code alone', lines({ errorDetail: { code: 1 } }), 'the engine gives no reason'],
  ['a message that is cut off', '{"status":"Down', 'unexpected output: "{\\"status\\":\\"Down"'],
  ['plain text', 'Bad Gateway\n', 'unexpected output: "Bad Gateway"'],
])('readProgress throws for %s', async (_, text, message) => {
  await expect(readProgress(streamOf(text))).rejects.toMatchObject({ name: 'ProgressError', message });
});

it('readProgress finds a failure after any amount of progress, and refuses an endless line', async () => {
  const progress = lines({ status: 'x'.repeat(100_000) }).repeat(20);
  await expect(readProgress(Readable.from([progress, lines({ error: 'late' })]))).rejects.toThrow('late');
  await expect(readProgress(Readable.from(['x'.repeat(2 << 20)]))).rejects.toThrow('longer than 1 MiB');
});

function engineThatAnswers(answer: string, Arch = 'amd64') {
  const removed: string[] = [];
  const archives: Buffer[] = [];
  const engine = {
    version: async () => ({ Arch }),
    getImage: (name: string) => ({
      inspect: () => Promise.reject(Object.assign(new Error('No such image'), { statusCode: 404 })),
      remove: async () => removed.push(name),
    }),
    loadImage: async (archive: NodeJS.ReadableStream) => {
      archives.push(Buffer.concat(await Readable.from(archive).toArray()));
      return streamOf(answer);
    },
  };
  return { engine, removed, archives };
}

it('ensureImages fails for an image that the containerd image store cannot unpack, and removes it', async () => {
  const { engine, removed } = engineThatAnswers(
    lines(
      { stream: 'Loaded image: wherry/pause:1\n' },
      { stream: 'Error unpacking image wherry/pause:1: apply layer error: no space left on device\n' },
    ),
  );
  await expect(ensureImages(engine, [sandboxImage('amd64')])).rejects.toThrow(
    /^Cannot load images wherry\/pause:1: .*no space left on device$/,
  );
  expect(removed).toEqual(['wherry/pause:1']);
});

it('ensureImages makes images for the engine’s architecture, and refuses programs of another', async () => {
  const { engine, archives } = engineThatAnswers(lines({ stream: 'Loaded image: wherry/pause:1\n' }), 'arm64');
  expect(await ensureImages(engine, [sandboxImage('arm64')])).toEqual(['wherry/pause:1']);
  expect(archives[0]?.includes('"architecture":"arm64"')).toBe(true);
  await expect(ensureImages(engine, [sandboxImage('amd64')])).rejects.toThrow(
    'are for amd64, the engine runs on arm64',
  );
});
