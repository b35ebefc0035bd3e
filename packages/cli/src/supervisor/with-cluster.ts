import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { type FileFlags, Progress } from '@wherry/kubectl';
import { readManifests } from '@wherry/kubectl/lazy';
import { userCache } from '../bundles/cache-folders.ts';
import { failureText } from '../context/failure-text.ts';
import { exitCodeOf, ForegroundCommand, passedSignals } from '../host/foreground-command.ts';
import { isolatingArgs } from '../library/arguments.ts';
import type { StartRequest } from '../library/protocol.ts';
import { type Supervised, startSupervised } from '../library/start-supervised.ts';
import { type ControllerFlags, controllerArgs } from './controller-args.ts';
import { rejectKustomization } from './manifests.ts';

type Flags = ControllerFlags & FileFlags & { readonly keepLogs?: string };

/** A signal has arrived while the cluster was starting. */
class Interrupted extends Error {
  readonly signal: NodeJS.Signals;

  constructor(signal: NodeJS.Signals) {
    super(`interrupted by ${signal}`);
    this.signal = signal;
  }
}

/**
 * `wherry with-cluster`. The cluster belongs to a supervisor, as that of `startCluster`, so it is removed however this
 * process ends. Standard output is the command's alone.
 * @param upArgs those of `flags` that are flags of `up`, as arguments
 * @returns the exit code; undefined if wherry itself failed, which it has reported
 */
export async function withCluster(
  context: Context,
  words: readonly string[],
  flags: Flags,
  upArgs: readonly string[],
): Promise<number | undefined> {
  const { terminal } = context;
  const report = (error: unknown): undefined => {
    terminal.err(failureText(error));
  };
  // While nothing needs to be removed, a signal ends this process at once.
  let onSignal = (signal: NodeJS.Signals): void => process.exit(exitCodeOf(signal));
  context.takeSignals(passedSignals, (signal) => onSignal(signal));
  const request = await startRequest(context, flags, upArgs).catch(report);
  if (request === undefined) {
    return undefined;
  }

  const interruption = new AbortController();
  const interrupt = (signal: NodeJS.Signals): void => {
    // A second Ctrl-C leaves the removal to the supervisor.
    if (interruption.signal.aborted && signal === 'SIGINT') {
      process.exit(exitCodeOf(signal));
    }
    interruption.abort(new Interrupted(signal));
  };
  onSignal = interrupt;
  let cluster: Supervised | undefined;
  let code: number | undefined;
  const name = `test-${context.random.uuid().slice(0, 8)}`;
  try {
    cluster = await new Progress(terminal, context.clock).step(
      'starting a cluster',
      () => startSupervised(join(context.root, 'wherry'), name, request, interruption.signal),
      () => `cluster "${name}" is up`,
    );
    const command = new ForegroundCommand(words, commandEnvironment(context, name, cluster.kubeconfig), terminal.err);
    onSignal = (signal) => command.pass(signal);
    const { supervisor } = cluster;
    // The supervisor kills the command if this process dies first.
    const { pid } = command;
    const registered = pid === undefined ? undefined : supervisor.ask({ kind: 'command', pid }).catch(report);
    code = await command.ended;
    await registered;
    onSignal = interrupt;
    if (code === 0) {
      await supervisor.ask({ kind: 'passed' }).catch(report);
    }
  } catch (error) {
    code = error instanceof Interrupted ? exitCodeOf(error.signal) : report(error);
  }
  try {
    await cluster?.stop();
  } catch (error) {
    report(error);
    if (code === 0) {
      return undefined;
    }
  }
  const logs = request.logsFolder && join(request.logsFolder, name);
  if (logs !== undefined && existsSync(logs)) {
    terminal.err(`The daemons' logs are in ${logs}`);
  }
  return code;
}

/** Reads the manifests in this process, since the supervisor has neither its standard input nor its other descriptors. */
async function startRequest(context: Context, flags: Flags, upArgs: readonly string[]): Promise<StartRequest> {
  const { nodes = 0, runtime, inContainer = false, filename = [], recursive, keepLogs } = flags;
  for (const path of filename) {
    if (typeof path === 'string') {
      rejectKustomization(path, 'build it with -k');
    }
  }
  return {
    kind: 'start',
    cwd: process.cwd(),
    manifests: filename.length === 0 ? [] : await readManifests(filename, recursive, context.environment),
    // If a flag is given twice, the later value counts.
    upArgs: [...isolatingArgs(nodes), ...controllerArgs(flags), ...upArgs],
    hasRealNodes: inContainer || (nodes > 0 && runtime !== 'hollow'),
    ...(keepLogs !== undefined && { logsFolder: resolve(keepLogs) }),
  };
}

function commandEnvironment({ environment, home, root }: Context, name: string, kubeconfig: string): NodeJS.ProcessEnv {
  const launchersCaches = [join(root, '.cache'), userCache(environment)].map((folder) => join(folder, 'compile'));
  return {
    ...environment,
    KUBECONFIG: kubeconfig,
    USE_EXISTING_CLUSTER: 'true',
    WHERRY_HOME: home,
    WHERRY_CLUSTER: name,
    // Where the tests themselves run in a pod, clients that try these first would use the pod's cluster.
    KUBERNETES_SERVICE_HOST: undefined,
    KUBERNETES_SERVICE_PORT: undefined,
    // The launcher has taken Yarn's resolver out, without which the command would find none of its project's packages.
    NODE_OPTIONS: environment['WHERRY_USER_NODE_OPTIONS'] ?? environment['NODE_OPTIONS'],
    WHERRY_USER_NODE_OPTIONS: undefined,
    // Cached code would make V8's coverage of the user's tests less precise.
    ...(launchersCaches.includes(environment['NODE_COMPILE_CACHE'] ?? '') && { NODE_COMPILE_CACHE: undefined }),
  };
}
