import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { RevisionReads } from './revision-reads.ts';

function start() {
  const sent = [];
  const reads = new RevisionReads((signal) => {
    const answer = Promise.withResolvers();
    sent.push({ ...answer, signal });
    return answer.promise;
  });
  return { sent, reads };
}

it('callers in step share a read, and a later one neither joins it nor waits for it', async () => {
  const { sent, reads } = start();
  const early = [reads.current(undefined), reads.current(undefined)];
  await nextTurn();
  const { signal } = new AbortController();
  const late = reads.current(signal);
  await nextTurn();
  expect(sent.map((read) => read.signal)).toEqual([undefined, signal]);
  sent[1].resolve(8);
  expect(await late).toBe(8);
  sent[0].resolve(7);
  expect(await Promise.all(early)).toEqual([7, 7]);
});

it('a caller that is cancelled leaves the read to the others, who get its failure', async () => {
  const { sent, reads } = start();
  const request = new AbortController();
  const cancelled = reads.current(request.signal);
  const other = reads.current(undefined);
  await nextTurn();
  request.abort();
  await expect(cancelled).rejects.toThrow('context canceled');
  sent[0].reject(new Error('no leader'));
  await expect(other).rejects.toThrow('no leader');
});
