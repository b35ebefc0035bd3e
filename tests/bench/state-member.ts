import { join } from 'node:path';
import { monitorEventLoopDelay, type PerformanceEntry, PerformanceObserver, performance } from 'node:perf_hooks';
import { type Logger, silentLogger, systemClock, systemRandom } from '@wherry/daemon';
import { hashKv } from '../../packages/store/src/etcd/bolt/kv-hash.ts';
import { Mvcc } from '../../packages/store/src/mvcc/mvcc.ts';
import { put } from '../../packages/store/src/mvcc/txn.ts';
import { nodeMachine } from '../../packages/store/src/operator/node-machine.ts';
import { restoreMember } from '../../packages/store/src/operator/restore.ts';
import type { LogIndex, NodeId, Term } from '../../packages/store/src/raft/types.ts';
import type { Command } from '../../packages/store/src/replica/command.ts';
import { bootstrapFromFlags } from '../../packages/store/src/replica/identity.ts';
import { replicaDefaults } from '../../packages/store/src/replica/options.ts';
import { noPeers, type PeerEvents } from '../../packages/store/src/replica/peers.ts';
import { recoverMember } from '../../packages/store/src/replica/recovery.ts';
import { Replica } from '../../packages/store/src/replica/replica.ts';
import { raisePriority } from '../../packages/store/src/server/priority.ts';
import { openRealDisk } from '../../packages/store/src/wal/real-disk.ts';
import { SnapshotReader } from '../../packages/store/src/wal/snapshot-reader.ts';

/** Usage: node state-member.ts make <folder> <keys> <bytes per value>, then node state-member.ts run <folder>. */
const [, , what, folder = '', keys = '', valueBytes = ''] = process.argv;
const dataDir = join(folder, 'data');
/** Interval between writes during a measurement. */
const WRITE_MS = 5;
const WORTH_KEEPING_MS = 1;
const LOG_CHUNK = Buffer.alloc(1 << 20, 0x62);

const nameOf = (number: number) => `/registry/pods/namespace-${number % 997}/pod-${number.toString(36)}`;

if (what === 'make') await make();
else await measure();
process.exit(0);

async function make(): Promise<void> {
  const mvcc = new Mvcc();
  const value = Buffer.alloc(Number(valueBytes), 0x61);
  for (let number = 0; number < Number(keys); number++) put(mvcc, { key: nameOf(number), value });
  const peerUrl = 'https://127.0.0.1:2380';
  const initialCluster = [{ name: 'bench', peerUrl }];
  const flags = { name: 'bench', dataDir, initialCluster, initialClusterToken: 'bench' };
  await nodeMachine.createDataDir(dataDir, (disk) => restoreMember(mvcc, disk, bootstrapFromFlags(flags, undefined)));
}

async function measure(): Promise<void> {
  // As the store does, so that other load on this machine does not count.
  await raisePriority();
  let onSnapshot = () => {};
  const logger: Logger = {
    ...silentLogger,
    info: (...args: readonly unknown[]) => {
      if (args.includes('snapshot taken')) onSnapshot();
    },
  };
  const fail = (error: unknown) => {
    throw error;
  };
  const startedMs = performance.now();
  const disk = await openRealDisk(join(dataDir, 'member'));
  const recovered = await recoverMember(disk, () => fail(new Error('the directory is empty')), logger);
  let events: PeerEvents | undefined;
  const peers = {
    ...noPeers,
    start: (given: PeerEvents) => {
      events = given;
    },
  };
  const { clusterId, memberId } = recovered.identity;
  const replica = Replica.resume(
    { ...replicaDefaults, quotaBytes: Number.POSITIVE_INFINITY, clusterId, memberId: memberId as NodeId },
    { disk, peers, clock: systemClock, random: systemRandom, logger, onFatal: fail },
    recovered,
  );
  await new Promise<unknown>((resolve) => replica.read(resolve));
  const { user } = process.cpuUsage();
  const tookMs = Math.round(performance.now() - startedMs);
  say('start', `${tookMs} ms, ${Math.round(user / 1000)} ms of CPU since the process began`);
  say('memory', `${process.memoryUsage.rss() >> 20} MiB`);

  const propose = (command: Command) => new Promise((resolve) => replica.propose(command, undefined, resolve));
  const turn = () => systemClock.sleep(0);
  await watched(replica, 'nothing but writes', () => systemClock.sleep(3000));
  const taken = new Promise<void>((resolve) => {
    onSnapshot = resolve;
  });
  // Requests of 1 MiB have an extra cost: they trigger garbage collections for external memory.
  await watched(replica, 'a log long enough for a snapshot', async () => {
    for (let i = 0; i < 130; i++) await propose({ kind: 'put', request: { key: 'log', value: LOG_CHUNK } });
  });
  await watched(replica, 'a snapshot', () => taken);
  await watched(replica, 'HashKV', () => hashKv(replica.mvcc, 0, turn));
  await watched(replica, 'compaction', async () => {
    await propose({ kind: 'compact', request: { revision: replica.mvcc.revision } });
    while (replica.mvcc.history.length > 10_000) await systemClock.sleep(10);
  });
  await watched(replica, 'a snapshot received in its place', async () => {
    const newest = await SnapshotReader.openNewest(disk, recovered.identity);
    if (newest === undefined || events === undefined) throw new Error('there is no snapshot');
    const snapshot = { ...newest.meta, index: (replica.raft.lastIndex + 1000) as LogIndex };
    const head = { from: 2 as NodeId, to: memberId as NodeId, term: (replica.raft.term + 1) as Term };
    await events.snapshot({ ...head, kind: 'installSnapshot', snapshot }, newest);
    await newest.close();
  });
}

/** Runs `work` while writes continue; they wait only as long as the event loop is blocked. */
async function watched(replica: Replica, name: string, work: () => Promise<unknown>): Promise<void> {
  const pauses: PerformanceEntry[] = [];
  const observer = new PerformanceObserver((list) => void pauses.push(...list.getEntries()));
  observer.observe({ entryTypes: ['gc'] });
  const delay = monitorEventLoopDelay({ resolution: 1 });
  let writes = 0;
  const writer = setInterval(() => {
    replica.propose({ kind: 'put', request: { key: 'beat', value: `${writes++}` } }, undefined, () => undefined);
  }, WRITE_MS);
  const longTurns = watchTurns();
  delay.enable();
  const startedMs = performance.now();
  await work();
  const tookMs = Math.round(performance.now() - startedMs);
  delay.disable();
  clearInterval(writer);
  const turns = longTurns();
  await systemClock.sleep(10);
  observer.disconnect();
  const ms = (nanoseconds: number) => `${(nanoseconds / 1e6).toFixed(1)} ms`;
  const loop = `p99 ${ms(delay.percentile(99))}, p99.9 ${ms(delay.percentile(99.9))}, max ${ms(delay.max)}`;
  const longestMs = Math.max(0, ...turns.map((turn) => turn.cpuMs - collectingMs(turn, pauses)));
  const pauseMs = Math.max(0, ...pauses.map(({ duration }) => duration));
  say(
    name,
    `${tookMs} ms; event loop delay ${loop}; longest GC pause ${pauseMs.toFixed(1)} ms; ` +
      `longest turn beside GC ${longestMs.toFixed(1)} ms of CPU`,
  );
}

interface Turn {
  readonly fromMs: number;
  readonly toMs: number;
  readonly cpuMs: number;
}

/**
 * Measures the CPU time of event loop iterations. On a busy machine their delay would mostly measure other processes.
 */
function watchTurns(): () => readonly Turn[] {
  const turns: Turn[] = [];
  let stopped = false;
  let fromMs = performance.now();
  let last = process.threadCpuUsage();
  const look = () => {
    const { user, system } = process.threadCpuUsage(last);
    const toMs = performance.now();
    const cpuMs = (user + system) / 1000;
    if (cpuMs > WORTH_KEEPING_MS) turns.push({ fromMs, toMs, cpuMs });
    last = process.threadCpuUsage();
    fromMs = toMs;
    if (!stopped) setImmediate(look);
  };
  setImmediate(look);
  return () => {
    stopped = true;
    return turns;
  };
}

function collectingMs({ fromMs, toMs }: Turn, pauses: readonly PerformanceEntry[]): number {
  let sum = 0;
  for (const { startTime, duration } of pauses) if (startTime >= fromMs && startTime < toMs) sum += duration;
  return sum;
}

function say(name: string, figures: string): void {
  process.stdout.write(`  ${name}: ${figures}\n`);
}
