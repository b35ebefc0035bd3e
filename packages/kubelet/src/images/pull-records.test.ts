import { expect, it } from 'vitest';
import { PullRecords } from './pull-records.ts';

it('beyond 10,000 records those of removed images go, and the oldest present image stays protected', async () => {
  const stored = Object.fromEntries(Array.from({ length: 10_000 }, (_, index) => [`id-${index} repo`, ['secret']]));
  let text = JSON.stringify(stored);
  const file = {
    read: async () => text,
    write: async (next) => {
      text = next;
    },
  };
  await new PullRecords(file).recordPull('new repo', [], async () => ['id-0', 'new']);
  expect(JSON.parse(text)).toEqual({ 'id-0 repo': ['secret'], 'new repo': [] });
});
