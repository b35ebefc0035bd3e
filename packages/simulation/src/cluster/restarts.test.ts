import { describe, expect, it } from 'vitest';
import { SimulatedCluster } from './cluster.ts';

async function crashedScheduler(failures, before = async (_cluster) => undefined) {
  const cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, failures });
  await cluster.run(cluster.up());
  await before(cluster);
  const scheduler = cluster.process('scheduler');
  scheduler.host.crash(new Error('broken'));
  return { cluster, scheduler };
}

describe('a daemon that exits by itself', () => {
  it('is started again after 10 s, then after 20 s, and stays dead once it is killed', async () => {
    const { cluster, scheduler } = await crashedScheduler('upstream');
    const stateAfter = async (ms) => {
      await cluster.advance(ms);
      return scheduler.state;
    };
    expect([await stateAfter(9_000), await stateAfter(2_000)]).toEqual(['gone', 'running']);
    scheduler.host.exit(1, 'leaderelection lost');
    expect([await stateAfter(19_000), await stateAfter(2_000)]).toEqual(['gone', 'running']);
    expect(scheduler.restarts).toMatchObject({ restarts: 2, lastExit: { code: 1, reason: 'leaderelection lost' } });
    scheduler.host.crash(new Error('broken'));
    await cluster.run(cluster.faults.begin({ kind: 'kill', targets: ['scheduler'], forMs: 120_000 }));
    expect(await stateAfter(60_000)).toBe('gone');
  });

  it('is still cut off after its restart, until the fault ends', async () => {
    const cut = { kind: 'partition', targets: ['scheduler', 'apiserver'], forMs: 600_000 };
    const { cluster } = await crashedScheduler('upstream', (cluster) => cluster.run(cluster.faults.begin(cut)));
    const leadsAfter = async (ms) => {
      await cluster.advance(ms);
      return (await cluster.members()).find(({ kind }) => kind === 'scheduler').leader;
    };
    expect(await leadsAfter(60_000)).toBe(false);
    await cluster.run(cluster.faults.end([...cluster.faults.active.keys()][0]));
    expect(await leadsAfter(120_000)).toBe(true);
  });

  it('is restarted after its back-off in a mitigated cluster too', async () => {
    const { cluster, scheduler } = await crashedScheduler('mitigated');
    await cluster.advance(5_000);
    expect(scheduler.state).toBe('gone');
    await cluster.advance(10_000);
    expect(scheduler.state).toBe('running');
  });
});
