import { declareWait } from '@wherry/daemon';

export const NEXT_CLEANING = declareWait({
  id: 'certificate-cleaner',
  kind: 'period',
  reason: 'until the next check of old certificate requests',
  ms: 3_600_000,
  promptMs: 60_000,
  upstream: {
    source: 'pkg/controller/certificates/cleaner/cleaner.go, pollingInterval',
    length: '1 h, for requests that have been decided for 1 h or pending for 24 h',
  },
  standing: {
    kind: 'unchecked',
    why: 'It takes hours, and no flag shortens it.',
  },
});
