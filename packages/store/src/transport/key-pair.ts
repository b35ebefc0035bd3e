// Upstream: etcd, client/pkg/transport/listener.go, baseConfig.
import { readFileSync } from 'node:fs';

export interface KeyPair {
  /** PEM texts. */
  readonly cert?: string;
  readonly key?: string;
  /** Their files. As in etcd, these are read again for each connection, and the CA's is not. */
  readonly paths?: { readonly cert: string; readonly key: string } | undefined;
}

/**
 * @param prepare called now, and again whenever the files have changed
 * @returns a function that gives what was prepared from the present files, and throws if they cannot be used
 */
export function followKeyPair<P extends KeyPair, T>(initial: P, prepare: (pair: P) => T): () => T {
  let pair = initial;
  let prepared = prepare(initial);
  return () => {
    if (pair.paths === undefined) return prepared;
    const read = { ...pair, cert: readFileSync(pair.paths.cert, 'utf8'), key: readFileSync(pair.paths.key, 'utf8') };
    if (read.cert !== pair.cert || read.key !== pair.key) {
      prepared = prepare(read);
      pair = read;
    }
    return prepared;
  };
}
