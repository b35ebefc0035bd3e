import type { Transport } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { gotStatus, WRITE_HUNG } from './names.ts';
import type { Observations } from './observations.ts';

/** A write hangs if it has no answer after this long. */
export const HANG_MS = 5_000;
/** The background load provokes these itself, and the watchers report their 410. */
const ownStatuses = [404, 409, 410];

/**
 * Notes the error codes of the background load, and writes that hang. It sits below the client, which repeats a request
 * after `Retry-After` and so hides a 429. Closing it leaves `transport` open.
 */
export function observedTransport(transport: Transport, clock: Clock, observations: Observations): Transport {
  return {
    async request(request) {
      const isWrite = request.method !== 'GET';
      const hang = isWrite ? clock.setTimer(HANG_MS, () => observations.note(WRITE_HUNG)) : undefined;
      try {
        const response = await transport.request(request);
        if (response.status >= 400 && !ownStatuses.includes(response.status)) {
          observations.note(gotStatus(isWrite ? 'write' : 'read', response.status));
        }
        return response;
      } finally {
        hang?.cancel();
      }
    },
    close: async () => undefined,
  };
}

/** Notes every error code that the clients of a `clients` step get. */
export function observedClients(transport: Transport, observations: Observations): Transport {
  return {
    async request(request) {
      const response = await transport.request(request);
      if (response.status >= 400) {
        observations.note(gotStatus('client', response.status));
      }
      return response;
    },
    close: () => transport.close(),
  };
}
