import { expect, onTestFinished, test } from 'vitest';
import { namedScene, newRecording } from '../link/link.ts';
import { Player } from './player.ts';

/** Its real time passes without a wait, and ends with the test. */
async function start(scene, recording = newRecording('1', scene)) {
  let nowMs = 0;
  let hasEnded = false;
  const sleep = (ms) => {
    nowMs += ms;
    return new Promise((resolve) => hasEnded || setImmediate(resolve));
  };
  onTestFinished(() => {
    hasEnded = true;
  });
  const player = new Player(
    { nextTurn: setImmediate, write: () => undefined },
    { monotonicMs: () => nowMs, sleep },
    expect.unreachable,
  );
  await player.start(recording, 1);
  await player.recording();
  const until = async (isReached) => {
    while (!isReached(player.status)) {
      await new Promise(setImmediate);
    }
  };
  return { player, until };
}

test('a pause in the slow election keeps the pace, and the lesson stops at its result, with one time for it', async () => {
  const { player, until } = await start(namedScene('experiment', 'leader-kill'));
  await player.act({ kind: 'experiment' });
  await until(({ election }) => election === 'slow');
  await player.pause();
  await player.play();
  await until(({ election }) => election === 'over');
  expect(player.status.speed).toBeGreaterThan(0.1);

  await until(({ speed }) => speed === 0);
  const { told, hasResult, outcome } = player.status.experiment;
  expect([hasResult, outcome]).toEqual([true, undefined]);
  expect((await player.get('view')).daemons.filter(({ state }) => state === 'gone')).toHaveLength(1);
  await player.play();
  await until(({ experiment }) => experiment.outcome !== undefined);
  expect(player.status).toMatchObject({ speed: 1, experiment: { outcome: { verdict: 'passed' } } });
  const gap = player.status.experiment.outcome.expectations.find(({ name }) => name.includes('acknowledged write'));
  expect(told.at(-1).text).toMatch(/^Writes succeed again/);
  expect(Math.abs(told.at(-1).afterMs / 1000 - Number.parseFloat(gap.observed))).toBeLessThan(0.2);
}, 180_000);

test('skipping over the election leaves no slow motion, and does not pass the result', async () => {
  const { player } = await start(namedScene('experiment', 'leader-kill'));
  await player.act({ kind: 'experiment' });
  await player.pause();
  while (!player.status.experiment.hasResult) {
    await player.skip();
  }
  expect(player.status).toMatchObject({
    election: 'over',
    experiment: { caption: expect.stringMatching(/^Writes succeed/) },
  });
}, 180_000);

test('a result counts as achieved when it is reached, and not when it is replayed', async () => {
  const { player, until } = await start(namedScene('experiment', 'manager-kill'));
  await player.act({ kind: 'experiment' });
  await until(({ speed }) => speed === 0);
  expect(player.status.achievedUs).toBe(player.status.nowUs);

  const again = await start(undefined, await player.recording());
  await again.until(({ phase }) => phase === 'ready');
  expect([again.player.status.experiment.hasResult, again.player.status.achievedUs]).toEqual([true, undefined]);
}, 180_000);

test('a pause during a check leaves real time after it', async () => {
  const { player, until } = await start(namedScene('challenge', 'changes-ignored'));
  const checked = player.act({ kind: 'check' });
  await until(({ speed }) => speed > 1);
  await player.pause();
  await player.play();
  await checked;
  await until(({ challenge }) => challenge.check === 'unsolved');
  await player.pause();
  expect(player.status.playSpeed).toBe(1);
}, 180_000);
