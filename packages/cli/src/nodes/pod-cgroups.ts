import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { identify, type ProcessIdentity, unlessCode } from '@wherry/clusters/home';

/** A cgroup can be removed at any moment. */
const gone = ['ENOENT', 'ENODEV'];

export const unlessRemoved = <T>(call: () => T): T | undefined => unlessCode(gone, call);

const children = (folder: string): readonly string[] =>
  (unlessRemoved(() => readdirSync(folder, { withFileTypes: true })) ?? [])
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(folder, name));

/** A cgroup and all below it. Unlike `find`, this does not fail when one is removed meanwhile. */
export function withDescendants(folder: string): readonly string[] {
  return [folder, ...children(folder).flatMap(withDescendants)];
}

/** The cgroups of a pod's sandbox and containers on this machine, whichever runtime and cgroup driver made them. */
export function containerCgroups(uid: string): readonly string[] {
  const root = existsSync('/sys/fs/cgroup/cgroup.controllers') ? '/sys/fs/cgroup' : '/sys/fs/cgroup/cpu';
  const isOfPod = (name: string) => name === `pod${uid}` || name.endsWith(`-pod${uid.replaceAll('-', '_')}.slice`);
  return withDescendants(root)
    .filter((folder) => isOfPod(basename(folder)))
    .flatMap(children);
}

/** Oldest first, so the sandbox's process leads. */
export function podProcesses(uid: string): readonly ProcessIdentity[] {
  return containerCgroups(uid)
    .flatMap(withDescendants)
    .flatMap(
      (folder) => unlessRemoved(() => readFileSync(join(folder, 'cgroup.procs'), 'utf8').match(/^[1-9]\d*/gm)) ?? [],
    )
    .flatMap((pid) => identify(Number(pid)) ?? [])
    .sort((a, b) => Number(a.startTime) - Number(b.startTime));
}
