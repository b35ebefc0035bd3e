// Upstream: etcd, client/pkg/transport/listener.go, baseConfig.
import { loadKeyPair, readText } from '@wherry/daemon';
import { explaining } from '@wherry/formats';

export interface KeyPair {
  /** The certificate and the key are PEM texts. */
  readonly cert?: string;
  readonly key?: string;
  /** The files of the pair. As in etcd, they are read again for each connection, and the CA's file is not. */
  readonly paths?: { readonly cert: string; readonly key: string } | undefined;
}

type Paths = NonNullable<KeyPair['paths']>;

/** @throws Error with the paths, unless the files hold a pair */
export function readKeyPair(paths: Paths): { readonly cert: string; readonly key: string; readonly paths: Paths } {
  const cert = readText(paths.cert);
  const key = readText(paths.key);
  explaining(namesOf(paths), () => loadKeyPair(cert, key));
  return { cert, key, paths };
}

function namesOf({ cert, key }: Paths): string {
  return `${cert}, ${key}`;
}

/**
 * @param prepare called now, and again whenever the files have changed
 * @returns a function that gives what was prepared from the present files, and throws if they cannot be used
 */
export function followKeyPair<P extends KeyPair, T>(initial: P, prepare: (pair: P) => T): () => T {
  let pair = initial;
  let prepared = prepare(initial);
  return () => {
    if (pair.paths === undefined) {
      return prepared;
    }
    const read = { ...pair, cert: readText(pair.paths.cert), key: readText(pair.paths.key) };
    if (read.cert !== pair.cert || read.key !== pair.key) {
      prepared = explaining(namesOf(pair.paths), () => prepare(read));
      pair = read;
    }
    return prepared;
  };
}
