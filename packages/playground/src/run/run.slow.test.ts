import { expect, test } from 'vitest';
import { namedScene, newRecording } from '../link/link.ts';
import { LessonPace } from './lesson-pace.ts';
import { Run } from './run.ts';

const text = 'title: t\ncluster: { stores: 3, hollowNodes: 1 }\nsteps: [{ wait: 1s }]\n';
const recording = newRecording('1', { kind: 'experiment', name: 'small', text });

async function start(from = recording) {
  const output = [];
  const run = await Run.start(from, { nextTurn: setImmediate, write: (each) => output.push(each.text) });
  return { run, output };
}

/** Lets time pass until such a message is on its way. */
async function untilSent(run, isWanted) {
  const sent = Promise.withResolvers();
  run.inFlight.onSend = ({ open }) => isWanted(open()) && sent.resolve();
  await run.advanceUntil(sent.promise, run.nowUs + 5e6);
  return [...run.inFlight.messages].find(([, { open }]) => isWanted(open()))[0];
}

test('a dropped event is lost; looking and the portions of time do not change the run', async () => {
  const { run, output } = await start();
  const command = (line) => run.act({ kind: 'command', line });
  await command('run lost --image wherry/echo:1');
  const isForScheduler = ({ to, summary }) => to === 'scheduler-1' && summary.startsWith('ADDED Pod default/lost');
  await run.act({ kind: 'drop', message: await untilSent(run, isForScheduler) });
  await run.advanceUntil(run.shell.ended, run.nowUs + 5e6);
  await command('run seen --image wherry/echo:1');
  for (let portionUs = 1; portionUs < 3e6; portionUs *= 7) {
    await run.advanceTo(run.nowUs + portionUs);
    await run.api.get('view');
    await run.api.get('search?key=pod');
  }
  for (const path of ['object', 'logs', 'why']) {
    await run.api.get(`${path}?key=pods/default/seen`);
  }
  await run.advanceTo(run.nowUs + 3e6);
  const { result } = await run.act({
    kind: 'console',
    path: 'fault',
    body: { kind: 'kill', targets: ['x'], for: '1s' },
  });
  await expect(result).rejects.toThrow('There is no "x"');
  await command('get pods');
  await run.advanceTo(run.nowUs + 1e6);
  expect(output.join('')).toMatch(/lost +0\/1 +Pending.*\nseen +1\/1 +Running/);

  const again = await start(run.recording);
  await again.run.advanceTo(run.nowUs);
  expect(again.run.cluster.world.trace.hash).toBe(run.cluster.world.trace.hash);
  expect(again.run.recording).toEqual(run.recording);
}, 180_000);

test.each([
  ['', {}, 'upstream'],
  ['', { defaultFailures: 'mitigated' }, 'mitigated'],
  ['cluster: { failures: upstream }', { defaultFailures: 'mitigated' }, 'upstream'],
  ['cluster: { failures: upstream }', { failures: 'mitigated' }, 'mitigated'],
])('a file with "%s" and the mode %j runs and is recorded as %s', async (cluster, mode, failures) => {
  const scene = { kind: 'experiment', name: 'a', text: `title: t\n${cluster}\nsteps: [{ wait: 1s }]\n` };
  const { run } = await start({ ...recording, scene, mode });
  expect(run.cluster.settings.failures).toBe(failures);
  expect(run.recording.mode).toEqual({ failures });
});

const podsOf = async (run) =>
  (await run.api.get('search?key=pod lab-')).items.filter(({ key }) => key.startsWith('pods/'));

test("a lesson's pods exist before it runs, its fault is slow, and its link replays", async () => {
  const { run } = await start(newRecording('1', namedScene('experiment', 'pod-deleted')));
  await run.advanceTo(run.nowUs + 5e6);
  expect(await podsOf(run)).toHaveLength(3);
  expect(run.experiments.status).toBeUndefined();

  const pace = new LessonPace(run);
  await run.act({ kind: 'experiment' });
  const advance = async (us) => {
    await pace.advance(run.nowUs + us);
    pace.follow();
  };
  await advance(60e6);
  expect([run.experiments.status.caption, pace.speed]).toEqual([expect.stringContaining('are deleted'), 0.25]);
  while (pace.speed !== undefined) {
    await advance(1e6);
  }
  expect(run.experiments.status.outcome.verdict).toBe('passed');

  const again = await start(run.recording);
  await again.run.advanceTo(run.nowUs);
  expect(again.run.cluster.world.trace.hash).toBe(run.cluster.world.trace.hash);
}, 180_000);

test('without `asLesson`, the experiment of a lesson begins without its set-up', async () => {
  const { run } = await start(newRecording('1', { kind: 'experiment', name: 'pod-deleted' }));
  expect(await podsOf(run)).toEqual([]);
});

test.each([
  ['hollowNodes: 1', '00:00'],
  ["timeOfDay: '02:59'", '02:59'],
])('with "%s" the time of day begins at %s', async (setting, time) => {
  const scene = { kind: 'experiment', name: 'small', text: text.replace('hollowNodes: 1', setting) };
  const { run } = await start(newRecording('1', scene));
  expect(new Date(run.cluster.world.timeline.epochMs).toISOString()).toContain(`T${time}:00.000Z`);
});
