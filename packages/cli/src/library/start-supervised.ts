import { execFile } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { delimiter, dirname, resolve } from 'node:path';
import { promisify } from 'node:util';
import { type StartRequest, simulationFolder } from './protocol.ts';
import { SupervisorClient } from './supervisor-client.ts';

export interface Supervised {
  readonly supervisor: SupervisorClient;
  readonly kubeconfig: string;
  /** Removes the cluster, also if its supervisor has died. */
  readonly stop: () => Promise<void>;
  readonly isStopped: () => boolean;
}

/**
 * Starts a supervisor and its cluster.
 * @param launcher the path of `wherry`
 * @throws the signal's reason, or why the start failed. Nothing is left then.
 */
export async function startSupervised(
  launcher: string,
  name: string,
  request: StartRequest,
  signal: AbortSignal | undefined,
): Promise<Supervised> {
  signal?.throwIfAborted();
  const environment = supervisorEnvironment();
  const supervisor = new SupervisorClient(launcher, name, environment);
  let stopping: Promise<void> | undefined;
  const stop = (): Promise<void> => {
    stopping ??= supervisor.close().then(async (isRemoved) => {
      if (isRemoved) {
        return;
      }
      // A simulated cluster has died with its supervisor, and leaves only its kubeconfig.
      if (request.simulation !== undefined) {
        return rm(simulationFolder(name), { recursive: true, force: true });
      }
      await promisify(execFile)('/bin/sh', [launcher, 'down', '--delete', '--name', name], { env: environment });
    });
    return stopping;
  };
  // The start then fails, and also reports any error of the removal.
  const cancel = (): void => {
    void Promise.allSettled([stop()]);
  };
  signal?.addEventListener('abort', cancel);
  try {
    const kubeconfig = await supervisor.ask(request);
    signal?.throwIfAborted();
    return { supervisor, kubeconfig, stop, isStopped: () => stopping !== undefined };
  } catch (error) {
    const reason: unknown = signal?.aborted === true ? signal.reason : error;
    await stop().catch((failure: unknown) => {
      throw new AggregateError([reason, failure], reason instanceof Error ? reason.message : String(reason));
    });
    throw reason;
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
}

function supervisorEnvironment(): NodeJS.ProcessEnv {
  const { WHERRY_HOME: home, PATH: path = '/usr/bin:/bin' } = process.env;
  return {
    ...process.env,
    // A test runner's loaders, debugger and coverage are not meant for the daemons.
    NODE_OPTIONS: '',
    NODE_V8_COVERAGE: '',
    ...(home === undefined ? {} : { WHERRY_HOME: resolve(home) }),
    // The launcher uses the Node on PATH if npm installed none, or an earlier 26.x.
    PATH: `${dirname(process.execPath)}${delimiter}${path}`,
  };
}
