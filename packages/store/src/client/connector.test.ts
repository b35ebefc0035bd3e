import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { networkConnector } from './connector.ts';

test('an abort after a refusal by the relay of link faults raises no second error', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const relayed = connect(server.address().port, '127.0.0.1');
  await once(relayed, 'connect');
  const abort = new AbortController();
  const connecting = networkConnector({}, { connect: () => relayed })('https://127.0.0.1:1', abort.signal);
  relayed.destroy(new Error('connect ECONNREFUSED'));
  await expect(connecting.finally(() => abort.abort(new Error('another member was chosen')))).rejects.toThrow(
    'ECONNREFUSED',
  );
  // An error without a listener would be thrown by now, and fail the run.
  await setImmediate();
});
