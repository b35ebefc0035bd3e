import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { RoleDelay } from './role-delay.ts';

const rules = [{ verbs: ['get'] }];
const generous = { authorize: () => ({ kind: 'allow' }), rulesFor: () => ({ rules }) };

it.each([
  [0, [true, true, true]],
  [1_000, [false, false, true]],
])(
  'with a delay of %i ms, roles count only after that and after the request that lists them',
  async (delayMs, allowed) => {
    const clock = new VirtualClock();
    const delay = new RoleDelay(clock, delayMs, (signal) => clock.sleep(500, signal));
    const guarded = delay.guard(generous);
    const waited = delay.wait(new AbortController().signal);
    for (const [index, ms] of [0, 1_499, 1].entries()) {
      await clock.advance(ms);
      expect([guarded.authorize({}).kind === 'allow', guarded.rulesFor().rules.length > 0]).toEqual([
        allowed[index],
        allowed[index],
      ]);
    }
    await waited;
  },
);
