import { notFound, resources } from '@wherry/api';
import type { ApiClient } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { Reader } from './reader.ts';

/** Reads from a server with these responses, a get first, while 3 is acknowledged and 4 is being written. */
async function read(answers: (number | Error)[], revisions = [10, 11]): Promise<Reader> {
  const get = async () => {
    const answer = answers.shift() ?? new Error('no more');
    if (answer instanceof Error) throw answer;
    return { data: { number: String(answer) } };
  };
  const list = async () => ({ items: [await get()], metadata: { resourceVersion: String(revisions.shift()) } });
  const writer = { latest: { name: 'a', numbers: { acknowledged: 3, asked: 4 } }, touches: () => true };
  const reader = new Reader({
    client: { get, list } as unknown as ApiClient,
    clock: systemClock,
    namespace: 'x',
    writer,
  });
  reader.start();
  await expect.poll(() => answers).toEqual([]);
  await reader.stop();
  return reader;
}

test.each([
  ['a write under way, before and after', [3, 3, 4, 4], []],
  ['no answer', [new Error('timed out'), 3], []],
  ['a stale cache', [3, 2], ['a read of a found 2, must be 3 to 4']],
  ['a write that shows, and then does not', [4, 3], ['a read of a found 3, must be 4 to 4']],
  ['a value that was never written', [5], ['a read of a found 5, must be 3 to 4']],
  ['a lost object', [notFound(resources.configmaps, 'a')], ['a read of a found nothing, must be 3 to 4']],
])('a reader that sees %s', async (_, answers, problems) => {
  const reader = await read(answers);
  expect([reader.problems(), reader.stepsBack]).toEqual([problems, []]);
});

test('a restored store may forget writes, but its revisions must not go back', async () => {
  const reader = await read([3, 3, 1, 1], [900, 500]);
  expect(reader.problems({ fromMs: 0, toMs: 1 })).toEqual([]);
  expect(reader.stepsBack).toEqual(['a list at 500 came after one at 900']);
});
