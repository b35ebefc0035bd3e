import { type Host, pause } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';

const RETRY_MS = 1_000;

/**
 * Opens a listener now, or in the background once the host has its address: `wherry up` starts the store while it still
 * creates the nodes' bridge.
 * @param open resolves to the function that closes the listener
 */
export async function listenOnceAvailable(
  url: string,
  open: () => Promise<() => Promise<void>>,
  host: Host,
): Promise<void> {
  const { scope, clock, logger } = host;
  const tryToOpen = async (): Promise<boolean> => {
    try {
      scope.onClose(await open());
      return true;
    } catch (error) {
      if (error instanceof Error && hasCode(error.cause, 'EADDRNOTAVAIL')) {
        return false;
      }
      throw error;
    }
  };
  if (await tryToOpen()) {
    return;
  }
  logger.info({ url }, 'waiting for this host to get the address');
  scope.run(`listening on ${url}`, async (signal) => {
    do {
      await pause(clock, RETRY_MS, signal);
    } while (!signal.aborted && !(await tryToOpen()));
  });
}
