// What the setups with an API server share: a store, flags, and an administrator's requests.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { StoreProcesses } from '../../../../harness/store-processes.ts';
import { trusted, twoPairs } from '../file.ts';
import { admin, ask, type Question, type Reply } from '../probes.ts';

/** A line of --token-auth-file. */
export const ROOT_TOKEN = 'of-root,root,1,system:masters\n';

export const bearer = (token: string): Question => ({ headers: { authorization: `Bearer ${token}` } });

/** With a certificate and a token, since either may be of no use after a damage. */
export function asRoot(port: number, path: string, body?: object): Promise<Reply> {
  return ask(port, path, { ...bearer('of-root'), pair: admin, body });
}

/** @throws Error unless it succeeds */
export async function create(port: number, path: string, body: object): Promise<void> {
  const { code, text } = await asRoot(port, path, body);
  if (code !== 201) {
    throw new Error(`POST ${path}: ${code} ${text}`);
  }
}

export async function isReady(port: number): Promise<boolean> {
  return (await asRoot(port, '/readyz')).code === 200;
}

/**
 * Starts a store whose certificates are of the trusted CA.
 * @returns the flags of an API server on it, apart from those for files
 */
export async function startStore(port: number, parts: AsyncDisposableStack): Promise<readonly string[]> {
  const store = parts.adopt(await StoreProcesses.make(1), (started) => started.close());
  const [{ cert, key }] = twoPairs('ECDSA');
  const given = { 'cert-file': cert, 'key-file': key, 'trusted-ca-file': trusted.cert };
  for (const [name, text] of Object.entries(given)) {
    writeFileSync(join(store.folder, name), text);
  }
  store.start(0, ...Object.keys(given).map((name) => `--${name}=${join(store.folder, name)}`));
  return [
    `--etcd-servers=${store.members[0].clientUrl}`,
    '--bind-address=127.0.0.1',
    '--advertise-address=192.0.2.1',
    `--secure-port=${port}`,
    '--service-account-issuer=https://kubernetes.default.svc',
    '--service-cluster-ip-range=10.96.0.0/24',
    '--disable-admission-plugins=ServiceAccount',
  ];
}
