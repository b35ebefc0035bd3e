import { constants, networkInterfaces } from 'node:os';

let last: ReadonlySet<string> | undefined;

/** The addresses of this node. Asking the kernel takes a socket, so at the limit of open files the last answer stands. */
export function localAddresses(): ReadonlySet<string> {
  try {
    last = new Set(Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address)));
  } catch (error) {
    // This error has no usual `code`.
    const { errno } = error as NodeJS.ErrnoException;
    if (last === undefined || (errno !== constants.errno.EMFILE && errno !== constants.errno.ENFILE)) {
      throw error;
    }
  }
  return last;
}
