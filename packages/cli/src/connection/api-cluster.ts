import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readConnection, type ServerConnection } from '@wherry/client';
import type { Context } from '@wherry/clusters/home';
import { nodeMachine } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { apiAccess, type Cluster, withoutFaults } from '@wherry/lab';
import { commandLineFile } from '../bundles/programs.ts';

/** Only the end of a command's output is kept. */
const OUTPUT_CHARACTERS_MAX = 10_000;
const ONLY_API = 'Wherry reaches only the API of this cluster, and none of its daemons';

interface ApiAddress extends Pick<Cluster, 'name' | 'flag' | 'folder'> {
  readonly kubeconfig: string;
  /** By default the kubeconfig is read again for each connection. */
  readonly connection?: () => ServerConnection;
}

/** Any Kubernetes cluster, reached through its API only. The other kinds begin with this one, and add their daemons. */
export function apiCluster(context: Context, { connection, ...address }: ApiAddress): Cluster {
  const { kubeconfig } = address;
  const refuse = (): Promise<never> => Promise.reject(new Failure(ONLY_API));
  return {
    ...address,
    setup: async () => ({ profile: 'upstream' }),
    daemons: async () => [],
    members: async () => [],
    status: refuse,
    isStarting: async () => false,
    untilHealthy: async () => [],
    ...apiAccess(connection ?? (() => readConnection(kubeconfig)), context.clock),
    command: (words) => runWherry(context, [`--kubeconfig=${kubeconfig}`, ...words], {}),
    readSource: (source, recursive) => nodeMachine.readSource(source, recursive, context.environment),
    logs: async () => [],
    faults: withoutFaults(ONLY_API),
    planFault: refuse,
    kill: refuse,
    start: refuse,
    pause: refuse,
    resume: refuse,
  };
}

/** @param environment selects the cluster */
export async function runWherry(
  context: Context,
  words: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): Promise<{ readonly code: number; readonly output: string }> {
  const { signal } = context;
  signal.throwIfAborted();
  const child = spawn(context.node, [commandLineFile(context.root), ...words], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...context.environment, WHERRY_HOME: context.home, ...environment },
  });
  const interrupt = () => child.kill();
  signal.addEventListener('abort', interrupt);
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output = (output + text).slice(-OUTPUT_CHARACTERS_MAX);
    });
  }
  // An interrupted command must have ended before the run cleans up after it.
  const [code] = await once(child, 'close').finally(() => signal.removeEventListener('abort', interrupt));
  signal.throwIfAborted();
  return { code: (code as number | null) ?? 1, output };
}
