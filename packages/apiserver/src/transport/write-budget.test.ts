import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { WriteBudget } from './write-budget.ts';

const chunk = Buffer.alloc(256 * 1024);

/** A response that is never read, and how many chunks it accepts before backpressure. */
function stalled(backlog: WriteBudget) {
  const output = new PassThrough();
  const write = backlog.writerOf(output);
  let ahead = 0;
  while (write(chunk)) {
    ahead++;
  }
  return { output, ahead };
}

it('buffers 1 MiB per response and 8 MiB in total', () => {
  const backlog = new WriteBudget(new VirtualClock());
  expect(Array.from({ length: 10 }, () => stalled(backlog).ahead)).toEqual([4, 4, 4, 4, 4, 4, 4, 4, 0, 0]);
});

it.each(['drain', 'close'])('frees its budget after the %s of a response', async (event) => {
  const backlog = new WriteBudget(new VirtualClock());
  const { output } = stalled(backlog);
  while (stalled(backlog).ahead > 0) {}
  await once(event === 'drain' ? output.resume() : output.destroy(), event);
  expect(stalled(backlog).ahead).toBe(4);
});

it('does not abort a response that is read in time', async () => {
  const clock = new VirtualClock();
  const { output } = stalled(new WriteBudget(clock));
  await clock.advance(59_000);
  await once(output.resume(), 'drain');
  await clock.advance(600_000);
  expect(output.destroyed).toBe(false);
});
