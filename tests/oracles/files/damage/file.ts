// The files that a daemon is given, each with a valid other content.
import { createPrivateKey, createPublicKey, generateKeyPairSync, randomBytes } from 'node:crypto';
import { newPrivateKey, signerOf } from '@wherry/daemon';
import { createCertificate, parseBundle, SERIAL_BYTES } from '@wherry/formats';

export interface File {
  /** Its path in the run's folder. No other file's name contains it. */
  readonly name: string;
  /** The flag that names it. Absent for a file that another file names, and for one that the daemon has stored. */
  readonly flag?: string;
  /** `$MOCK` and `$FOLDER` in it are replaced after the damage, so that their lengths do not move a cut. */
  readonly text: string;
  /** Valid too, but with another key, name or token. */
  readonly other: string;
}

export interface Pair {
  readonly cert: string;
  readonly key: string;
}

const DAY_MS = 86_400_000;

function newRsaKey(): string {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  return privateKey.export({ type: 'pkcs1', format: 'pem' }).toString();
}

/** RSA keys as kubeadm writes them. They take long to make, so all files share two. */
export const rsaKeys = [newRsaKey(), newRsaKey()] as const;

export function publicKeyOf(key: string): string {
  return createPublicKey(createPrivateKey(key)).export({ type: 'spki', format: 'pem' }).toString();
}

export interface Identity {
  readonly name: string;
  readonly group?: string;
  /** By default a new ECDSA key. */
  readonly key?: string;
}

/** @param authority undefined makes a CA */
export function issue({ name, group, key = newPrivateKey() }: Identity, authority: Pair | undefined): Pair {
  const own = signerOf(key);
  const template = {
    serialNumber: randomBytes(SERIAL_BYTES),
    subject: { commonName: name, organizations: group === undefined ? [] : [group] },
    names: { dnsNames: ['localhost'], ipAddresses: ['127.0.0.1'] },
    publicKey: own.publicKey,
    notBeforeMs: Date.now() - DAY_MS,
    notAfterMs: Date.now() + 365 * DAY_MS,
    usages: authority === undefined ? ['cert sign'] : ['digital signature', 'server auth', 'client auth'],
    isAuthority: authority === undefined,
  };
  if (authority === undefined) {
    return { key, cert: createCertificate(template, own) };
  }
  return { key, cert: createCertificate(template, signerOf(authority.key), parseBundle(authority.cert)[0]) };
}

export const trusted = issue({ name: 'trusted' }, undefined);
export const foreign = issue({ name: 'foreign' }, undefined);
export const ofProxies = issue({ name: 'of-proxies' }, undefined);

/** A file that has the name of its flag. */
export function ofFlag(flag: string, text: string, other: string): File {
  return { name: `given-${flag}.txt`, flag, text, other };
}

export function authorityFile(flag: string, authority = trusted): File {
  return ofFlag(flag, authority.cert, foreign.cert);
}

/** Two pairs of the trusted CA, whose names are `first` and `second`. */
export function twoPairs(kind: 'RSA' | 'ECDSA'): readonly [Pair, Pair] {
  const [firstKey, secondKey] = kind === 'RSA' ? rsaKeys : [];
  return [issue({ name: 'first', key: firstKey }, trusted), issue({ name: 'second', key: secondKey }, trusted)];
}

export function pairFiles(certFlag: string, keyFlag: string, [first, second]: readonly [Pair, Pair]): readonly File[] {
  return [ofFlag(certFlag, first.cert, second.cert), ofFlag(keyFlag, first.key, second.key)];
}

/** The server comes last, so that a cut leaves no part of its address. */
export function kubeconfigText(path: string, user: string, authority = 'trusted.crt'): string {
  return `apiVersion: v1
kind: Config
current-context: main
contexts:
- name: main
  context: { cluster: main, user: main }
users:
- name: main
  user: { ${user} }
clusters:
- name: main
  cluster: { certificate-authority: ${authority}, server: "$MOCK${path}" }
`;
}

/** A kubeconfig with a token, for the path `/<flag>` of the mock. */
export function kubeconfigFile(flag: string): File {
  return ofFlag(flag, kubeconfigText(`/${flag}`, 'token: first'), kubeconfigText(`/${flag}`, 'token: second'));
}

/** A kubeconfig for the path `/<flag>` of the mock, and the four files that it names. */
export function kubeconfigWithFiles(flag: string): readonly File[] {
  const [first, second] = twoPairs('ECDSA');
  const user = 'client-certificate: user.crt, client-key: user.key, tokenFile: user.token';
  const ofUser = (fields: string) => kubeconfigText(`/${flag}`, fields, 'cluster.crt');
  return [
    ofFlag(flag, ofUser(user), ofUser('token: of-another-kubeconfig')),
    { name: 'cluster.crt', text: trusted.cert, other: foreign.cert },
    { name: 'user.crt', text: first.cert, other: second.cert },
    { name: 'user.key', text: first.key, other: second.key },
    { name: 'user.token', text: 'first-token\n', other: 'second-token\n' },
  ];
}
