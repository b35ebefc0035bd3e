// The entry point of `import … from 'wherry'`. This folder runs in the user's process, under Node 20 or newer.

import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { rm } from 'node:fs/promises';
import { delimiter, dirname, resolve } from 'node:path';
import { promisify } from 'node:util';
import { checkedStrings, durationText, faultArgs, manifestSources, startRequest } from './arguments.ts';
import { simulationFolder } from './protocol.ts';
import { SupervisorClient } from './supervisor-client.ts';
import type { Cluster, startCluster as declared, Fault } from './types.ts';

// In a release this file's bundle is at the same depth (bundles/library.ts).
const launcher = resolve(import.meta.dirname, '../../../../wherry');

/** Documented in types.ts. */
export const startCluster: typeof declared = async (options = {}) => {
  const request = startRequest(options, process.cwd());
  const { signal } = options;
  signal?.throwIfAborted();
  const name = `test-${randomBytes(4).toString('hex')}`;
  const environment = supervisorEnvironment();
  const supervisor = new SupervisorClient(launcher, name, environment);
  let stopping: Promise<void> | undefined;
  const stop = (): Promise<void> => {
    stopping ??= supervisor.close().then(async (isRemoved) => {
      if (isRemoved) return;
      // A simulated cluster has died with its supervisor, and leaves only its kubeconfig.
      if (request.simulation !== undefined) return rm(simulationFolder(name), { recursive: true, force: true });
      await promisify(execFile)('/bin/sh', [launcher, 'down', '--delete', '--name', name], { env: environment });
    });
    return stopping;
  };
  // The start then fails, and also reports any error of the removal.
  const cancel = (): void => void Promise.allSettled([stop()]);
  signal?.addEventListener('abort', cancel);
  try {
    const kubeconfig = await supervisor.ask(request);
    signal?.throwIfAborted();
    return clusterHandle(
      supervisor,
      { name, kubeconfig, stop },
      request.simulation !== undefined,
      () => stopping !== undefined,
    );
  } catch (error) {
    const reason: unknown = signal?.aborted === true ? signal.reason : error;
    await stop().catch((failure: unknown) => {
      throw new AggregateError([reason, failure], reason instanceof Error ? reason.message : String(reason));
    });
    throw reason;
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
};

function clusterHandle(
  supervisor: SupervisorClient,
  basics: Pick<Cluster, 'name' | 'kubeconfig' | 'stop'>,
  isVirtual: boolean,
  isStopped: () => boolean,
): Cluster {
  const advance = (duration: unknown) => supervisor.ask({ kind: 'advance', duration: durationText(duration) });
  const wherry = async (...args: string[]): Promise<string> =>
    supervisor.ask({ kind: 'run', cwd: process.cwd(), args: checkedStrings('The arguments of wherry()', args) });
  const faultHandle = (id: string): Fault => {
    const clear = async (): Promise<void> => {
      await wherry('fault', 'clear', id).catch((error: Error) => {
        if (!isStopped() && !error.message.includes(`There is no fault "${id}"`)) throw error;
      });
    };
    return { id, clear, [Symbol.asyncDispose]: clear };
  };
  return {
    ...basics,
    wherry,
    advance: async (duration) => void (await advance(duration)),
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
    [Symbol.asyncDispose]: basics.stop,
  };
}

function supervisorEnvironment(): NodeJS.ProcessEnv {
  const { WHERRY_HOME: home, PATH: path = '/usr/bin:/bin' } = process.env;
  const isNode24 = Number.parseInt(process.versions.node, 10) >= 24;
  return {
    ...process.env,
    // A test runner's loaders, debugger and coverage are not meant for the daemons.
    NODE_OPTIONS: '',
    NODE_V8_COVERAGE: '',
    ...(home === undefined ? {} : { WHERRY_HOME: resolve(home) }),
    // If npm installed no Node 24, the launcher uses the one on PATH.
    PATH: isNode24 ? `${dirname(process.execPath)}${delimiter}${path}` : path,
  };
}
