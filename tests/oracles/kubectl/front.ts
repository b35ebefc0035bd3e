// The server that both programs talk to. It passes requests on to the API server, notes which collections are written, and
// answers for the kubelet.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import { Agent, request } from 'node:https';
import type { AddressInfo } from 'node:net';
import { pipeline } from 'node:stream';
import { type WebSocket, WebSocketServer } from 'ws';
import type { Cluster } from '../../harness/cluster.ts';

const STREAM = /^\/api\/v1\/namespaces\/([^/]+)\/pods\/([^/]+)\/(log|exec|attach|portforward)$/;
const COLLECTION = /^(\/api\/v1|\/apis\/[^/]+\/[^/]+)(?:\/namespaces\/[^/]+)?(\/[^/]+)/;
/** A path under which the same API is served, or the origin in a request that a proxy has passed on. */
const GATEWAY = /^\/gateway|^http:\/\/[^/]+/;
const STDIN = 0;
const STDOUT = 1;
const STDERR = 2;
const STATUS = 3;
const CLOSE = 255;

export class Front {
  /** The paths, without a namespace, of the collections that were written. */
  readonly written = new Set<string>();
  /** The requests for a pod's log and streams. */
  readonly streams: string[] = [];
  readonly #server = createServer();
  readonly #agent: Agent;

  /** @param container the folder in which `exec` runs its command */
  constructor({ server, ...tls }: ReturnType<Cluster['credentials']>, container: string) {
    this.#agent = new Agent({ ...tls, keepAlive: true });
    this.#server.on('request', (message, response) => {
      const { method, headersDistinct } = message;
      const path = message.url.replace(GATEWAY, '');
      if (path.startsWith('/down')) {
        return response.writeHead(502).end();
      }
      const stream = this.#note(message);
      if (stream !== undefined) {
        return response.end(`log of ${stream.pod} ${stream.query.get('container')}\n`);
      }
      const { host: _, ...headers } = headersDistinct;
      const onward = request(server, { method, path, headers, agent: this.#agent }, (answer) => {
        // The program may have ended meanwhile.
        if (response.destroyed) {
          return answer.destroy();
        }
        response.writeHead(answer.statusCode, answer.headers).flushHeaders();
        // On an error, pipeline destroys both streams, which tells the program.
        pipeline(answer, response, () => {});
      });
      message.pipe(onward.on('error', () => response.destroy()));
    });
    const sockets = new WebSocketServer({ noServer: true });
    this.#server.on('upgrade', (message, socket, head) => {
      if (message.method === 'GET') {
        return sockets.handleUpgrade(message, socket, head, (one) => sockets.emit('connection', one, message));
      }
      // kubectl's port-forward falls back to SPDY, in which nothing needs to be said.
      this.#note(message);
      socket
        .on('error', () => socket.destroy())
        .on('end', () => socket.end())
        .resume();
      socket.write(
        'HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: portforward.k8s.io\r\n\r\n',
      );
    });
    sockets.on('connection', (socket, message) => {
      const { kind, query } = this.#note(message);
      socket.on('error', () => socket.terminate());
      if (kind === 'exec') {
        execute(socket, query, container);
      }
      if (kind === 'attach') {
        execute(socket, new URLSearchParams({ command: 'true' }), container);
      }
      if (kind === 'portforward') {
        socket.close(1000);
      }
    });
  }

  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
    this.#agent.destroy();
  }

  #note({ method, url }: IncomingMessage) {
    const { pathname, searchParams: query } = new URL(url.replace(GATEWAY, ''), 'http://front');
    const [, root, collection] = COLLECTION.exec(pathname) ?? [];
    if (method !== 'GET' && !/reviews$/.test(pathname)) {
      this.written.add(root + collection);
    }
    const [, namespace, pod, kind] = STREAM.exec(pathname) ?? [];
    if (kind === undefined) {
      return undefined;
    }
    // kubectl names the ports inside its stream, and tar's arguments are judged by the files that they write.
    const isCompared = ([key, value]) =>
      value !== 'false' && key !== 'ports' && !(key === 'command' && query.get('command') === 'tar');
    query.sort();
    const parameters = [...query].filter(isCompared).map((pair) => pair.join('='));
    this.streams.push([kind, `${namespace}/${pod}`, ...parameters].join(' '));
    return { pod, kind, query };
  }
}

/** Runs the command of a request on this machine, over the protocol v5.channel.k8s.io. */
function execute(socket: WebSocket, query: URLSearchParams, cwd: string): void {
  const send = (channel: number) => (data) => socket.send(Buffer.concat([Buffer.of(channel), Buffer.from(data)]));
  const child = spawn('env', query.getAll('command'), { cwd });
  if (query.get('stdout') === 'true') {
    child.stdout.on('data', send(STDOUT));
  }
  if (query.get('stderr') === 'true') {
    child.stderr.on('data', send(STDERR));
  }
  // A command need not read its input.
  child.stdin.on('error', () => {});
  if (query.get('stdin') !== 'true') {
    child.stdin.end();
  }
  socket.on('message', (data: Buffer) => {
    if (data[0] === STDIN) {
      child.stdin.write(data.subarray(1));
    }
    if (data[0] === CLOSE) {
      child.stdin.end();
    }
  });
  child.on('close', (code) => {
    const details = { causes: [{ reason: 'ExitCode', message: String(code) }] };
    const status = code === 0 ? { status: 'Success' } : { status: 'Failure', reason: 'NonZeroExitCode', details };
    send(STATUS)(JSON.stringify(status));
    socket.close(1000);
  });
}
