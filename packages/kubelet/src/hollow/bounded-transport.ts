// Limits the requests in flight. Each holds a connection, which costs the API server more memory than a node does.
import type { Transport } from '@wherry/client';
import { Semaphore } from '../concurrency/semaphore.ts';

/** A watch counts only until its response begins. */
export function boundedTransport(transport: Transport, requestsMax: number): Transport {
  const semaphore = new Semaphore(requestsMax);
  return {
    request: (request) => semaphore.run(() => transport.request(request)),
    close: () => transport.close(),
  };
}
