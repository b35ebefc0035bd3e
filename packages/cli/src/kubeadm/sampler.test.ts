import { expect, test } from 'vitest';
import { Sampler } from './sampler.ts';

function samplerOf(answers) {
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs, sleep: () => new Promise(() => undefined) };
  const text = async () => answers.shift() ?? Promise.reject(new Error('no route'));
  const host = { name: 'm', address: '192.0.2.21', state: async () => 'running', shells: { text } };
  return { clock, sampler: new Sampler(host, clock) };
}

const kubeletOf = ({ programs }) => programs.find(({ kind }) => kind === 'kubelet')?.state;

test('a sample is reused for a moment, and a machine that falls silent keeps its programs', async () => {
  const { clock, sampler } = samplerOf(['process 7 S kubelet', 'process 7 T kubelet']);
  expect([kubeletOf(await sampler.status()), kubeletOf(await sampler.status())]).toEqual(['running', 'running']);
  clock.nowMs += 500;
  expect(kubeletOf(await sampler.status())).toBe('paused');
  clock.nowMs += 500;
  const silent = await sampler.status();
  expect([kubeletOf(silent), silent.problem]).toEqual(['paused', 'no route']);
});

test('the programs of a machine that has never answered are not said to be gone', async () => {
  expect(await samplerOf([]).sampler.status()).toMatchObject({ programs: [], problem: 'no route' });
});
