// Daemons that connect as those of a cluster do, make one durable write each, and do nothing else. They show how long
// Node.js and the machine need for a start. `node daemons.ts ROLE FOLDER [UPSTREAM_PORT]`
import { once } from 'node:events';
import { fdatasyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import * as http2 from 'node:http2';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import * as tls from 'node:tls';

const HOST = '127.0.0.1';
/** The store preallocates a segment of this size too. */
const LOG_BYTES = 16 << 20;

const [role, folder, upstreamPort] = process.argv.slice(2);
const read = (name) => readFileSync(join(folder, 'pki', name));
const ca = read('ca.crt');
const serving = { ca, cert: read('apiserver.crt'), key: read('apiserver.key'), requestCert: true, noDelay: true };
const identity = { ca, cert: read('apiserver-kubelet-client.crt'), key: read('apiserver-kubelet-client.key') };

function listen(server) {
  server.listen(0, HOST, () => process.send(server.address().port));
}

/** Sends each line back once it is on the disk. */
function store() {
  const log = openSync(join(folder, 'log'), 'w');
  writeSync(log, Buffer.alloc(LOG_BYTES));
  fdatasyncSync(log);
  let position = 0;
  const server = tls.createServer(serving, (socket) => {
    createInterface({ input: socket }).on('line', (line) => {
      position += writeSync(log, `${line}\n`, position);
      fdatasyncSync(log);
      socket.write(`${line}\n`);
    });
  });
  listen(server);
}

/** Answers each request when the store has its body. */
async function apiserver() {
  const socket = tls.connect({ host: HOST, port: Number(upstreamPort), ...identity }).setNoDelay();
  await once(socket, 'secureConnect');
  const waiting = [];
  createInterface({ input: socket }).on('line', (line) => waiting.shift().end(line));
  const server = http2.createSecureServer(serving, async (request, response) => {
    const object = JSON.parse(await text(request));
    waiting.push(response);
    socket.write(`${JSON.stringify(object)}\n`);
  });
  listen(server);
}

/** Writes a Lease, as a scheduler or a controller-manager does to become the leader. */
async function client() {
  const session = http2.connect(`https://${HOST}:${upstreamPort}`, identity);
  const request = session.request({ ':method': 'PUT', ':path': '/lease' });
  request.end(JSON.stringify({ spec: { holderIdentity: String(process.pid) } }));
  await text(request);
  process.send(0);
}

process.on('disconnect', () => process.exit());
await { store, apiserver, client }[role]();
