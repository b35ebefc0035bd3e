// Converts Docker's inspection of a container to the runtime state that the plans use.
import type { ContainerInspectInfo } from 'dockerode';
import type { CgroupLimits } from '../../cgroups/plan/container-cgroup.ts';
import type { RuntimeContainer, RuntimeSandbox } from '../plan/runtime-state.ts';
import { containerFromLabels, sandboxFromLabels } from './labels.ts';
import { cleanStartError, START_ERROR_LABEL } from './start-errors.ts';

/** Docker writes year 1 for "never". */
function time(text: string): number | undefined {
  const ms = Date.parse(text);
  return Number.isNaN(ms) || ms <= 0 ? undefined : ms;
}

export function readSandbox(info: ContainerInspectInfo): RuntimeSandbox {
  // After `docker restart` it has a new network namespace, without a link and without the pod's containers.
  const wasRestarted = time(info.State.FinishedAt) !== undefined;
  const running = info.State.Running && !info.State.Paused && !wasRestarted;
  return {
    id: info.Id,
    ...sandboxFromLabels(info.Config.Labels),
    ready: running,
    createdAtMs: time(info.Created) ?? 0,
    ...(running && { pid: info.State.Pid }),
  };
}

function limitsOf({ HostConfig: host }: ContainerInspectInfo): CgroupLimits {
  return { cpuShares: host.CpuShares ?? 0, cpuQuotaMicros: host.CpuQuota ?? 0, memoryBytes: host.Memory ?? 0 };
}

/** Nothing is known of a user that is given by name, or not at all. */
function userOf({ Config: config, HostConfig: host }: ContainerInspectInfo): Pick<RuntimeContainer, 'user'> {
  const [uid, gid] = /^(\d+):(\d+)$/.exec(config.User)?.slice(1).map(Number) ?? [];
  if (uid === undefined || gid === undefined) {
    return {};
  }
  const groups = new Set([gid, ...(host.GroupAdd ?? []).map(Number)]);
  return { user: { uid, gid, supplementalGroups: [...groups].sort((left, right) => left - right) } };
}

export function readContainer(info: ContainerInspectInfo): RuntimeContainer {
  const { State: state } = info;
  const createdAtMs = time(info.Created) ?? 0;
  const base = {
    id: info.Id,
    ...containerFromLabels(info.Config.Labels),
    createdAtMs,
    cgroup: limitsOf(info),
    ...userOf(info),
  };
  const startedAtMs = time(state.StartedAt);
  if (state.Running || state.Paused || state.Restarting) {
    return { ...base, phase: 'running', ...(startedAtMs !== undefined && { startedAtMs }) };
  }
  const finishedAtMs = time(state.FinishedAt);
  if (finishedAtMs === undefined && state.ExitCode === 0) {
    return { ...base, phase: 'created' };
  }
  if (startedAtMs === undefined) {
    // The container never started. Exit code and reason are containerd's, which users of upstream see.
    const at = { startedAtMs: createdAtMs, finishedAtMs: createdAtMs };
    const message = info.Config.Labels[START_ERROR_LABEL] ?? cleanStartError(state.Error);
    return { ...base, ...at, phase: 'exited', exitCode: 128, reason: 'StartError', message };
  }
  const reason = state.OOMKilled ? 'OOMKilled' : state.ExitCode === 0 ? 'Completed' : 'Error';
  return {
    ...base,
    phase: 'exited',
    // For a very short run the engine may record the start after the exit.
    startedAtMs: Math.min(startedAtMs, finishedAtMs ?? startedAtMs),
    finishedAtMs: finishedAtMs ?? startedAtMs,
    exitCode: state.ExitCode,
    reason,
  };
}
