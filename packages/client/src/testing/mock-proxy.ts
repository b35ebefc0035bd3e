import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { createServer as createTlsServer } from 'node:tls';

/** An HTTP and SOCKS5 proxy on one port of loopback. Whatever host is asked for, it connects to that port of loopback. */
export class MockProxy {
  /** For each connection: how it began, its target, and the login if there was one. */
  readonly requests: string[] = [];
  /** Whether it refuses every target. */
  refuses = false;
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();

  /** @param pair with it, the proxy is reached over TLS */
  constructor(pair?: { readonly cert: string; readonly key: string }) {
    const accept = (socket: Socket): void => {
      this.#sockets.add(socket);
      this.#serve(socket).catch(() => socket.destroy());
    };
    this.#server = pair === undefined ? createServer(accept) : createTlsServer(pair, accept);
  }

  /** @returns `host:port` */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) {
      socket.destroy();
    }
  }

  async #serve(socket: Socket): Promise<void> {
    const first = await next(socket);
    const port = first[0] === 5 ? await this.#socks(socket, first) : this.#http(socket, first);
    if (this.refuses) {
      socket.end();
    }
    // On an error, pipeline destroys both sockets, which tells the peers.
    else {
      pipeline(socket, connect(port, '127.0.0.1'), socket, () => {});
    }
  }

  /** A request with a whole URL is passed on as it is. */
  #http(socket: Socket, head: Buffer): number {
    const [, method, target = '', port] = /^(\w+) ((?:http:\/\/)?[^ /]+:(\d+))/.exec(head.toString()) ?? [];
    const [, login] = /^proxy-authorization: Basic (\S+)/im.exec(head.toString()) ?? [];
    this.requests.push(`${method} ${target}${login === undefined ? '' : ` as ${atob(login)}`}`);
    if (this.refuses) {
      socket.write('HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\n\r\n');
    } else if (method === 'CONNECT') {
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
    } else {
      socket.unshift(head);
    }
    return Number(port);
  }

  async #socks(socket: Socket, greeting: Buffer): Promise<number> {
    const hasLogin = greeting.subarray(2).includes(2);
    socket.write(Buffer.of(5, hasLogin ? 2 : 0));
    let login = '';
    if (hasLogin) {
      const bytes = await next(socket);
      const userEnd = 2 + bytes.readUInt8(1);
      login = ` as ${bytes.subarray(2, userEnd)}:${bytes.subarray(userEnd + 1)}`;
      socket.write(Buffer.of(1, 0));
    }
    const request = await next(socket);
    const host = request[3] === 3 ? request.subarray(5, -2).toString() : request.subarray(4, -2).join('.');
    const port = request.readUInt16BE(request.length - 2);
    this.requests.push(`SOCKS ${host}:${port}${login}`);
    socket.write(Buffer.of(5, this.refuses ? 2 : 0, 0, 1, 0, 0, 0, 0, 0, 0));
    return port;
  }
}

/** On loopback, a short message arrives whole. */
async function next(socket: Socket): Promise<Buffer> {
  const [bytes] = await once(socket.resume(), 'data');
  socket.pause();
  return bytes;
}
