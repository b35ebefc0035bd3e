// A Unix socket's address holds 107 bytes of its path on Linux. Plugins create their sockets below /var/lib/kubelet, and
// the kubelet finds them below its own root directory, which may be much deeper.
import { closeSync, constants, existsSync, openSync } from 'node:fs';
import { resolve } from 'node:path';

const PATH_BYTES_MAX = 107;
const DESCRIPTORS = '/proc/self/fd';
/** What is left beside a descriptor's number of seven digits. */
const RELATIVE_BYTES_MAX = PATH_BYTES_MAX - `${DESCRIPTORS}/1234567/`.length;

export interface SocketPath extends Disposable {
  /** Valid in this process, until it is disposed. */
  readonly path: string;
}

/**
 * A path of the same socket that fits into an address. On Linux a long one leads through an open directory: the
 * outermost that is enough, so that the socket and the directories between may be replaced. Elsewhere it is unchanged.
 * @throws when that directory is missing, or the socket's own name is too long
 */
export function shortSocketPath(path: string): SocketPath {
  if (Buffer.byteLength(path) <= PATH_BYTES_MAX || !existsSync(DESCRIPTORS)) {
    return { path, [Symbol.dispose]() {} };
  }
  const names = resolve(path).split('/');
  const first = names.findIndex((_, index) => Buffer.byteLength(names.slice(index).join('/')) <= RELATIVE_BYTES_MAX);
  if (first === -1) {
    throw new Error(`Cannot use the socket ${path}: its name exceeds ${RELATIVE_BYTES_MAX} bytes`);
  }
  const directory = openSync(`${names.slice(0, first).join('/')}/`, constants.O_RDONLY | constants.O_DIRECTORY);
  const open = new DisposableStack();
  open.adopt(directory, closeSync);
  const shortPath = [DESCRIPTORS, directory, ...names.slice(first)].join('/');
  return { path: shortPath, [Symbol.dispose]: () => open.dispose() };
}
