// The limit of Node.js on this machine for a durable create: two programs that take the flags of the API server and
// of the store, and do only what no implementation can avoid. `node creates.ts apiserver|store FLAG…`
import { readFileSync } from 'node:fs';
import { createSecureServer } from 'node:http2';
import { connect, createServer } from 'node:tls';
import { acknowledgeLines, openLog } from './log.ts';

const flag = (name: string) => process.argv.find((text) => text.startsWith(`--${name}=`))?.split('=')[1] ?? '';
const port = (name: string) => Number(new URL(flag(name)).port);
const keys = (ca: string, cert: string, key: string) => {
  const read = (name: string) => readFileSync(flag(name));
  return { ca: read(ca), cert: read(cert), key: read(key), requestCert: true };
};

function store(): void {
  const append = openLog(flag('data-dir'));
  const options = { ...keys('trusted-ca-file', 'cert-file', 'key-file'), noDelay: true };
  createServer(options, (socket) => acknowledgeLines(socket, append)).listen(port('listen-client-urls'), '127.0.0.1');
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
