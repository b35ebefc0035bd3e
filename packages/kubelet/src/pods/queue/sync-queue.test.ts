import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SyncQueue } from './sync-queue.ts';

describe('SyncQueue', () => {
  let clock: VirtualClock;
  let scope: Scope;
  let looks: string[];
  let answers: (() => Promise<number | undefined>)[];

  const open = (concurrencyMax = 10) => {
    const boxes = new SyncQueue({
      clock,
      scope,
      logger: silentLogger,
      concurrencyMax,
      retryMs: () => 10_000,
      sync: (uid) => {
        looks.push(uid);
        return (answers.shift() ?? (() => Promise.resolve(undefined)))();
      },
    });
    boxes.start();
    return boxes;
  };

  beforeEach(() => {
    clock = new VirtualClock();
    scope = new Scope('test', silentLogger);
    looks = [];
    answers = [];
  });
  afterEach(() => scope.close());

  it('syncs a pod once for many wakes, and again when it is woken meanwhile', async () => {
    const busy = Promise.withResolvers<undefined>();
    answers = [() => busy.promise];
    const boxes = open();
    boxes.wake('a');
    boxes.wake('a');
    await clock.advance(1);
    expect(looks).toEqual(['a']);
    boxes.wake('a');
    boxes.wake('a');
    await clock.advance(1);
    expect(looks).toEqual(['a']);
    busy.resolve(undefined);
    await clock.advance(1);
    expect(looks).toEqual(['a', 'a']);
  });

  it('syncs again after the returned delay, which an earlier sync replaces', async () => {
    answers = [() => Promise.resolve(100), () => Promise.resolve(1_000)];
    const boxes = open();
    boxes.wake('a');
    await clock.advance(50);
    boxes.wake('a');
    await clock.advance(500);
    expect(looks).toEqual(['a', 'a']);
    await clock.advance(500);
    expect(looks).toEqual(['a', 'a', 'a']);
    await clock.advance(100_000);
    expect(looks).toHaveLength(3);
  });

  it('retries after a failure', async () => {
    const fail = () => Promise.reject(new Error('no'));
    answers = [fail, fail, fail];
    open().wake('a');
    await clock.advance(9_999);
    expect(looks).toHaveLength(1);
    await clock.advance(1);
    expect(looks).toHaveLength(2);
    await clock.advance(9_999);
    expect(looks).toHaveLength(2);
    await clock.advance(1);
    expect(looks).toHaveLength(3);
  });

  it('limits concurrent syncs', async () => {
    const busy = Promise.withResolvers<undefined>();
    answers = [() => busy.promise, () => busy.promise];
    const boxes = open(2);
    for (const uid of ['a', 'b', 'c']) {
      boxes.wake(uid);
    }
    await clock.advance(1);
    expect(looks).toEqual(['a', 'b']);
    busy.resolve(undefined);
    await clock.advance(1);
    expect(looks).toEqual(['a', 'b', 'c']);
  });

  it('leaves no timer behind when its scope closes', async () => {
    answers = [() => Promise.resolve(100)];
    open().wake('a');
    await clock.advance(1);
    await scope.close();
    await clock.advance(1_000);
    expect(looks).toEqual(['a']);
  });
});
