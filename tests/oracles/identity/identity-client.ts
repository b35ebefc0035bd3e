import { connect } from 'node:http2';
import { contextOptions, signerOf } from '@wherry/daemon';
import { getOrInsert, parseCertificates } from '@wherry/formats';
import type { Cluster } from '../../harness/cluster.ts';
import { certificateOf, keyOf, nameOf } from './odd-certificates.ts';

/** Sends requests to a cluster exactly as they are given: HTTP/2 changes neither path nor method. */
export class IdentityClient {
  readonly cluster: Cluster;
  readonly isOfficial: boolean;
  readonly #sessions = new Map();

  constructor(cluster) {
    this.cluster = cluster;
    this.isOfficial = cluster.upFlags.some((flag) => flag.startsWith('--official'));
  }

  async close() {
    for (const session of this.#sessions.values()) {
      session.destroy();
    }
    await this.cluster.down();
  }

  /** A pair of the cluster's `pki` folder. */
  pair(name) {
    return { cert: this.cluster.read(`pki/${name}.crt`), key: this.cluster.read(`pki/${name}.key`) };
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
    if (body !== undefined) {
      stream.end(JSON.stringify(body));
    }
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
      if (this.#sessions.get(cert) === session) {
        this.#sessions.delete(cert);
      }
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
    if (!(answer.code >= 200 && answer.code < 300)) {
      throw new Error(`${method} ${path}: ${JSON.stringify(answer)}`);
    }
    return answer.body;
  }

  /** The user, or why there is none. Values that differ between clusters are left out. */
  async whoIs(who) {
    const { code, body } = await this.send(who, 'POST', '/apis/authentication.k8s.io/v1/selfsubjectreviews', {});
    // Go ends the handshake for a certificate that it cannot parse, which Node.js cannot do.
    if (code === 0 || code === 401) {
      return 'nobody';
    }
    // By default Wherry answers 401 to anonymous requests, and the official server 403.
    if (code === 403 && body.message.includes('User "system:anonymous"')) {
      return 'nobody';
    }
    if (code !== 201) {
      return `${code} ${body.message ?? body}`;
    }
    return JSON.stringify(body.status.userInfo, ['username', 'uid', 'groups', 'extra', 'team', 'a/b']).replace(
      /[0-9a-f-]{36}/,
      'UID',
    );
  }
}
