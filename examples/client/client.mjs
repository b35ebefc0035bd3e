// The image wherry/client:1, a service that depends on another: client.mjs URL [--rate N] [--seconds N]
// It answers each request to port 8080 with what a GET of the URL returns, or with 502. Each GET resolves the name
// again and opens a new connection. With --rate it also sends that many GETs a second by itself, for --seconds.
// For https://kubernetes.default.svc it authenticates as the pod's service account.
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { parseArgs } from 'node:util';

const TIMEOUT_MS = 2000;
/** Further requests of --rate are skipped. */
const IN_FLIGHT_MAX = 100;
const ANSWER_CHARACTERS_MAX = 1000;
const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { rate: { type: 'string', default: '0' }, seconds: { type: 'string', default: '300' } },
});
const url = URL.parse(positionals[0] ?? '');
const rate = Number(values.rate);
const seconds = Number(values.seconds);
if (!/^https?:$/.test(url?.protocol) || !(rate >= 0 && rate <= 1000) || !(seconds > 0 && seconds <= 3600)) {
  console.error('usage: client.mjs http(s)://URL [--rate 0..1000] [--seconds 1..3600]');
  process.exit(2);
}

const credentials = () =>
  url.origin === 'https://kubernetes.default.svc'
    ? {
        ca: readFileSync(`${ACCOUNT}/ca.crt`),
        headers: { authorization: `Bearer ${readFileSync(`${ACCOUNT}/token`)}` },
      }
    : {};

/** By status code or error code, since the last log line. */
let outcomes = {};
let inFlight = 0;

async function call() {
  inFlight++;
  let outcome;
  let text = '';
  try {
    const options = { agent: false, signal: AbortSignal.timeout(TIMEOUT_MS), ...credentials() };
    const response = await new Promise((resolve, reject) => {
      (url.protocol === 'https:' ? https : http).get(url, options, resolve).on('error', reject);
    });
    for await (const chunk of response) {
      text = (text + chunk).slice(0, ANSWER_CHARACTERS_MAX);
    }
    outcome = response.statusCode;
  } catch (error) {
    outcome = error.code ?? error.name;
    text = `${error.message}\n`;
  }
  inFlight--;
  outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  return { ok: outcome === 200, text };
}

http
  .createServer(async (request, response) => {
    const { ok, text } = request.url === '/healthz' ? { ok: true, text: 'ok\n' } : await call();
    response.writeHead(ok ? 200 : 502, { 'content-type': 'text/plain; charset=utf-8' }).end(text);
  })
  .listen(8080, () => console.log(JSON.stringify({ msg: 'listening', port: 8080, url })));

if (rate > 0) {
  const sender = setInterval(() => inFlight < IN_FLIGHT_MAX && call(), 1000 / rate);
  setTimeout(() => clearInterval(sender), seconds * 1000);
}
setInterval(() => {
  if (Object.keys(outcomes).length > 0) {
    console.log(JSON.stringify({ msg: 'requests', outcomes }));
  }
  outcomes = {};
}, 1000);
process.on('SIGTERM', () => process.exit(0));
