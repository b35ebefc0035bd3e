// The entry point of `import … from 'wherry'`. This folder runs in the user's process.

import { randomBytes } from 'node:crypto';
import { resolve } from 'node:path';
import { checkedStrings, durationText, faultArgs, manifestSources, startRequest } from './arguments.ts';
import { type Supervised, startSupervised } from './start-supervised.ts';
import type { CheckedCluster, ClusterOptions, startCluster as declared, Fault } from './types.ts';

// In a release this file's bundle is at the same depth (bundles/library.ts).
const launcher = resolve(import.meta.dirname, '../../../../wherry');

/** This function is documented in types.ts. */
export const startCluster: typeof declared = async (options: ClusterOptions = {}) => {
  const request = startRequest(options, process.cwd());
  const name = `test-${randomBytes(4).toString('hex')}`;
  const supervised = await startSupervised(launcher, name, request, options.signal);
  return clusterHandle(name, supervised, request.simulation !== undefined);
};

function clusterHandle(
  name: string,
  { supervisor, kubeconfig, stop, isStopped }: Supervised,
  isVirtual: boolean,
): CheckedCluster {
  const advance = (duration: unknown) => supervisor.ask({ kind: 'advance', duration: durationText(duration) });
  const wherry = async (...args: string[]): Promise<string> =>
    supervisor.ask({ kind: 'run', cwd: process.cwd(), args: checkedStrings('The arguments of wherry()', args) });
  const faultHandle = (id: string): Fault => {
    const clear = async (): Promise<void> => {
      await wherry('fault', 'clear', id).catch((error: Error) => {
        if (!isStopped() && !error.message.includes(`There is no fault "${id}"`)) {
          throw error;
        }
      });
    };
    return { id, clear, [Symbol.asyncDispose]: clear };
  };
  return {
    name,
    kubeconfig,
    stop,
    wherry,
    advance: async (duration) => {
      await advance(duration);
    },
    now: async () => (isVirtual ? new Date(Number(await advance(0))) : new Date()),
    async apply(manifests) {
      await supervisor.ask({ kind: 'apply', manifests: manifestSources(manifests, process.cwd()) });
    },
    async fault(kind, targets, options = {}) {
      const [id = ''] = (await wherry(...faultArgs(kind, targets, options))).split(':');
      return faultHandle(id);
    },
    async clearFaults() {
      await wherry('fault', 'clear', '--all');
    },
    check: async () => JSON.parse(await supervisor.ask({ kind: 'check' })),
    [Symbol.asyncDispose]: stop,
  };
}
