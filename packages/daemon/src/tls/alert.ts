// Node.js lets a program verify its peer only after OpenSSL's handshake, and has no call that sends an alert. Without
// one, the peer sees a closed connection and no reason. So the record is made here, as in RFC 8446, 5.2 and 7.3.
import { type CipherGCMTypes, createCipheriv, createHmac } from 'node:crypto';
import type { Writable } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { hasCode } from '@wherry/formats';

const descriptions = { badCertificate: 42, certificateExpired: 45, unknownCa: 48, certificateRequired: 116 } as const;
export type TlsAlert = keyof typeof descriptions;

const suites: Readonly<Record<string, { cipher: string; hash: string; keyBytes: number }>> = {
  TLS_AES_128_GCM_SHA256: { cipher: 'aes-128-gcm', hash: 'sha256', keyBytes: 16 },
  TLS_AES_256_GCM_SHA384: { cipher: 'aes-256-gcm', hash: 'sha384', keyBytes: 32 },
  TLS_CHACHA20_POLY1305_SHA256: { cipher: 'chacha20-poly1305', hash: 'sha256', keyBytes: 32 },
};

/** The secret of the next record that the peer expects, by its name in a key log. */
const secretNames = { client: 'CLIENT_HANDSHAKE_TRAFFIC_SECRET', server: 'SERVER_TRAFFIC_SECRET_0' } as const;

const FATAL = 2;
const ALERT = 21;
const APPLICATION_DATA = 23;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** Tells the peers of one side why their certificates are refused. */
export class TlsAlerts {
  readonly #secretName: string;
  readonly #secrets = new WeakMap<TLSSocket, Buffer>();

  constructor(side: keyof typeof secretNames) {
    this.#secretName = secretNames[side];
  }

  /** Takes the `keylog` events. */
  noteKey(line: Buffer, socket: TLSSocket): void {
    const [name, , secret = ''] = line.toString().trim().split(' ');
    if (name === this.#secretName) {
      this.#secrets.set(socket, Buffer.from(secret, 'hex'));
    }
  }

  /**
   * Call it within the event that ends the handshake, and destroy the socket at once: the alert takes the place of the
   * records that OpenSSL has not sent yet. It does nothing below TLS 1.3.
   * @param transport the connection below `socket`
   */
  send(alert: TlsAlert, socket: TLSSocket, transport: Writable | null = transportOf(socket)): void {
    const secret = this.#secrets.get(socket);
    const suite = secret && suites[socket.getCipher().standardName];
    if (secret === undefined || suite === undefined) {
      return;
    }
    const expand = (label: string, sizeBytes: number): Buffer => {
      const info = Buffer.of(0, sizeBytes, label.length, ...Buffer.from(label), 0);
      return createHmac(suite.hash, secret).update(info).update(Buffer.of(1)).digest().subarray(0, sizeBytes);
    };
    const content = Buffer.of(FATAL, descriptions[alert], ALERT);
    const header = Buffer.of(APPLICATION_DATA, 3, 3, 0, content.length + TAG_BYTES);
    const key = expand('tls13 key', suite.keyBytes);
    // The nonce of a key's first record is the IV itself.
    const cipher = createCipheriv(suite.cipher as CipherGCMTypes, key, expand('tls13 iv', NONCE_BYTES));
    cipher.setAAD(header);
    transport?.write(Buffer.concat([header, cipher.update(content), cipher.final(), cipher.getAuthTag()]));
  }
}

/** The connection below a socket that a TLS server has accepted. Node.js has no public name for it. */
const transportOf = (socket: TLSSocket): Writable | null => Reflect.get(socket, '_parent');

/** A listener of `tlsClientError`, which answers plain HTTP as Go's servers do. */
export function refusePlainHttp(error: Error, socket: TLSSocket): void {
  if (!hasCode(error, 'ERR_SSL_HTTP_REQUEST')) {
    return;
  }
  transportOf(socket)?.write('HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n');
}
