import { Failure } from '@wherry/kubectl/failure';
import { keysFileOf } from '../state/layout.ts';

/** A parsed command line. */
export interface ParsedCommand {
  /** The subcommand, such as "store snapshot save". */
  readonly path: string;
  readonly words: readonly string[];
  readonly args: readonly string[];
  readonly flags: Readonly<Record<string, unknown>>;
}

/** How to run a command inside a cluster's container. */
export interface Forwarded {
  readonly words: readonly string[];
  /** `reads` is a host file to copy in first; `writes` is one to copy out afterwards. */
  readonly reads?: string;
  readonly writes?: string;
  /** A host file of encryption keys. It is copied in, and out again if the command `writes`; either only if it exists. */
  readonly keysFile?: string;
  /** Other state to copy out afterwards. */
  readonly changes?: 'kubeconfig' | 'runs';
  /** The port on which the command serves a page; 0 for any free port. */
  readonly pagePort?: number;
  /** Receives its standard output, in place of the terminal. */
  readonly onOutput?: (bytes: Buffer) => Promise<void>;
  /** If the container is stopped, start it for this command, without its daemons. */
  readonly worksWhenDown?: true;
}

/** Flags that point a command at something other than the cluster of --name. */
const otherTargetFlags = ['compose', 'host', 'dataDir', 'out', 'endpoints'];

export const hasOtherTarget = (flags: ParsedCommand['flags']): boolean =>
  otherTargetFlags.some((flag) => flags[flag] !== undefined);

/**
 * @returns undefined for a command that runs on the host: one that needs only the API, or handles containers itself
 * @throws Failure for a command that cannot work with such a cluster
 */
export function forwarded({ path, words, args, flags }: ParsedCommand): Forwarded | undefined {
  if (hasOtherTarget(flags)) return undefined;
  const [file = ''] = args;
  const keysFile = String(flags['keysFile'] ?? keysFileOf(file));
  switch (path) {
    case 'store env':
      throw new Failure('The store of a cluster inside a container is not published: use "wherry store", not etcdctl');
    case 'store snapshot save':
      // The keys must leave the container too: its volume goes with `down --delete`.
      return { words: [...words, ...(flags['keysFile'] ? [] : [`--keys-file=${keysFile}`])], writes: file, keysFile };
    case 'store snapshot restore':
      return { words, reads: file, keysFile, worksWhenDown: true };
    case 'store recover':
    case 'daemon logs':
    case 'pki expiration':
      return { words, worksWhenDown: true };
    case 'pki renew':
      return { words, changes: 'kubeconfig', worksWhenDown: true };
    case 'pki rotate-ca':
      return { words, changes: 'kubeconfig' };
    case 'pki kubeconfig':
      return { words, writes: String(flags['file']), worksWhenDown: true };
    case 'lab watch':
      return { words, ...(flags['browser'] === true ? { pagePort: Number(flags['port'] ?? 0) } : {}) };
    case 'why':
    case 'image samples':
      return { words };
    case 'store snapshot status':
    case 'daemon exec':
    case 'node shell':
    case 'fault kinds':
      return undefined;
    default:
      return /^(daemon|node|fault|store|pki|secrets-encrypt) /.test(path) ? { words } : undefined;
  }
}
