import { expect } from 'vitest';
import { type Row, type Stage, write } from './table.ts';

const DEADLINE_MS = 120_000;
const POLL_MS = 500;

/** A flag whose change makes `up` restart the daemon. */
const flagsOfDaemons: Readonly<Record<string, string>> = {
  apiserver: '--kube-apiserver-arg=min-request-timeout',
  'controller-manager': '--kube-controller-manager-arg=terminated-pod-gc-threshold',
  'hollow-nodes': '--hollow-nodes-arg=event-burst',
  'kubelet-node': '--kubelet-arg=kube-api-burst',
  scheduler: '--kube-scheduler-arg=kube-api-burst',
  store: '--etcd-arg=snapshot-count',
};
let flagValue = 10_000;

const restarts: Readonly<Record<string, (stage: Stage, daemons: readonly string[]) => Promise<void>>> = {
  // These commands fail for a daemon that a fault keeps down, or that dies of it at once.
  async 'a kill'(stage, daemons) {
    for (const daemon of daemons) {
      await stage.wherry(['daemon', 'kill', daemon]);
    }
    // The store first, since an API server does not start without it.
    for (const daemon of daemons.toSorted((a, b) => Number(b.startsWith('store')) - Number(a.startsWith('store')))) {
      await stage.wherry(['daemon', 'start', daemon]);
    }
  },
  async 'a crash'(stage, daemons) {
    for (const daemon of daemons.filter((name) => stage.daemon(name).state === 'running')) {
      stage.crash(daemon);
    }
  },
  async 'a restart by up'(stage, daemons) {
    flagValue++;
    const flags = new Set(daemons.map((daemon) => `${flagsOfDaemons[daemon.replace(/-\d+$/, '')]}=${flagValue}`));
    await succeed(stage, ['up', ...flags]);
  },
};

/** Begins the faults, and checks each of them after each kind of restart of their daemons. */
export async function playRound(stage: Stage, rows: readonly Row[]): Promise<void> {
  const ids = new Map<Row, string>();
  for (const row of rows) {
    const said = await succeed(stage, ['fault', 'add', ...row.fault.split(' '), '--for=1h']);
    ids.set(row, /^(\w+):/m.exec(said)?.[1] ?? '');
  }
  const allHits = async (): Promise<(row: Row) => number> => {
    const list = await succeed(stage, ['fault', 'list']);
    return (row) => Number(new RegExp(`^${ids.get(row)} .* (\\d+)$`, 'm').exec(list)?.[1]);
  };
  /** How many of the daemon's processes have taken the fault. */
  const takers = async (row: Row): Promise<number> => {
    const log = await succeed(stage, ['daemon', 'logs', row.daemon]);
    return log.split('\n').filter((line) => line.includes(`"id":"${ids.get(row)}.`)).length;
  };
  const check = async (when: string, hitsBefore: (row: Row) => number): Promise<void> => {
    await until(stage, `a write ${when}`, () => write(stage));
    for (const row of rows) {
      const hits = async () => (await allHits())(row);
      await until(stage, `"${row.fault}" ${when}`, async () =>
        row.holds?.({ stage, hits, hitsBefore: hitsBefore(row) }),
      );
      if (row.state !== undefined) {
        expect(stage.daemon(row.daemon).state, `${row.fault} ${when}`).toBe(row.state);
      }
    }
    const hits = await allHits();
    for (const row of rows) {
      expect(hits(row), `${row.fault} ${when}`).toBeGreaterThanOrEqual(hitsBefore(row));
    }
  };

  await check('at first', () => 0);
  const daemons = [...new Set(rows.map(({ daemon }) => daemon))];
  const free = daemons.filter((daemon) => !rows.some((row) => row.daemon === daemon && row.state !== undefined));
  const unseen = rows.filter(({ state, holds }) => state === undefined && holds === undefined);
  for (const [how, restart] of Object.entries(restarts)) {
    const hitsBefore = await allHits();
    const takersBefore = await Promise.all(unseen.map(takers));
    const processes = free.map((daemon) => stage.daemon(daemon).process);
    await restart(stage, daemons);
    for (const [index, daemon] of free.entries()) {
      await until(stage, `a new process of ${daemon} after ${how}`, async () =>
        expect(stage.daemon(daemon).process === processes[index]).toBe(false),
      );
    }
    for (const [index, row] of unseen.entries()) {
      await until(stage, `"${row.fault}" after ${how}`, async () =>
        expect(await takers(row)).toBeGreaterThan(takersBefore[index]),
      );
    }
    await check(`after ${how}`, hitsBefore);
  }

  await succeed(stage, ['fault', 'clear', '--all']);
  for (const { daemon, fault } of rows.filter(({ state }) => state !== undefined)) {
    expect(stage.daemon(daemon).state, `${daemon} after the end of "${fault}"`).toBe('running');
  }
}

async function succeed(stage: Stage, words: readonly string[]): Promise<string> {
  const { code, output } = await stage.wherry(words);
  expect(code, `${words.join(' ')}: ${output}`).toBe(0);
  return output;
}

/** As `eventually`, on the stage's clock. */
async function until({ clock }: Stage, what: string, attempt: () => Promise<unknown>): Promise<void> {
  const deadlineMs = clock.monotonicMs() + DEADLINE_MS;
  for (;;) {
    try {
      await attempt();
      return;
    } catch (cause) {
      if (clock.monotonicMs() > deadlineMs) {
        throw new Error(`${what}: ${cause}`, { cause });
      }
    }
    await clock.sleep(POLL_MS);
  }
}
