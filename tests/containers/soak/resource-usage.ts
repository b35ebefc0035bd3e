import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withDescendants } from '../../../packages/cli/src/nodes/pod-cgroups.ts';
import type { Cluster } from '../../harness/cluster.ts';
import { succeed } from '../../harness/run.ts';

/** A snapshot of the machine resources that a cluster uses, by name. */
export type ResourceUsage = ReadonlyMap<string, number>;

/**
 * Allowed growth, relative (`part`) and absolute (`more`): memory is retained for a while, connection counts vary, and
 * the rules of the last pods are removed only at the next update.
 */
const tolerances: readonly { readonly of: RegExp; readonly part: number; readonly more: number }[] = [
  { of: /memory/, part: 0.25, more: 10 },
  { of: /descriptors/, part: 0.1, more: 6 },
  { of: /rules/, part: 0, more: 20 },
];

const lines = (text: string): number => text.split('\n').filter((line) => line !== '').length;

/** Chains that services share by their number of endpoints stay for the next one with as many (packages/proxy/DESIGN.md). */
const sharedChain = /chain (service|node-port)[a-z-]*-(tcp|udp|sctp)-\d+ \{[^}]*\}/g;

export async function measureUsage(cluster: Cluster): Promise<ResourceUsage> {
  // The store's recent history is not a leak.
  await cluster.wherryOk(['store', 'compact', '--name', cluster.name]);
  const folder = cluster.path();
  const label = `label=io.wherry.cluster=${cluster.name}`;
  const held = new Map<string, number>();
  held.set('containers', lines(await succeed('docker', ['ps', '-aq', '--filter', label])));
  held.set('volumes of Docker', lines(await succeed('docker', ['volume', 'ls', '-q'])));
  const groups = withDescendants('/sys/fs/cgroup').filter((path) => path.includes(`/wherry/${cluster.name}/`));
  held.set('control groups', groups.length);
  held.set('files of nodes', lines(await succeed('find', [join(folder, 'data'), '-path', '*/pods/*'])));
  for (const file of readdirSync(join(folder, 'run')).filter((name) => name.endsWith('.json'))) {
    const name = file.slice(0, -'.json'.length);
    const { process } = JSON.parse(readFileSync(join(folder, 'run', file), 'utf8')) as { process: { pid: number } };
    const proc = `/proc/${process.pid}`;
    // Excludes the file-backed pages of Node.js: the kernel may reclaim 30 MB of them at any time, which would hide as
    // much growth.
    const resident = /^RssAnon:\s+(\d+)/m.exec(readFileSync(`${proc}/status`, 'utf8'))?.[1] ?? '0';
    held.set(`${name}: memory, MB`, Math.round(Number(resident) / 1024));
    held.set(`${name}: descriptors`, readdirSync(`${proc}/fd`).length);
    if (name.startsWith('kubelet')) {
      // Others on this machine mount things as well.
      const own = readFileSync(`${proc}/mounts`, 'utf8')
        .split('\n')
        .filter((line) => line.includes(folder));
      held.set(`${name}: mounts`, own.length);
    }
    if (name.startsWith('proxy')) {
      const rules = await succeed('nsenter', ['-t', String(process.pid), '-n', 'nft', 'list', 'ruleset']);
      held.set(`${name}: lines of rules`, lines(rules.replace(sharedChain, '')));
      const links = await succeed('nsenter', ['-t', String(process.pid), '-n', 'ip', '-brief', 'link']);
      held.set(`${name}: network links`, lines(links));
    }
  }
  return held;
}

/** The resources that have grown beyond their tolerance. */
export function leaks(before: ResourceUsage, after: ResourceUsage): readonly string[] {
  return [...after].flatMap(([what, now]) => {
    const then = before.get(what) ?? 0;
    const { part = 0, more = 0 } = tolerances.find(({ of }) => of.test(what)) ?? {};
    return now > then * (1 + part) + more ? [`${what}: ${then} → ${now}`] : [];
  });
}
