// What a TLS server accepts and what a client offers, for comparing Wherry's with those of the official programs.
import { type ConnectionOptions, connect, getCiphers } from 'node:tls';

const groups = 'X25519MLKEM768 SecP256r1MLKEM768 X25519 X448 P-256 P-384 P-521 brainpoolP256r1 ffdhe2048'.split(' ');
const signatures = [
  ...['SHA224', 'SHA256', 'SHA384', 'SHA512'].flatMap((hash) => [`RSA+${hash}`, `ECDSA+${hash}`]),
  ...['sha256', 'sha384', 'sha512'].map((hash) => `rsa_pss_rsae_${hash}`),
];
const suites = getCiphers().map((name) => name.toUpperCase());
const suitesOfTls12 = suites.filter((name) => !/^TLS_|PSK|SRP/.test(name));
const suitesOfTls13 = suites.filter((name) => name.startsWith('TLS_'));

/** @returns the suite; undefined if the server refuses */
function handshake(port: number, options: ConnectionOptions): Promise<string | undefined> {
  return new Promise((resolve) => {
    const socket = connect({ host: '127.0.0.1', port, rejectUnauthorized: false, ...options }, () => {
      resolve(socket.getCipher().name);
      socket.end();
    });
    socket.on('error', () => resolve(undefined));
  });
}

/** The suites that the server accepts, in its order of preference. */
async function preferred(port: number, offered: readonly string[], options: ConnectionOptions): Promise<string[]> {
  const level = options.maxVersion === 'TLSv1.2' ? ['@SECLEVEL=0'] : [];
  const chosen = await handshake(port, { ...options, ciphers: [...offered, ...level].join(':') });
  if (chosen === undefined) {
    return [];
  }
  const rest = offered.filter((name) => name !== chosen);
  return [chosen, ...(rest.length === 0 ? [] : await preferred(port, rest, options))];
}

async function accepted(port: number, names: readonly string[], optionsOf: (name: string) => ConnectionOptions) {
  const answers = await Promise.all(names.map((name) => handshake(port, optionsOf(name))));
  return names.filter((_, index) => answers[index] !== undefined);
}

export async function serverProfile(port: number): Promise<object> {
  const tls12 = { maxVersion: 'TLSv1.2' } as const;
  // Go looks whether the first suite that it knows is one of AES-GCM.
  const aesFirst = (names: readonly string[]) =>
    names.toSorted((a, b) => Number(/AES.*GCM/.test(b)) - Number(/AES.*GCM/.test(a)) || b.localeCompare(a));
  const chaChaFirst = 'TLS_CHACHA20_POLY1305_SHA256:TLS_AES_128_GCM_SHA256';
  return {
    suitesOfTls12: await preferred(port, aesFirst(suitesOfTls12), tls12),
    suitesOfTls13: await preferred(port, aesFirst(suitesOfTls13), { minVersion: 'TLSv1.3' }),
    forClientWithoutAes: await handshake(port, { minVersion: 'TLSv1.3', ciphers: chaChaFirst }),
    groups: await accepted(port, groups, (ecdhCurve) => ({ ecdhCurve, minVersion: 'TLSv1.3' })),
    signatures: await accepted(port, signatures, (sigalgs) => ({ ...tls12, sigalgs })),
    tls11: await handshake(port, { minVersion: 'TLSv1', maxVersion: 'TLSv1.1', ciphers: 'ALL:@SECLEVEL=0' }),
  };
}

const numbersIn = (bytes: Buffer): number[] =>
  Array.from({ length: bytes.length / 2 }, (_, index) => bytes.readUInt16BE(2 * index));

/** RFC 8446, section 4.1.2. */
export function parseClientHello(record: Buffer) {
  const suitesAt = 44 + record.readUInt8(43);
  const suitesEnd = suitesAt + 2 + record.readUInt16BE(suitesAt);
  const extensions = new Map<number, Buffer>();
  let at = suitesEnd + 1 + record.readUInt8(suitesEnd) + 2;
  while (at < record.length) {
    const end = at + 4 + record.readUInt16BE(at + 2);
    extensions.set(record.readUInt16BE(at), record.subarray(at + 4, end));
    at = end;
  }
  const listOf = (type: number, lengthBytes: number) =>
    numbersIn(extensions.get(type)?.subarray(lengthBytes) ?? Buffer.alloc(0));
  return {
    suites: numbersIn(record.subarray(suitesAt + 2, suitesEnd)),
    groups: listOf(10, 2),
    signatures: listOf(13, 2),
    versions: listOf(43, 1),
  };
}
