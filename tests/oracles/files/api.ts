import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Client } from 'undici';

export interface Reply {
  readonly code: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  // biome-ignore lint/suspicious/noExplicitAny: the probes read single fields of many kinds
  readonly body: any;
}

export interface RequestOptions {
  readonly body?: object;
  /** A bearer token, or `null` for no credentials. By default the administrator's certificate is used. */
  readonly token?: string | null;
}

/** Requests to an API server, one after another on one connection for each kind of credentials. */
export class Api implements AsyncDisposable {
  readonly #admin: Client;
  readonly #others: Client;

  constructor(server: string, pkiFolder: string) {
    const read = (name: string) => readFileSync(join(pkiFolder, name));
    const ca = read('ca.crt');
    const admin = { ca, cert: read('clients/admin.crt'), key: read('clients/admin.key') };
    this.#admin = new Client(server, { connect: admin, allowH2: false });
    this.#others = new Client(server, { connect: { ca }, allowH2: false });
  }

  async request(method: string, path: string, { body, token }: RequestOptions = {}): Promise<Reply> {
    const client = token === undefined ? this.#admin : this.#others;
    const response = await client.request({
      method,
      path,
      headers: { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) },
      body: body && JSON.stringify(body),
    });
    const text = await response.body.text();
    return {
      code: response.statusCode,
      headers: response.headers,
      body: text.startsWith('{') ? JSON.parse(text) : text,
    };
  }

  /** @throws Error unless it succeeds */
  async must(method: string, path: string, body?: object): Promise<Reply> {
    const reply = await this.request(method, path, { body });
    if (reply.code >= 300) {
      throw new Error(`${method} ${path}: ${reply.code} ${JSON.stringify(reply.body)}`);
    }
    return reply;
  }

  /** False also while nothing listens. */
  isReady(): Promise<boolean> {
    return this.request('GET', '/readyz').then(
      ({ code }) => code === 200,
      () => false,
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#admin.destroy(), this.#others.destroy()]);
  }
}
