import { declareWait } from '@wherry/daemon';

/** The default of --request-timeout. */
export const REQUEST_TIMEOUT = declareWait({
  id: 'request-timeout',
  kind: 'timeout',
  reason: 'a request waited in the API server until it timed out',
  ms: 60_000,
  upstream: {
    source:
      'staging/src/k8s.io/apiserver/pkg/server/filters/timeout.go, and requestTimeoutUpperBound in endpoints/handlers/rest.go',
    length: '60 s (--request-timeout), and at most 34 s for a write',
  },
  standing: { kind: 'checked', experiment: 'apiserver-timeouts' },
});
/** Upstream's timeout for writes, which bounds the wait for webhooks. A deletecollection gets the longer one. */
export const WRITE_MS_MAX = 34_000;
/** The default of --min-request-timeout. */
const WATCH_TIMEOUT = declareWait({
  id: 'server-watch-timeout',
  ms: 1_800_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/endpoints/handlers/get.go, ListResource',
    length: '30 to 60 min (--min-request-timeout)',
  },
  standing: { kind: 'unchecked', why: 'Informers ask for a shorter timeout of their own.' },
});
export const WATCH_SECONDS_MIN = WATCH_TIMEOUT.ms / 1000;
