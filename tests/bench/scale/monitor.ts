import { setTimeout as sleep } from 'node:timers/promises';
import { type Daemons, type Sample, total } from './daemons.ts';
import type { Leases } from './leases.ts';
import type { Workload } from './workload.ts';

const PROGRESS_MS = 15_000;

/** Samples memory every second and leases every 15 s, with a line of progress, until the signal aborts. */
export async function monitor(daemons: Daemons, leases: Leases, workload: Workload, signal: AbortSignal) {
  const sampling = setInterval(() => daemons.sample(), 1_000);
  const first = daemons.sample();
  // A killed server's counts stay.
  const metrics = new Map<string, string>();
  const posts = (subresource: string) => {
    const labels = ['verb="POST"', 'resource="pods"', `subresource="${subresource}"`, 'code="201"'];
    return total(metrics.values(), 'apiserver_request_total', ...labels);
  };
  const scrape = async () => {
    for (const [name, text] of await daemons.metrics('apiserver')) {
      metrics.set(name, text);
    }
  };
  for (let last = first; !signal.aborted;) {
    const dueMs = last.atMs + PROGRESS_MS - performance.now();
    await Promise.allSettled([sleep(Math.max(0, dueMs), undefined, { signal })]);
    if (signal.aborted) {
      break;
    }
    const now = daemons.sample();
    const results = await Promise.allSettled([scrape(), leases.sample(signal)]);
    const failures = results.flatMap((result) => (result.status === 'rejected' ? [`; ${result.reason}`] : []));
    const pods = `${posts('')} created, ${posts('binding')} bound, ${workload.ready} Ready in Deployments`;
    const lease = `oldest lease ${(leases.oldestNowMs / 1000).toFixed(0)} s`;
    const seconds = ((now.atMs - first.atMs) / 1000).toFixed(0).padStart(4);
    process.stderr.write(`${seconds} s: ${pods}, ${lease} | ${usageLine(last, now)}${failures.join('')}\n`);
    last = now;
  }
  clearInterval(sampling);
}

function usageLine(before: Sample, after: Sample): string {
  const each = [...after.usage].map(([name, { rssMb }]) => {
    const percent = (100_000 * cpuSecondsOf(name, before, after)) / (after.atMs - before.atMs);
    return `${name} ${percent.toFixed(0)}% ${rssMb.toFixed(0)}`;
  });
  return `${each.join(', ')} | ${after.rssMb.toFixed(0)} MiB`;
}

const cpuSecondsOf = (name: string, before: Sample, after: Sample): number =>
  (after.usage.get(name)?.cpuSeconds ?? 0) - (before.usage.get(name)?.cpuSeconds ?? 0);

/** A table of each daemon's CPU time between two samples, and its memory at the second. */
export function usageTable({ peak }: Daemons, before: Sample, after: Sample, pods: number): string {
  const line = (name: string, ...cells: readonly string[]) =>
    `  ${name.padEnd(22)}${cells.map((cell) => cell.padStart(12)).join('')}`;
  const rows = [...after.usage].map(([name, { rssMb }]) => {
    const seconds = cpuSecondsOf(name, before, after);
    const perPodMs = (seconds * 1000) / pods;
    return line(name, seconds.toFixed(1), perPodMs.toFixed(2), rssMb.toFixed(0), (peak.each.get(name) ?? 0).toFixed(0));
  });
  return [line('', 'CPU s', 'ms a pod', 'RSS MiB', 'peak MiB'), ...rows].join('\n');
}
