// The process that `capped-server.ts` starts: a test server that takes requests as messages.
import { silentLogger, systemClock } from '@wherry/daemon';
import { runCrdController } from '../controllers/crd-controller.ts';
import type { CappedAnswer, CappedRequest } from './capped-server.ts';
import { startTestServer } from './test-server.ts';

const SHOWN_LENGTH_MAX = 40_000;
const starting = startTestServer().then((api) => {
  void runCrdController(api.server, systemClock, silentLogger, new AbortController().signal);
  return api;
});

process.on('message', ({ method, target, rawBody, contentType }: CappedRequest) => {
  void starting.then(async (api) => {
    const { status, text } = await api.request(method, target, { rawBody, contentType });
    process.send?.({ status, text: text.slice(0, SHOWN_LENGTH_MAX) } satisfies CappedAnswer);
  });
});
process.on('disconnect', () => process.exit());
