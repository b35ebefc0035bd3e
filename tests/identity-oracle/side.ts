import { readFileSync } from 'node:fs';
import { connect } from 'node:http2';
import { join } from 'node:path';
import { contextOptions, signerOf } from '@wherry/daemon';
import { getOrInsert, parseCertificates } from '@wherry/formats';
import { Cluster } from '../harness/cluster.ts';
import { longTimers } from '../harness/long-timers.ts';
import { certificateOf, keyOf, nameOf } from './odd-certificates.ts';

/** One cluster of `wherry up`, and requests to it exactly as they are given: HTTP/2 changes neither path nor method. */
export class Side {
  readonly cluster: Cluster;
  readonly isOfficial: boolean;
  readonly #sessions = new Map();

  constructor(name, port, flags = []) {
    this.cluster = new Cluster({ name, nodes: 0, port, flags: [...longTimers, ...flags] });
    this.isOfficial = flags.some((flag) => flag.startsWith('--official'));
  }

  async close() {
    for (const session of this.#sessions.values()) session.destroy();
    await this.cluster.down();
  }

  /** A pair of the cluster's `pki` folder. */
  pair(name) {
    const read = (suffix) =>
      readFileSync(join(this.cluster.home, this.cluster.name, 'pki', `${name}.${suffix}`), 'utf8');
    return { cert: read('crt'), key: read('key') };
  }

  authority(name = 'ca') {
    const { cert, key } = this.pair(name);
    return { subject: parseCertificates(cert)[0].rawSubject, signer: signerOf(key), cert };
  }

  /**
   * A client certificate.
   * @param sets as for `nameOf`
   */
  issue(sets, authority = 'ca') {
    const holder = { subject: nameOf(...sets), ...keyOf('P-256', 0) };
    return { cert: certificateOf(holder, this.authority(authority), Date.now()), key: holder.key };
  }

  /**
   * @param who `{ cert, key }`, `{ headers }`, both, or neither; the administrator if undefined
   * @returns `code` is 0 if the connection failed
   */
  async send(who, method, path, body = undefined) {
    const { cert, key, headers } = who ?? this.pair('clients/admin');
    const options = { ca: this.pair('ca').cert, strictSingleValueFields: false };
    const session = getOrInsert(this.#sessions, cert, () =>
      // The error also reaches the session's streams.
      connect(this.cluster.credentials().server, { ...contextOptions({ cert, key }), ...options }).on('error', () =>
        this.#sessions.delete(cert),
      ),
    );
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    const stream = session.request(
      { ':method': method, ':path': path, 'content-type': type, ...headers },
      { endStream: body === undefined },
    );
    if (body !== undefined) stream.end(JSON.stringify(body));
    const chunks = [];
    let head = {};
    stream.on('response', (received) => {
      head = received;
    });
    stream.on('data', (chunk) => chunks.push(chunk));
    // A server may reset a stream once it has answered, so the answer is whatever has arrived at its close.
    await new Promise((closed) => stream.on('error', closed).on('close', closed));
    const code = head[':status'] ?? 0;
    // The official server ends a connection after a request that is not authenticated.
    if (cert === undefined || code === 0 || code >= 400) {
      if (this.#sessions.get(cert) === session) this.#sessions.delete(cert);
      session.close();
    }
    const text = String(Buffer.concat(chunks));
    // Of a GET without credentials only the code is compared.
    const isRead = !/watch/i.test(path) && (method !== 'GET' || cert !== undefined || headers !== undefined);
    const isJson = isRead && text !== '' && head['content-type']?.startsWith('application/json');
    return { code, body: isJson ? JSON.parse(text) : text };
  }

  /**
   * As the administrator.
   * @throws unless it succeeds
   */
  async must(method, path, body = undefined) {
    const answer = await this.send(undefined, method, path, body);
    if (!(answer.code >= 200 && answer.code < 300)) throw new Error(`${method} ${path}: ${JSON.stringify(answer)}`);
    return answer.body;
  }

  /** The user, or why there is none. Values that differ between clusters are left out. */
  async whoIs(who) {
    const { code, body } = await this.send(who, 'POST', '/apis/authentication.k8s.io/v1/selfsubjectreviews', {});
    // Go ends the handshake for a certificate that it cannot parse, which Node.js cannot do.
    if (code === 0 || code === 401) return 'nobody';
    // By default Wherry answers 401 to anonymous requests, and the official server 403.
    if (code === 403 && body.message.includes('User "system:anonymous"')) return 'nobody';
    if (code !== 201) return `${code} ${body.message ?? body}`;
    return JSON.stringify(body.status.userInfo, ['username', 'uid', 'groups', 'extra', 'team', 'a/b']).replace(
      /[0-9a-f-]{36}/,
      'UID',
    );
  }
}
