import { randomBytes } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { fromLink, handWritten, newRecording, toFragment } from './link.ts';
import { partFragment } from './part-link.ts';

const start = newRecording('0.1.0+abc', { kind: 'application' });
const command = (line) => ({ kind: 'command', line });
const packed = (json) => `#version=1&run=${deflateSync(json).toString('base64url')}`;

test('a link holds the version, the seed, and the actions up to its end', async () => {
  const actions = [
    [5, { ...command('apply -f ä.yaml'), files: { 'ä.yaml': 'a: "😀"\n' } }],
    [5, { kind: 'drop', message: 3 }],
  ];
  const fragment = await toFragment({ ...start, seed: 9, actions: [...actions, [8, command('later')]], untilUs: 7 });
  expect(fragment).toMatch(/^version=0\.1\.0%2Babc&run=[\w-]+$/);
  expect(await fromLink(`https://a.test/b/#${fragment}&show=x`, '2')).toEqual({
    ...start,
    seed: 9,
    actions,
    untilUs: 7,
  });
});

test('a link can name a scene, or nothing', async () => {
  expect(await fromLink('#challenge=a-b', '2')).toEqual(newRecording('2', { kind: 'challenge', name: 'a-b' }));
  expect(await fromLink('#seed=7', '2')).toEqual(newRecording('2', { kind: 'application' }, 7));
  expect(await fromLink('#show=store-1', '2')).toBeUndefined();
  expect(await fromLink('', '2')).toBeUndefined();
});

test("a link names a part of the site's course, or holds one with its files", async () => {
  const scene = { kind: 'course', file: 'my lessons/1 & 2.md' };
  expect((await fromLink(`#${handWritten(scene)}`, '2')).scene).toEqual(scene);
  const files = { [scene.file]: '# ä' };
  expect(handWritten({ ...scene, files })).toBeUndefined();
  expect((await fromLink(`#${await partFragment('2', scene.file, files)}`, '2')).scene).toEqual({ ...scene, files });
  for (const bytes of [20_000, 40_000]) {
    const large = { a: randomBytes(bytes).toString('base64') };
    await expect(partFragment('2', 'a', large)).rejects.toThrow('24,000 characters. Publish its course');
  }
});

test('a link can say how the cluster fails', async () => {
  const recording = await fromLink('#experiment=a&failures=upstream&mitigation=b&mitigation=c', '2');
  expect(recording.mode).toEqual({ failures: 'upstream', mitigation: ['b', 'c'] });
  expect(await fromLink(`#${await toFragment(recording)}`, '2')).toEqual(recording);
});

const ownFile = { kind: 'experiment', name: 'a', text: 'title: t' };

test.each([
  [{ kind: 'application' }, undefined, { failures: 'mitigated' }],
  [{ kind: 'experiment', name: 'a' }, undefined, {}],
  [{ kind: 'challenge', name: 'a' }, undefined, {}],
  [ownFile, undefined, { failures: 'mitigated' }],
  [{ kind: 'application' }, {}, {}],
  [ownFile, {}, { defaultFailures: 'mitigated' }],
  [ownFile, { failures: 'upstream' }, { failures: 'upstream' }],
])('an earlier link to %j with the mode %j keeps its meaning', async (scene, stored, meant) => {
  const recording = await fromLink(packed(JSON.stringify({ ...start, scene, mode: stored })), '2');
  expect(recording.mode).toEqual(meant);
});

test('a run beyond the limits gives no link', async () => {
  const actions = [[0, command(randomBytes(30_000).toString('base64'))]];
  await expect(toFragment({ ...start, actions })).rejects.toThrow('at most 32,000 characters');
  await expect(toFragment({ ...start, untilUs: 25 * 3_600e6 })).rejects.toThrow('at most 24 hours');
});

const changed = (changes) => packed(JSON.stringify({ ...start, untilUs: 9, ...changes }));

test.each([
  [changed({}).slice(0, -9), 'damaged'],
  ['#version=1&run=%%%', 'damaged'],
  [packed('{'), 'damaged'],
  [packed('null'), 'seed'],
  [packed(' '.repeat(5 << 20)), 'more than 4 MiB'],
  [`#version=1&run=${'A'.repeat(32_001)}`, 'more than 32,000'],
  [changed({}).replace('version=1&', ''), 'no version'],
  [changed({ seed: 1.5 }), 'seed'],
  [changed({ scene: { kind: 'constructor' } }), 'scene'],
  [changed({ scene: { kind: 'course', file: 'a', files: { a: 1 } } }), 'scene'],
  ['#seed=x', 'seed'],
  ['#failures=none', 'upstream or mitigated'],
  ['#experiment=<b>', 'scene'],
  [changed({ actions: [[1, { kind: 'command', line: 'a', files: { a: 1 } }]] }), 'action 1'],
  [changed({ actions: [null] }), 'action 1'],
  [changed({ actions: [[10, command('a')]] }), 'out of order'],
])('bad link %# is refused', async (link, reason) => {
  await expect(fromLink(link, '1')).rejects.toThrow(new RegExp(`^This link cannot be opened: .*${reason}`));
});
