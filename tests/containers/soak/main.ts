// npm run soak -- --minutes 20
import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Cluster } from '../../harness/cluster.ts';
import { churn, KILLED_DAEMONS } from './churn.ts';
import { leaks, measureUsage } from './resource-usage.ts';

/**
 * Warm-up: daemons are killed in the first rounds; then the JIT compiles and caches fill. The API server's history
 * takes five minutes.
 */
const WARM_ROUNDS = KILLED_DAEMONS.length + 16;
/** Time for the last deletions to finish, and for the garbage collection that runs after a whole idle minute. */
const SETTLE_MS = 130_000;
/** By default the store keeps up to 15,000 entries of its log in memory: more than a whole run writes, so it would never be full. */
const SHORT_LOG = ['--etcd-arg', 'snapshot-count=500', '--etcd-arg', 'snapshot-catchup-entries=500'];

const { values } = parseArgs({ options: { minutes: { type: 'string', default: '20' } } });
const cluster = new Cluster({ name: 'soak', nodes: 2, port: 36_561, flags: ['--runtime', 'docker', ...SHORT_LOG] });
const say = (text: string) => process.stdout.write(`${new Date().toISOString().slice(11, 19)} ${text}\n`);

try {
  await cluster.up();
  const endMs = Date.now() + Number(values.minutes) * 60_000 + SETTLE_MS;
  let before = await measureUsage(cluster);
  for (let round = 0; round <= WARM_ROUNDS || Date.now() < endMs; round++) {
    if (round === WARM_ROUNDS) {
      await sleep(SETTLE_MS);
      before = await measureUsage(cluster);
    }
    const { requests, failures } = await churn(cluster, round);
    say(
      `round ${round}: ${requests} requests, ${failures.length} failed${failures.length > 0 ? `: ${failures[0]}` : ''}`,
    );
    if (failures.length > 0) {
      process.exitCode = 1;
    }
  }
  await sleep(SETTLE_MS);
  const after = await measureUsage(cluster);
  for (const [what, now] of after) {
    say(`${what}: ${before.get(what) ?? 0} → ${now}`);
  }
  const found = leaks(before, after);
  say(found.length === 0 ? 'Nothing leaked' : `Leaked: ${found.join('; ')}`);
  if (found.length > 0) {
    process.exitCode = 1;
  }
} finally {
  await cluster.down();
  rmSync(cluster.home, { recursive: true, force: true });
}
