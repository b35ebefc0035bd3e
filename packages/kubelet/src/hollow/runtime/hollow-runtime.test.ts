import { seededRandom, systemClock } from '@wherry/daemon';
import { describe, it } from 'vitest';
import { runtimeCases } from '../../testing/runtime-cases.ts';
import { HollowRuntime } from './hollow-runtime.ts';

describe('HollowRuntime', () => {
  it.each(runtimeCases)('$name', async ({ run }) => {
    const random = seededRandom(1);
    const runtime = new HollowRuntime({ clock: systemClock, random });
    await runtime.pullImage('x:1');
    await run({
      runtime,
      image: 'x:1',
      args: [],
      newUid: () => random.uuid(),
      sleep: (ms) => systemClock.sleep(ms),
    });
  });
});
