import { expect, it } from 'vitest';
import { orAborted } from './pod-environment.ts';

it.each(['before', 'meanwhile'])(
  'orAborted causes no unhandled rejection when the work fails, aborted %s',
  async (when) => {
    const unhandled: unknown[] = [];
    const note = (error: unknown) => void unhandled.push(error);
    const others = process.listeners('unhandledRejection');
    process.removeAllListeners('unhandledRejection').on('unhandledRejection', note);
    const work = Promise.withResolvers<void>();
    const stop = new AbortController();
    if (when === 'before') {
      stop.abort(new Error('too late'));
    }
    const outcome = orAborted(work.promise, stop.signal);
    stop.abort(new Error('too late'));
    await expect(outcome).rejects.toThrow('too late');
    work.reject(new Error('killed'));
    await new Promise((later) => setTimeout(later, 10));
    process.off('unhandledRejection', note);
    for (const other of others) {
      process.on('unhandledRejection', other);
    }
    expect(unhandled).toEqual([]);
  },
);
