// Where several settings act on one pod, each gets its own time, and gains what a larger value adds to the whole.
import { expect, test } from 'vitest';
import { combinations } from './combinations.ts';
import { fileOf, plain } from './draw.ts';
import { playWith } from './play.ts';

/** The kubelet's lists come a second apart, and the API's timestamps are whole seconds. */
const SHARE_SLACK_MS = 1_100;
/** A later end also meets the periods of probes and lists in another phase. */
const GROWTH_SLACK_MS = 3_100;
const LARGER_BY_SECONDS = 40;

async function measure(drawn) {
  const { steps, expectations } = await playWith(1)(fileOf(drawn));
  expect(steps.flatMap(({ problem }) => problem ?? [])).toEqual([]);
  const [{ observedMs, parts }] = expectations;
  const sumOf = (counts) => parts.filter(counts).reduce((sum, { ms }) => sum + ms, 0);
  const told = parts.map(({ ms, reason, setting }) => `${ms} ms: ${reason} (${setting})`).join('\n');
  expect(
    sumOf(({ reason }) => reason === undefined),
    told,
  ).toBe(0);
  return { observedMs, told, msOf: (name) => sumOf(({ setting }) => setting === name) };
}

test.each(Object.keys(combinations))('%s', { timeout: 600_000 }, async (activity) => {
  const drawn = plain(activity);
  const first = await measure(drawn);
  for (const [setting, seconds] of Object.entries(combinations[activity].shares(drawn.values))) {
    const offMs = Math.abs(first.msOf(setting) - 1000 * seconds);
    expect(offMs, `${setting} should have ${seconds} s of\n${first.told}`).toBeLessThanOrEqual(SHARE_SLACK_MS);
  }

  for (const [setting, value] of Object.entries(drawn.values)) {
    const second = await measure({ ...drawn, values: { ...drawn.values, [setting]: value + LARGER_BY_SECONDS } });
    // A hook that is cut off passes its time to the grace period, which then sets it.
    const owners = setting === 'lifecycle.preStop' ? [setting, 'terminationGracePeriodSeconds'] : [setting];
    const gainedMs = owners.reduce((sum, owner) => sum + second.msOf(owner) - first.msOf(owner), 0);
    const told = `A larger ${setting} has changed\n${first.told}\nto\n${second.told}`;
    expect(second.observedMs - first.observedMs - gainedMs, told).toBeLessThanOrEqual(GROWTH_SLACK_MS);
  }
});
