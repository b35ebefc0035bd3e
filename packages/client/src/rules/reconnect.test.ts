import { StatusError } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { connectionError } from '../transport/transport.ts';
import { BackedOffReconnect, QuickReconnect } from './reconnect.ts';

const noJitter = { next: () => 0 };
const status = (code) => new StatusError({ code });
const broken = (code) => connectionError(code, code);
const lost = connectionError('ETIMEDOUT', 'http2: client connection lost');
const ending = (during, error, rest = {}) => ({
  during,
  error,
  hasListed: false,
  hadEvents: false,
  startedMs: 0,
  endedMs: 5_000,
  ...rest,
});
const next = (reconnect, ended) => {
  const { lists, waitMs } = reconnect.after(ended);
  return `${lists ? 'list' : 'watch'} in ${waitMs}`;
};

describe('what a reflector does next', () => {
  it.each([
    ['a failed list', ending('list', status(429)), 'list in 800', 'list in 50'],
    ['a list whose connection broke', ending('list', broken('ECONNRESET')), 'list in 800', 'list in 50'],
    ['a refused connection', ending('open', broken('ECONNREFUSED')), 'watch in 800', 'watch in 50'],
    ['a ping without an answer before the response', ending('open', lost), 'list in 800', 'watch in 50'],
    ['429', ending('open', status(429)), 'watch in 800', 'watch in 50'],
    ['429 as an event', ending('stream', status(429)), 'watch in 800', 'watch in 50'],
    ['403', ending('open', status(403)), 'list in 800', 'watch in 50'],
    ['410', ending('stream', status(410)), 'list in 800', 'list in 50'],
    ['a ping without an answer', ending('stream', broken('ETIMEDOUT')), 'list in 800', 'watch in 50'],
    ['a server that died', ending('stream', broken('ECONNRESET')), 'watch in 0', 'watch in 50'],
    ['a watch that timed out', ending('stream', undefined), 'watch in 0', 'watch in 0'],
    ['a very short watch', ending('stream', undefined, { endedMs: 999 }), 'list in 800', 'watch in 50'],
    ['one with events', ending('stream', undefined, { endedMs: 999, hadEvents: true }), 'watch in 0', 'watch in 50'],
  ])('after %s', (_, ended, upstream, quick) => {
    expect(next(new BackedOffReconnect(noJitter), ended)).toBe(upstream);
    expect(next(new QuickReconnect(noJitter), ended)).toBe(quick);
  });

  it('backs off to 30 s, and starts again every two minutes', () => {
    const reconnect = new BackedOffReconnect(noJitter);
    const waitAt = (endedMs) => reconnect.after(ending('open', broken('ECONNREFUSED'), { endedMs })).waitMs;
    const waits = [1, 2, 3, 4, 5, 6, 7, 119_000, 121_000, 151_000, 242_000].map(waitAt);
    expect(waits).toEqual([800, 1_600, 3_200, 6_400, 12_800, 25_600, 30_000, 30_000, 800, 1_600, 800]);
  });
});
