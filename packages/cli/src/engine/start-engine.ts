import { existsSync } from 'node:fs';
import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type Context,
  ENGINE_FOLDER_NAME,
  identify,
  listProcesses,
  type ProcessIdentity,
  processShape,
  readJsonFile,
  signalProcess,
  stateOf,
} from '@wherry/clusters/home';
import { findSystemProgram, writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { readIfExists } from '@wherry/pki';
import { waitForExit } from '../daemons/stop.ts';
import { waitWhileProgressing } from '../daemons/wait-for-progress.ts';
import { runProgram } from '../host/run-program.ts';
import { spawnDetached } from '../host/spawn-detached.ts';
import { engineVersion } from './docker.ts';
import { DEFAULT_DOCKER_HOST } from './endpoint.ts';
import type { HostFacts } from './host-facts.ts';
import { runtimeWrapper } from './runtime-wrapper.ts';

/**
 * Outside $WHERRY_HOME, because the whole machine shares the engine, which needs the wrapper while any container
 * exists.
 */
const WRAPPER = '/var/lib/wherry/runtime';
export const RUNTIME_NAME = 'wherry';

const START_IDLE_MS_MAX = 60_000;
const STOP_MS_MAX = 20_000;

const engineFolder = (context: Context): string => join(context.home, ENGINE_FOLDER_NAME);
const recordPath = (context: Context): string => join(engineFolder(context), 'dockerd.json');
const logPath = (context: Context): string => join(engineFolder(context), 'dockerd.log');

/**
 * Starts `dockerd` and waits until it responds: through systemd if there is one, otherwise in its own session with
 * live-restore, so that containers outlive it.
 * @throws Failure with the last line of its log
 */
export async function startEngine(context: Context, facts: HostFacts): Promise<void> {
  await writeFile('/proc/sys/net/ipv4/ip_forward', '1');
  if (facts.hasSystemd) {
    await runProgram('systemctl', ['start', 'docker'], context);
    await waitForEngine(context, undefined);
    return;
  }
  await mountCgroups(context);
  await mkdir(engineFolder(context), { recursive: true, mode: 0o700 });
  const identity = await spawnDockerd(context, facts);
  await writeAtomically(recordPath(context), `${JSON.stringify(identity)}\n`, 0o600);
  await waitForEngine(context, identity);
}

/** @returns false if no engine started by wherry is running */
export async function stopEngine(context: Context): Promise<boolean> {
  const identity = readStarted(context);
  if (identity === undefined) {
    return false;
  }
  signalProcess(identity, 'SIGTERM');
  if (!(await waitForExit(context, identity, STOP_MS_MAX))) {
    throw new Failure(
      `Cannot stop the Docker engine: process ${identity.pid} did not end within ${STOP_MS_MAX / 1000} s`,
    );
  }
  await rm(recordPath(context), { force: true });
  return true;
}

/** The engine process that wherry started, if it is still running. */
export function readStarted(context: Context): ProcessIdentity | undefined {
  const identity = readJsonFile<ProcessIdentity>(recordPath(context), processShape);
  return typeof identity === 'string' || stateOf(identity) === 'gone' ? undefined : identity;
}

async function spawnDockerd(context: Context, facts: HostFacts): Promise<ProcessIdentity> {
  const dockerd = findSystemProgram('dockerd', context.environment);
  if (dockerd === undefined) {
    throw new Failure('Cannot start the Docker engine: dockerd is not installed');
  }
  const command = [dockerd, `--host=${DEFAULT_DOCKER_HOST}`, '--live-restore', ...(await runtimeFlags(facts))];
  const env = { ...context.environment, PATH: `${context.environment['PATH'] ?? ''}:/usr/sbin:/sbin` };
  const child = await spawnDetached(command, { cwd: '/', env }, { path: logPath(context), flags: 'w' });
  const identity = child.pid === undefined ? undefined : identify(child.pid);
  if (identity === undefined) {
    throw new Failure(`Cannot start the Docker engine: ${await lastLogLine(context)}`);
  }
  return identity;
}

/**
 * Installs the runtime wrapper if this machine lacks capabilities.
 * @returns the `dockerd` flags that select it
 */
export async function runtimeFlags({ missingCapabilities }: HostFacts): Promise<readonly string[]> {
  if (missingCapabilities.length === 0) {
    return [];
  }
  const wrapper = runtimeWrapper(missingCapabilities);
  // Writers in different PID namespaces would remove each other's temporary files.
  const isCurrent = (await readIfExists(WRAPPER)) === wrapper;
  if (!isCurrent) {
    await writeAtomically(WRAPPER, wrapper, 0o755);
  }
  return [`--add-runtime=${RUNTIME_NAME}=${WRAPPER}`, `--default-runtime=${RUNTIME_NAME}`];
}

function waitForEngine(context: Context, identity: ProcessIdentity | undefined): Promise<void> {
  const watched = () => (identity === undefined ? [] : [{ name: 'dockerd', process: identity, log: logPath(context) }]);
  const wait = { what: 'the Docker engine', watched, idleMsMax: START_IDLE_MS_MAX };
  return waitWhileProgressing(context, wait, async (signal) => {
    if (identity !== undefined && stateOf(identity) === 'gone' && !isAnotherEngineRunning()) {
      throw new Failure(`Cannot start the Docker engine: ${await lastLogLine(context)} (see ${logPath(context)})`);
    }
    return { done: (await engineVersion(DEFAULT_DOCKER_HOST, signal)) !== undefined, detail: '' };
  });
}

/** If two commands start the engine at once, one of them fails, and can use the engine that the other has started. */
const isAnotherEngineRunning = (): boolean =>
  listProcesses().some(
    ({ command }) => /(^|\/)dockerd$/.test(command[0] ?? '') && command.includes(`--host=${DEFAULT_DOCKER_HOST}`),
  );

async function lastLogLine(context: Context): Promise<string> {
  const lines = (await readFile(logPath(context), 'utf8')).trim().split('\n');
  return lines.at(-1) ?? 'it exited without output';
}

const CGROUP = '/sys/fs/cgroup';
const legacyControllers = ['cpu', 'cpuacct', 'cpuset', 'memory', 'devices', 'freezer', 'blkio', 'pids'];

/** Containers need cgroups; bare sandboxes and chroots often have none mounted. */
async function mountCgroups(context: Context): Promise<void> {
  const mounts = await readFile('/proc/self/mounts', 'utf8');
  if (mounts.split('\n').some((line) => line.split(' ')[1]?.startsWith(CGROUP))) {
    return;
  }
  if (!existsSync(CGROUP)) {
    throw new Failure(`Cannot start the Docker engine: this kernel has no ${CGROUP}`);
  }
  if (!(await hasLegacyControllers())) {
    await runProgram('mount', ['-t', 'cgroup2', 'cgroup2', CGROUP], context);
    return;
  }
  await runProgram('mount', ['-t', 'tmpfs', '-o', 'mode=755', 'tmpfs', CGROUP], context);
  for (const name of legacyControllers) {
    await mkdir(join(CGROUP, name), { recursive: true });
    await runProgram('mount', ['-t', 'cgroup', '-o', name, 'cgroup', join(CGROUP, name)], context);
  }
}

/** Whether the memory controller is bound to a cgroup v1 hierarchy. */
async function hasLegacyControllers(): Promise<boolean> {
  const memory = /^memory\t(\d+)\t/m.exec(await readFile('/proc/cgroups', 'utf8'));
  return memory !== null && memory[1] !== '0';
}
