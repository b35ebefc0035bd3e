import { silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { hollowVolumes } from '../hollow/adapters.ts';
import { removeOrphanedVolumes } from './orphaned-volumes.ts';

it('volumes and claims of pods that are gone are removed, also when their driver comes later', async () => {
  const clock = new VirtualClock();
  const asked: string[] = [];
  let isDriverThere = false;
  const volumes = {
    ...hollowVolumes,
    pods: async () => ['runs', 'files', 'driver'],
    tearDown: async (uid: string) => {
      asked.push(uid);
      if (uid === 'driver' && !isDriverThere) {
        throw new Error('not found in the list of registered CSI drivers');
      }
    },
  };
  const unprepared: string[] = [];
  const claims = { pods: async () => ['runs', 'gpu'], tearDown: async (uid: string) => unprepared.push(uid) };
  const environment = { volumes, claims, clock, logger: silentLogger };
  const removed = removeOrphanedVolumes((uid) => uid === 'runs', environment, new AbortController().signal);
  await clock.advance(5_000);
  expect(asked).toEqual(['files', 'driver', 'gpu']);
  isDriverThere = true;
  await clock.advance(10_000);
  await removed;
  expect(asked).toEqual(['files', 'driver', 'gpu', 'driver']);
  expect(unprepared).toEqual(['files', 'gpu', 'driver']);
});
