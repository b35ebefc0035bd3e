// The Node.js that is copied into images. A distribution's build needs shared libraries and other files of that
// distribution, so the pinned one takes its place.
import { basename, join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { runProgram } from '../host/run-program.ts';
import { linkedLibraries } from './linked-libraries.ts';

type Installation = Pick<Context, 'root' | 'node' | 'environment' | 'signal'>;

/** The libraries of glibc and GCC, which are all that the builds of nodejs.org need. */
const BASIC_LIBRARY = /^(ld-linux[\w-]*|lib(c|m|dl|rt|pthread|resolv|nss_\w+|gcc_s|stdc\+\+|atomic))\.so\.\d+$/;

/** @param libraries the paths of those that a Node.js is linked to */
export function isPortable(libraries: readonly string[]): boolean {
  return libraries.every((path) => BASIC_LIBRARY.test(basename(path)));
}

/**
 * A Node.js that runs wherever its one file is copied to: the pinned one if the launcher has found it, or else the
 * running one if that is portable. Otherwise the launcher fetches the pinned one, once.
 * @throws Failure if that cannot be fetched, or does not run here
 */
export async function portableNode(installation: Installation): Promise<string> {
  const { root, node, environment, signal } = installation;
  const pinned = environment['WHERRY_PINNED_NODE'];
  if (pinned !== undefined) {
    return pinned;
  }
  if (isPortable(await linkedLibraries(installation, [node]))) {
    return node;
  }
  try {
    return await runProgram('sh', [join(root, 'wherry'), '--print-pinned-node'], installation);
  } catch (cause) {
    signal.throwIfAborted();
    throw new Failure(`Cannot get a Node.js to copy in place of ${node}, which needs files of its distribution`, {
      cause,
    });
  }
}

/**
 * Works like `portableNode`, but warns and returns undefined if that fails, for example offline. It serves images that
 * can do without the result.
 */
export async function portableNodeIfAny(
  context: Installation & Pick<Context, 'terminal'>,
): Promise<string | undefined> {
  try {
    return await portableNode(context);
  } catch (error) {
    if (!(error instanceof Failure) || context.signal.aborted) {
      throw error;
    }
    context.terminal.err(`  ! ${describeError(error)}`);
    return undefined;
  }
}
