import { notFound, resources, StatusError } from '@wherry/api';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, vi } from 'vitest';
import { EventQueue } from './event-queue.ts';

const forbidden = (reason: string) =>
  new StatusError({ status: 'Failure', code: 403, reason: 'Forbidden', details: { causes: [{ reason }] } });

it.each([
  ['a namespace that ends', forbidden('NamespaceTerminating'), 0],
  ['a namespace that is gone', notFound(resources.namespaces, 'ns'), 0],
  ['another refusal', forbidden('Other'), 1],
])('warnings for an event lost to %s', async (_, error, expected) => {
  await using scope = new Scope('test', silentLogger);
  const warn = vi.fn();
  const queue = new EventQueue(scope, Object.assign(Object.create(silentLogger), { warn }));
  queue.add(() => Promise.reject(error));
  await new Promise<void>((resolve) => queue.add(async () => resolve()));
  expect(warn).toHaveBeenCalledTimes(expected);
});

it('a burst waits while the client is busy, is then written in parallel, and is cut at the limit', async () => {
  const clock = new VirtualClock();
  let isBusy = true;
  let started = 0;
  const limits = { pendingMax: 400, writersMax: 32, isBusy: () => isBusy };
  const queue = new EventQueue(new Scope('test', silentLogger), silentLogger, limits);
  const send = () => {
    started++;
    return clock.sleep(10);
  };
  for (let index = 0; index < 500; index++) {
    queue.add(send);
  }
  expect(started).toBe(1);
  isBusy = false;
  await clock.advance(10);
  expect(started).toBe(33);
  await clock.advance(1_000);
  expect(started).toBe(401);
});
