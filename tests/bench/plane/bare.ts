// The limit of Node.js on this machine for a durable create: two programs that take the flags of the API server and
// of the store, and do only what no implementation can avoid. `node bare.ts apiserver|store FLAG…`
import { fdatasyncSync, mkdirSync, openSync, readFileSync, writeSync } from 'node:fs';
import { createSecureServer } from 'node:http2';
import { join } from 'node:path';
import { connect, createServer } from 'node:tls';

const LOG_BYTES = 16 << 20;
const NEWLINE = 0x0a;

const flag = (name: string) => process.argv.find((text) => text.startsWith(`--${name}=`))?.split('=')[1] ?? '';
const port = (name: string) => Number(new URL(flag(name)).port);
const keys = (ca: string, cert: string, key: string) => {
  const read = (name: string) => readFileSync(flag(name));
  return { ca: read(ca), cert: read(cert), key: read(key), requestCert: true };
};

/** Appends what has arrived to a log, and acknowledges each line with a byte once it is on the disk. */
function store(): void {
  mkdirSync(flag('data-dir'), { recursive: true });
  const log = openSync(join(flag('data-dir'), 'log'), 'w');
  // A file that grows would make each fdatasync write its size too.
  writeSync(log, Buffer.alloc(LOG_BYTES));
  fdatasyncSync(log);
  let position = 0;
  createServer({ ...keys('trusted-ca-file', 'cert-file', 'key-file'), noDelay: true }, (socket) => {
    const chunks: Buffer[] = [];
    const flush = () => {
      const bytes = Buffer.concat(chunks.splice(0));
      position = (position + writeSync(log, bytes, 0, bytes.length, position)) % LOG_BYTES;
      fdatasyncSync(log);
      let lines = 0;
      for (let at = bytes.indexOf(NEWLINE); at !== -1; at = bytes.indexOf(NEWLINE, at + 1)) lines++;
      socket.write(Buffer.alloc(lines));
    };
    socket.on('data', (chunk: Buffer) => chunks.push(chunk) === 1 && setImmediate(flush));
  }).listen(port('listen-client-urls'), '127.0.0.1');
}

/** Parses and stringifies the body of a POST, and returns it once the store has it. A GET returns their count. */
function apiserver(): void {
  const waiting: (() => void)[] = [];
  const lines: string[] = [];
  let revision = 0;
  const options = { host: '127.0.0.1', port: port('etcd-servers') };
  const socket = connect({ ...options, ...keys('etcd-cafile', 'etcd-certfile', 'etcd-keyfile') }).setNoDelay();
  socket.on('error', () => setTimeout(apiserver, 50));
  socket.on('data', ({ length }: Buffer) => {
    revision += length;
    for (const answer of waiting.splice(0, length)) answer();
  });
  const server = createSecureServer(keys('client-ca-file', 'tls-cert-file', 'tls-private-key-file'));
  server.on('stream', (stream, headers) => {
    const answer = (text: string) => {
      stream.respond({ ':status': 200, 'content-type': 'application/json' });
      stream.end(text);
    };
    if (headers[':method'] === 'GET') return answer(`{"metadata":{"resourceVersion":"${revision}"}}`);
    const chunks: Buffer[] = [];
    stream.on('data', (chunk: Buffer) => chunks.push(chunk));
    stream.on('end', () => {
      const text = JSON.stringify(JSON.parse(Buffer.concat(chunks).toString()));
      waiting.push(() => answer(text));
      if (lines.push(`${text}\n`) === 1) setImmediate(() => socket.write(lines.splice(0).join('')));
    });
  });
  socket.on('secureConnect', () => server.listen(Number(flag('secure-port')), '127.0.0.1'));
}

if (process.argv[2] === 'store') store();
else apiserver();
