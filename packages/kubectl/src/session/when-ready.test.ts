import { internalError, unauthorized } from '@wherry/api';
import { VirtualClock } from '@wherry/daemon';
import { expect, it, vi } from 'vitest';
import { whenReady } from './when-ready.ts';

const systemError = (code) => Object.assign(new Error(`connect ${code}`), { code });

/** A server whose /readyz fails with these errors, one for each request, and is ready afterwards. */
function start(errors, work = vi.fn(), timeoutMs = 10_000) {
  const clock = new VirtualClock();
  const raw = vi.fn(async ({ signal }) => {
    const error = errors.shift();
    if (error === 'silent') {
      await clock.sleep(1e9, signal);
    }
    if (error !== undefined) {
      throw error;
    }
    return { status: 200, headers: {}, body: [] };
  });
  const context = { clock, signal: new AbortController().signal, terminal: { err: vi.fn() } };
  const session = { client: { raw }, connection: { server: 'https://127.0.0.1:6443' } };
  const outcome = whenReady(context, session, timeoutMs, work).then(
    () => 'done',
    (error) => error.message,
  );
  return { raw, work, outcome: clock.advance(60_000).then(() => outcome) };
}

it('waits while connections are refused and while the server is not ready', async () => {
  const { outcome, work } = start([systemError('ECONNREFUSED'), internalError('etcd failed')]);
  expect(await outcome).toBe('done');
  expect(work).toHaveBeenCalledTimes(1);
});

it('repeats work that a server outage interrupted', async () => {
  const { outcome, work } = start([], vi.fn().mockRejectedValueOnce(systemError('ECONNRESET')));
  expect(await outcome).toBe('done');
  expect(work).toHaveBeenCalledTimes(2);
});

it.each([
  [Array(100).fill(systemError('ECONNREFUSED')), 'connect ECONNREFUSED'],
  [['silent'], 'no answer'],
])('gives up after the timeout (%#)', async (errors, reason) => {
  expect(await start(errors).outcome).toBe(
    `Waited 10 s (--timeout) for the API server at https://127.0.0.1:6443: ${reason}`,
  );
});

it('has no limit with a timeout of 0', async () => {
  expect(await start(Array(100).fill(systemError('ECONNREFUSED')), vi.fn(), 0).outcome).toBe('done');
});

it.each([unauthorized(), systemError('SELF_SIGNED_CERT_IN_CHAIN')])('does not wait for %s to pass', async (error) => {
  const { outcome, raw } = start([error]);
  expect(await outcome).toBe(error.message);
  expect(raw).toHaveBeenCalledTimes(1);
});
