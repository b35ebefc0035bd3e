import { VirtualClock } from '@wherry/daemon';
import type { ContainerInspectInfo } from 'dockerode';
import { expect, it } from 'vitest';
import { OomKills } from '../../cgroups/oom-kills.ts';
import { ExitCauses } from './exit-causes.ts';

it.each<readonly [string, readonly string[], boolean, number]>([
  ['the kernel, which the engine hears late', ['die', 'oom'], true, 100],
  ['a kill request to the engine', ['kill', 'die'], false, 0],
  ['the kernel, while it was being stopped', ['kill', 'oom', 'die'], true, 0],
  ['a cause unknown to the engine', ['die'], false, 1_000],
])('a container was killed by %s', async (_, actions, isOutOfMemory, waitMs) => {
  const clock = new VirtualClock();
  const causes = new ExitCauses(clock, new OomKills());
  const state = { Running: false, OOMKilled: false, ExitCode: 137 };
  const end = actions.indexOf('die');
  for (const action of actions.slice(0, end)) {
    causes.note('a', action);
  }
  const FinishedAt = new Date(clock.now()).toISOString();
  const settled = causes.settled({ Id: 'a', State: { ...state, FinishedAt } } as ContainerInspectInfo);
  const answer = settled.then((info) => ({ isOutOfMemory: info.State.OOMKilled, atMs: clock.monotonicMs() }));
  await clock.advance(90);
  for (const action of actions.slice(end)) {
    causes.note('a', action);
  }
  await clock.advance(2_000);
  expect(await answer).toEqual({ isOutOfMemory, atMs: waitMs });
});
