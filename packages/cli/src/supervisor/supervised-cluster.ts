import { setMaxListeners } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type ClusterLayout,
  type Context,
  clusterLayout,
  identify,
  killWithDescendants,
  listProcesses,
  type ProcessIdentity,
} from '@wherry/clusters/home';
import { writeAtomically } from '@wherry/daemon';
import { describeError, Failure } from '@wherry/kubectl/failure';
import type { Manifest } from '@wherry/kubectl/lazy';
import type { OpenRun } from '@wherry/lab';
import { hintFor } from '@wherry/presets';
import { providerOf } from '../clusters/open.ts';
import { observeDaemons } from '../daemons/records.ts';
import { killDaemon, killProcess } from '../daemons/stop.ts';
import { waitWhileProgressing, watchedDaemons } from '../daemons/wait-for-progress.ts';
import { reservePorts } from '../host/port-reservations.ts';
import { NOTHING_TO_CHECK, type Request, type StartRequest } from '../library/protocol.ts';
import { faultSocket } from '../specs/specs.ts';
import { runsController } from '../state/controllers.ts';
import { readConfig } from '../state/stored-config.ts';
import { applyManifests, loadManifests, type Wait } from './manifests.ts';
import { runCommand } from './run-command.ts';

/** Other programs do not know our port reservations, and clusters that start together may choose the same subnet. */
const conflict = /EADDRINUSE|is in use by another process|already allocated|address already|Pool overlaps/i;
const STARTS_MAX = 5;
const IDLE_MS_MAX = 60_000;

/** `sun_path` holds 104 bytes on macOS, including the terminating zero. On Linux `shortSocketPath` lifts the limit. */
const SOCKET_PATH_BYTES_MAX = 103;

/** Manages a cluster for the library or for `with-cluster` by running the same commands that a user would. */
export class SupervisedCluster {
  readonly #layout: ClusterLayout;
  #context: Context;
  #started: StartRequest | undefined;
  #isUp = false;
  #command: ProcessIdentity | undefined;
  #logsFolder: string | undefined;
  #run: OpenRun | undefined;

  constructor(context: Context, name: string) {
    this.#layout = clusterLayout(context.home, name);
    const own = { WHERRY_HOME: context.home, WHERRY_CLUSTER: name, KUBECONFIG: this.#layout.kubeconfig };
    this.#context = { ...context, environment: { ...context.environment, ...own } };
    // Every running command adds a listener.
    setMaxListeners(0, context.signal);
  }

  async serve(request: Request): Promise<string> {
    switch (request.kind) {
      case 'start':
        await this.#start(request);
        return this.#layout.kubeconfig;
      case 'apply':
        await this.#apply(await loadManifests(request.manifests));
        return '';
      case 'command':
        this.#command = identify(request.pid);
        return '';
      case 'passed':
        this.#logsFolder = undefined;
        return '';
      case 'advance':
        throw new Failure("Only a cluster that was started with clock: 'virtual' can be advanced");
      case 'check':
        return this.#check();
      case 'run': {
        const command = () => runCommand(this.#context, request.args, request.cwd);
        return this.#run?.record(request.args, command) ?? command();
      }
    }
  }

  async #check(): Promise<string> {
    const run = this.#run;
    if (run === undefined) {
      throw new Failure(NOTHING_TO_CHECK);
    }
    await run.record(['fault', 'clear', '--all'], () => runCommand(this.#context, ['fault', 'clear', '--all'], '/'));
    this.#run = undefined;
    return (await import('./invariant-check.ts')).saveCheck(this.#context, this.#layout.name, await run.end());
  }

  /** @throws Failure if the removal fails; the message gives the command to retry it */
  async remove(): Promise<void> {
    try {
      // The aborted signal fails the run, whose load would otherwise keep this process alive.
      await Promise.allSettled([this.#run?.end()]);
      if (this.#command !== undefined) {
        killWithDescendants(this.#command);
      }
      const context = { ...this.#context, signal: new AbortController().signal };
      const folder = this.#logsFolder;
      if (folder === undefined) {
        return;
      }
      await this.#keepLogs(context, folder);
    } finally {
      await this.#removeCluster();
    }
  }

  async #keepLogs(context: Context, folder: string): Promise<void> {
    const { name } = this.#layout;
    try {
      await providerOf({ context, name, layout: this.#layout }).copyLogs(join(folder, name));
    } catch (cause) {
      throw new Failure(`Cannot keep the logs in ${folder}`, { cause });
    }
  }

  async #removeCluster(): Promise<void> {
    if (this.#started === undefined) {
      return;
    }
    const { name, folder } = this.#layout;
    // A failed `up` has rolled back. Only the Docker engine may still hold leftovers.
    if (!this.#isUp && !this.#started.hasRealNodes && !existsSync(folder)) {
      return;
    }
    try {
      await this.#killProcesses(this.#started).finally(() => this.#down());
    } catch (cause) {
      const failure = new Failure(`Cannot remove the cluster; try ${hintFor({ name }, 'down --delete')}`, { cause });
      // The test's process may be gone, and then the reply has no reader.
      if (existsSync(folder)) {
        await writeAtomically(join(folder, 'removal-error.log'), `${describeError(failure)}\n`);
      }
      throw failure;
    }
  }

  async #killProcesses({ hasRealNodes }: StartRequest): Promise<void> {
    // The processes of a cluster inside a container are visible here too, but are root's, and end with the container.
    if (!existsSync(this.#layout.config)) {
      return;
    }
    // The expiry process restarts daemons, and would briefly outlive the cluster.
    const expiryProcesses = listProcesses()
      .filter(({ command }) => command.join(' ').trimEnd().endsWith(` fault keep --name=${this.#layout.name}`))
      .flatMap(({ pid }) => identify(pid) ?? []);
    await Promise.all(expiryProcesses.map((each) => killProcess(this.#context, each)));
    // The daemons are killed, since their data is about to be deleted, and under a fault each would wait out its grace
    // period.
    if (!hasRealNodes) {
      await Promise.all(observeDaemons(this.#layout).map((each) => killDaemon(this.#context, each)));
    }
  }

  async #down(): Promise<void> {
    const context = { ...this.#context, signal: new AbortController().signal };
    await runCommand(context, ['down', '--delete'], '/');
  }

  async #start(request: StartRequest): Promise<void> {
    // Report invalid manifests before starting anything.
    const manifests = await loadManifests(request.manifests);
    const { home } = this.#context;
    await mkdir(home, { recursive: true, mode: 0o700 }).catch((cause: unknown) => {
      throw new Failure(`Cannot make ${home} (set WHERRY_HOME to a folder that you can write to)`, { cause });
    });
    this.#started = request;
    this.#logsFolder = request.logsFolder;
    if (!request.hasRealNodes) {
      // `down` would ask the user's engine for containers, and wait for one that hangs.
      const none = { DOCKER_HOST: 'unix:///nonexistent/docker.sock', DOCKER_CONTEXT: undefined };
      this.#context = { ...this.#context, environment: { ...this.#context.environment, ...none } };
    }
    await this.#up(request);
    this.#isUp = true;
    // Held for the cluster's lifetime, so that a daemon killed by a fault gets its port back.
    await reservePorts(readConfig(this.#layout)?.ports);
    if (request.invariants) {
      this.#run = (await import('./invariant-check.ts')).openRealRun(this.#context, this.#layout);
      await this.#run.started;
    }
    await this.#apply(manifests);
  }

  #apply(manifests: readonly Manifest[]): Promise<void> {
    // The daemons of a cluster inside a container are not this machine's processes.
    const config = readConfig(this.#layout);
    const watched = config === undefined ? () => [] : watchedDaemons(this.#layout, () => true);
    const hasAccounts = config === undefined || runsController(config, 'serviceaccount-controller');
    const wait: Wait = (what, isDone) =>
      waitWhileProgressing(this.#context, { what, watched, idleMsMax: IDLE_MS_MAX }, async (signal) => ({
        done: await isDone(signal),
        detail: 'not yet',
      }));
    return applyManifests(this.#context, manifests, wait, hasAccounts);
  }

  async #up({ upArgs, cwd }: StartRequest): Promise<void> {
    // Injected faults use Unix sockets, so they are disabled if the home's path is too long for one.
    const longest = faultSocket(this.#layout, 'vertical-pod-autoscaler');
    const hasRoom = this.#context.platform === 'linux' || Buffer.byteLength(longest) <= SOCKET_PATH_BYTES_MAX;
    const args = ['up', `--name=${this.#layout.name}`, ...(hasRoom ? ['--enable-fault-injection'] : []), ...upArgs];
    for (let starts = 1; ; starts++) {
      try {
        await runCommand(this.#context, args, cwd);
        return;
      } catch (error) {
        if (starts === STARTS_MAX || !conflict.test(describeError(error))) {
          throw error;
        }
      }
      await this.#removeCluster();
    }
  }
}
