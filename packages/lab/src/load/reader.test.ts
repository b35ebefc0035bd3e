import { notFound, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { ABSENT, History } from './history.ts';
import { Reader } from './reader.ts';

/** Reads from a server with these responses, a get first. */
async function read(answers: (number | Error)[], revisions = [10, 11], readers: { revision: bigint }[] = []) {
  const get = async () => {
    const answer = answers.shift() ?? new Error('no more');
    if (answer instanceof Error) {
      throw answer;
    }
    return { metadata: { resourceVersion: `1${answer}` }, data: { number: String(answer) } };
  };
  const list = async () => ({ items: [await get()], metadata: { resourceVersion: String(revisions.shift()) } });
  const writer = { latest: { name: 'a', numbers: { acknowledged: 3, asked: 4 } } };
  const history = new History(systemClock);
  const reader = new Reader({
    client: { get, list } as unknown as ApiClient,
    clock: systemClock,
    namespace: 'x',
    writer,
    history,
    readers,
    name: 'reader',
  });
  readers.push(reader);
  reader.start();
  await expect.poll(() => answers).toEqual([]);
  await reader.stop();
  return { reader, outputs: history.objects?.get('a')?.map(({ output }) => output) };
}

test('a reader records values and absence, and leaves out reads without an answer', async () => {
  const { reader, outputs } = await read([3, new Error('timed out'), notFound(resources.configmaps, 'a'), 4]);
  expect(outputs).toEqual([{ number: 3, revision: '13' }, ABSENT, { number: 4, revision: '14' }]);
  expect([reader.lists, reader.stepsBack]).toEqual([1, []]);
});

test('the revisions of lists must not go back', async () => {
  const { reader } = await read([3, 3, 1, 1], [900, 500]);
  expect(reader.stepsBack).toEqual(['a list at 500 came after one at 900']);
});

test("a list must not be older than another reader's earlier one", async () => {
  const { reader } = await read([3, 3], [500], [{ revision: 900n }]);
  expect(reader.stepsBack).toEqual(['a list at 500 came after one at 900']);
});
