import type { Transport } from '@wherry/client';

/**
 * A transport whose requests wait until `released` resolves. If they failed instead, their senders would be in a long
 * back-off by then.
 * @param stop ends the requests that still wait
 */
export function heldTransport(transport: Transport, released: Promise<void>, stop: AbortSignal): Transport {
  let isHeld = true;
  const release = released.then(() => {
    isHeld = false;
  });
  const wait = (signal: AbortSignal): Promise<void> =>
    new Promise((resolve, reject) => {
      signal.throwIfAborted();
      signal.addEventListener('abort', () => reject(signal.reason), { once: true });
      release.then(resolve, reject);
    });
  return {
    async request(request) {
      if (isHeld) {
        await wait(AbortSignal.any([stop, request.signal ?? stop]));
      }
      return transport.request(request);
    },
    closeIdleConnections: () => transport.closeIdleConnections?.(),
    close: () => transport.close(),
  };
}
