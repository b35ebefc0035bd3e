import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import type { LabCluster, Member } from '../cluster/lab-cluster.ts';
import { restartExitedDaemons } from './restart-exited.ts';

const member = (name: string, state: Member['state']): Member => ({
  name,
  kind: 'scheduler',
  addresses: [],
  state,
  leader: false,
});

it('restartExitedDaemons restarts only the daemons that were running before the experiment, and have no back-off', async () => {
  const clock = new VirtualClock();
  const started: string[] = [];
  let deposed: Member['state'] = 'running';
  const waiting = { ...member('waiting', 'gone'), backingOff: true };
  const cluster: Partial<LabCluster> = {
    members: async () => [member('deposed', deposed), member('off', 'gone'), member('well', 'running'), waiting],
    start: async (name) => {
      started.push(name);
    },
  };
  const before = [
    member('deposed', 'running'),
    member('off', 'gone'),
    member('well', 'running'),
    member('waiting', 'running'),
  ];
  const done = restartExitedDaemons(cluster as LabCluster, before, clock);
  await clock.advance(2_000);
  deposed = 'gone';
  await clock.advance(2_000);
  await done;
  expect(started).toEqual(['deposed']);
});
