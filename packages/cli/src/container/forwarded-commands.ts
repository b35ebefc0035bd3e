import { Failure } from '@wherry/kubectl/failure';

/** A command as it was typed and parsed. */
export interface ParsedCommand {
  /** Its names, as "store snapshot save". */
  readonly path: string;
  readonly words: readonly string[];
  readonly args: readonly string[];
  readonly flags: Readonly<Record<string, unknown>>;
}

/** What running a command inside a cluster's container takes. */
export interface Forwarded {
  readonly words: readonly string[];
  /** A file of the user's, which is copied in before or out afterwards. */
  readonly reads?: string;
  readonly writes?: string;
  /** What else is copied out afterwards. */
  readonly changes?: 'kubeconfig' | 'runs';
  /** It serves a page on this port; 0: on a free one. */
  readonly pagePort?: number;
  /** A container that is down is started for it, without its daemons. */
  readonly worksWhenDown?: true;
}

/** Flags that say that the command is not about the cluster of --name. */
const elsewhere = ['compose', 'host', 'dataDir', 'out', 'endpoints'];

/**
 * @returns undefined for a command that runs outside: those that need only the API, and those that know of containers
 * @throws Failure for one that cannot work
 */
export function forwarded({ path, words, args, flags }: ParsedCommand): Forwarded | undefined {
  if (elsewhere.some((flag) => flags[flag] !== undefined)) return undefined;
  const [file = ''] = args;
  switch (path) {
    case 'store env':
      throw new Failure('The store of a cluster inside a container is not published: use "wherry store", not etcdctl');
    case 'store snapshot save':
      return { words, writes: file };
    case 'store snapshot restore':
      return { words, reads: file, worksWhenDown: true };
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
    case 'fault kinds':
      return undefined;
    default:
      return /^(daemon|node|fault|store|pki) /.test(path) ? { words } : undefined;
  }
}
