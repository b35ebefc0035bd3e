import { createMetrics, type LogFields, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { RateLimitedEvents } from './rate-limited-events.ts';
import { rateLimitedLogger } from './rate-limited-logger.ts';

it('RateLimitedEvents allows a burst, then a fixed rate, and counts the dropped events', async () => {
  const clock = new VirtualClock();
  const metrics = createMetrics();
  const sent: string[] = [];
  const send = new RateLimitedEvents({ perSecond: 2, burst: 3 }, clock, metrics).limit((_, __, reason) =>
    sent.push(reason),
  );
  const event = (reason: string) => send({ name: 'n' }, 'Normal', reason, '');
  for (const reason of ['1', '2', '3', '4', '5']) {
    event(reason);
  }
  expect(sent).toEqual(['1', '2', '3']);
  await clock.advance(500);
  event('6');
  event('7');
  expect(sent.at(-1)).toBe('6');
  expect(await metrics.registry.metrics()).toContain('hollow_dropped_events_total 3');
});

it('rateLimitedLogger writes a warning once per interval, with the number of suppressed ones', async () => {
  const clock = new VirtualClock();
  const lines: string[] = [];
  const logger = rateLimitedLogger(
    {
      ...silentLogger,
      warn: (fields: LogFields, message: string) => lines.push(`${message} ${fields['suppressed'] ?? ''}`),
    },
    clock,
  );
  for (let count = 0; count < 4; count++) {
    logger.warn({}, 'away');
  }
  logger.warn({}, 'other');
  await clock.advance(5_000);
  logger.warn({}, 'away');
  expect(lines).toEqual(['away ', 'other ', 'away 3']);
});
