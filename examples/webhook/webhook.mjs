// The image wherry/webhook:1, a validating admission webhook. It denies objects with the label policy=deny.
// It serves HTTPS on port 8443, with a Secret of type kubernetes.io/tls that is mounted at /tls.
// On the path /delay/2000 it answers after that many milliseconds, at most 60,000.
// After SIGUSR2 it accepts requests and answers none, until the next SIGUSR2.
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

const DELAY_MS_MAX = 60_000;

let hanging = false;
process.on('SIGUSR2', () => {
  hanging = !hanging;
  console.log(JSON.stringify({ msg: hanging ? 'hanging' : 'answering again' }));
});
process.on('SIGTERM', () => process.exit(0));

const tls = { cert: readFileSync('/tls/tls.crt'), key: readFileSync('/tls/tls.key') };
createServer(tls, async (request, response) => {
  if (hanging) {
    return;
  }
  if (request.url === '/healthz') {
    return response.end('ok\n');
  }
  const [, delayMs] = /^\/delay\/(\d+)(\?|$)/.exec(request.url) ?? [];
  if (delayMs !== undefined) {
    await sleep(Math.min(Number(delayMs), DELAY_MS_MAX));
  }
  try {
    const { apiVersion, kind, request: asked } = await json(request);
    const allowed = asked.object?.metadata?.labels?.policy !== 'deny';
    const status = allowed ? undefined : { code: 403, message: 'the label policy=deny is not allowed' };
    response.setHeader('content-type', 'application/json');
    response.end(JSON.stringify({ apiVersion, kind, response: { uid: asked.uid, allowed, status } }));
  } catch (error) {
    response.writeHead(400).end(`not an AdmissionReview: ${error.message}\n`);
  }
}).listen(8443, () => console.log(JSON.stringify({ msg: 'listening', port: 8443 })));
