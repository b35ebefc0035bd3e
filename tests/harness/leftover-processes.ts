import { existsSync, readdirSync, readFileSync, rmdirSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { hasCode } from './error-code.ts';
import { eventually } from './eventually.ts';
import { succeed } from './run.ts';

const CGROUP = '/sys/fs/cgroup';

/** Identifies a test's processes, containers included, so that the leftovers of an earlier run can be found. */
export interface ProcessPlace {
  readonly name: string;
  /** A network namespace, as `ip netns` names it. */
  readonly namespace: string;
  /** Parent of its containers' control groups; pods have network namespaces of their own. */
  readonly controlGroup: string;
}

/** Kills every process of a place at once, containers and engine included, like a power cut. */
export async function endEverythingOf(place: ProcessPlace): Promise<void> {
  const sockets = await shimSocketsOf(place);
  const deadlineMs = Date.now() + 20_000;
  for (;;) {
    // A process may have started another meanwhile.
    const pids = processesOf(place);
    if (pids.length === 0) {
      break;
    }
    if (Date.now() > deadlineMs) {
      throw new Error(`Processes of ${place.name} do not end: ${pids.join(', ')}`);
    }
    // Otherwise an engine could still record the death of a container that was killed before it.
    for (const pid of pids) {
      signal(pid, 'SIGSTOP');
    }
    for (const pid of pids) {
      signal(pid, 'SIGKILL');
    }
    await sleep(50);
  }
  for (const path of sockets) {
    rmSync(path, { force: true });
  }
}

/**
 * Sockets of the place's containerd shims. Killed shims leave them in a folder that all engines of this machine share.
 */
async function shimSocketsOf({ namespace }: ProcessPlace): Promise<readonly string[]> {
  if (!existsSync(`/run/netns/${namespace}`)) {
    return [];
  }
  const table = await succeed('nsenter', [`--net=/run/netns/${namespace}`, '--', 'cat', '/proc/net/unix']);
  return [...new Set(table.match(/\/run\/containerd\/s\/[0-9a-f]+/g))];
}

/** The processes in the place's network namespace or control group, except this one. */
function processesOf({ namespace, controlGroup }: ProcessPlace): readonly number[] {
  const net = statSync(`/run/netns/${namespace}`, { throwIfNoEntry: false });
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .filter((pid) => pid !== process.pid)
    .filter((pid) => {
      try {
        const inNamespace = net !== undefined && statSync(`/proc/${pid}/ns/net`).ino === net.ino;
        const isLiving = !/^State:\s+[ZX]/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
        return isLiving && (inNamespace || readFileSync(`/proc/${pid}/cgroup`, 'utf8').includes(`${controlGroup}/`));
      } catch (error) {
        // The process has exited, or has privileges that a test could not have given it.
        if (['ENOENT', 'ESRCH', 'EACCES'].some((code) => hasCode(error, code))) {
          return false;
        }
        throw error;
      }
    });
}

function signal(pid: number, name: 'SIGSTOP' | 'SIGKILL'): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if (!hasCode(error, 'ESRCH')) {
      throw error;
    }
  }
}

/** Unmounts whatever an engine or a kubelet left mounted below a folder. */
export async function unmountBelow(folder: string): Promise<void> {
  const mounted = readFileSync('/proc/self/mounts', 'utf8')
    .split('\n')
    .map((line) => line.split(' ')[1] ?? '')
    .filter((path) => path.startsWith(`${folder}/`));
  for (const path of mounted.reverse()) {
    await succeed('umount', ['-l', path]);
  }
}

/** Removes a cgroup, children first, from every v1 hierarchy or from the v2 one. */
export async function removeControlGroup(group: string): Promise<void> {
  for (const root of [CGROUP, ...readdirSync(CGROUP).map((name) => join(CGROUP, name))]) {
    const folder = join(root, group);
    if (!existsSync(folder)) {
      continue;
    }
    const inner = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map((entry) => join(entry.parentPath, entry.name))
      .sort((a, b) => b.length - a.length);
    for (const path of [...inner, folder]) {
      // A killed process leaves its cgroup last, when /proc no longer shows it there.
      await eventually(`${path} has no process`, () => rmdirSync(path), { everyMs: 50 });
    }
  }
}
