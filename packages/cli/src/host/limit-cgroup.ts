// A cgroup that limits one process, in version 1 or 2.
import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unlessCode } from '@wherry/clusters/home';

export type Controller = 'cpu' | 'memory';

export interface LimitCgroup {
  readonly folder: string;
  /** The cgroup from which the process comes. */
  readonly origin: string;
}

const ROOT = '/sys/fs/cgroup';
const PERIOD_MICROS = 100_000;
/** The limit for a process that already uses more than it may. It is killed as soon as it allocates. */
const NO_MEMORY_BYTES = 4096;
const GONE = ['ENOENT', 'ESRCH', 'ENODEV'];

const isVersion2 = (folder: string): boolean => existsSync(join(folder, 'cgroup.controllers'));

/**
 * With cgroup v1 the chosen cgroup lies below the process's own, whose limits therefore still apply. cgroup v2 gives no
 * controller to the children of a cgroup that has processes, so there the chosen cgroup lies below the root, and is the
 * same for both controllers.
 * @param membership the text of /proc/<pid>/cgroup
 * @throws Error if the machine lacks the controller
 */
export function chooseCgroup(controller: Controller, name: string, membership: string, root = ROOT): LimitCgroup {
  const entries = membership.split('\n').map((line) => /^\d+:([^:]*):(.*)$/.exec(line) ?? []);
  const pathIn = (wanted: string) => entries.find(([, names]) => names?.split(',').includes(wanted))?.[2];
  if (isVersion2(root)) {
    if (!wordsOf(join(root, 'cgroup.controllers')).includes(controller)) {
      throw new Error(`${root} has no ${controller} controller`);
    }
    return { folder: join(root, name), origin: join(root, pathIn('') ?? '') };
  }
  const path = pathIn(controller);
  if (path === undefined) {
    throw new Error(`${root} has no ${controller} controller`);
  }
  // Inside a container, the mount may begin at the container's own cgroup.
  const own = join(root, controller, path);
  const origin = existsSync(own) ? own : join(root, controller);
  return { folder: join(origin, name), origin };
}

/** @param amount in percent of one core, or in bytes */
export function setLimit({ folder }: LimitCgroup, controller: Controller, amount: number): void {
  mkdirSync(folder, { recursive: true });
  const write = (file: string, text: string | number) => writeFileSync(join(folder, file), String(text));
  const quotaMicros = Math.round((amount * PERIOD_MICROS) / 100);
  if (isVersion2(folder)) {
    writeFileSync(join(folder, '../cgroup.subtree_control'), `+${controller}`);
    if (controller === 'cpu') {
      write('cpu.max', `${quotaMicros} ${PERIOD_MICROS}`);
    } else {
      write('memory.max', amount);
    }
    // With swap the process would become slow, and not be killed.
    if (controller === 'memory' && existsSync(join(folder, 'memory.swap.max'))) {
      write('memory.swap.max', 0);
    }
  } else if (controller === 'cpu') {
    write('cpu.cfs_quota_us', quotaMicros);
  } else {
    write('memory.swappiness', 0);
    write('memory.limit_in_bytes', amount);
  }
}

/** Does nothing if the process is gone. */
export function enterCgroup(folder: string, pid: number): void {
  unlessCode(['ESRCH'], () => writeFileSync(join(folder, 'cgroup.procs'), String(pid)));
}

/** Removes one controller's limit from a cgroup that keeps the limit of the other controller. */
export function clearLimit({ folder }: LimitCgroup, controller: Controller): void {
  unlessCode(GONE, () => writeFileSync(join(folder, `${controller}.max`), 'max', { flag: 'r+' }));
}

/** Moves its processes back. Does nothing if it does not exist. */
export function removeCgroup({ folder, origin }: LimitCgroup): void {
  // systemd removes a scope as soon as it is empty.
  const target = existsSync(origin) ? origin : join(folder, '..');
  for (const pid of wordsOf(join(folder, 'cgroup.procs'))) {
    enterCgroup(target, Number(pid));
  }
  unlessCode(GONE, () => rmdirSync(folder));
}

/**
 * The limit at which a running process has `totalBytes` in all. The kernel leaves the pages that it has in its former
 * cgroup. In version 2, those that it allocated under a CPU limit are already in this one.
 */
export function memoryLimitFor({ folder }: LimitCgroup, totalBytes: number, usedBytes: number): number {
  const elsewhereBytes = Math.max(usedBytes - counterIn(join(folder, 'memory.stat'), 'anon'), 0);
  return Math.max(totalBytes - elsewhereBytes, NO_MEMORY_BYTES);
}

/** Whether the kernel has killed one of its processes for lack of memory. */
export function hasKilledForMemory({ folder }: LimitCgroup): boolean {
  return counterIn(join(folder, isVersion2(folder) ? 'memory.events' : 'memory.oom_control'), 'oom_kill') > 0;
}

/** @returns 0 if the file or the counter does not exist */
function counterIn(file: string, name: string): number {
  const words = wordsOf(file);
  return words.includes(name) ? Number(words[words.indexOf(name) + 1]) : 0;
}

const wordsOf = (file: string): readonly string[] =>
  unlessCode(GONE, () => readFileSync(file, 'utf8'))?.match(/\S+/g) ?? [];
