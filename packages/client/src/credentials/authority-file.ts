// Upstream: k8s.io/client-go/transport/ca_rotation.go.
import { declareWait, type Host, readText } from '@wherry/daemon';
import { parseBundle } from '@wherry/formats';

const AUTHORITY_RELOAD = declareWait({
  id: 'ca-file-reload',
  ms: 300_000,
  upstream: {
    source: 'staging/src/k8s.io/client-go/transport/ca_rotation.go, newAtomicTransportHolder',
    length: '5 min',
  },
  standing: { kind: 'unchecked', why: 'Simulated daemons have no CA files.' },
});

/**
 * Follows a file of CA certificates that another process replaces. It is read when a request needs it.
 * @returns a function that gives the last bundle that the file had and that could be parsed
 */
export function followAuthority(path: string, first: string, host: Pick<Host, 'clock' | 'logger'>): () => string {
  const { clock, logger } = host;
  let bundle = first;
  let readAtMs = clock.monotonicMs();
  return () => {
    if (clock.monotonicMs() - readAtMs < AUTHORITY_RELOAD.ms) {
      return bundle;
    }
    readAtMs = clock.monotonicMs();
    let failure = 'Failed to read CA data from file';
    try {
      const text = readText(path);
      if (text === '') {
        logger.info({ caFile: path }, 'CA file empty, skipping transport rotation');
        return bundle;
      }
      failure = 'Failed to parse CA data from file';
      parseBundle(text);
      bundle = text;
    } catch (error) {
      logger.error({ err: error, caFile: path }, failure);
    }
    return bundle;
  };
}
