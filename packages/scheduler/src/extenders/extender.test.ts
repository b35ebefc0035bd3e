import { silentLogger } from '@wherry/daemon';
import { describe, expect, it } from 'vitest';
import { defaultProfile } from '../configuration/profiles.ts';
import { SchedulingCycle } from '../framework/cycle.ts';
import { fitErrorMessage } from '../framework/fit-error.ts';
import { newPodInfo } from '../framework/pod-info.ts';
import { attemptWithExtenders } from '../scheduling/extender-attempt.ts';
import { node, pod, viewOf } from '../testing/cluster-builder.ts';
import { Extender } from './extender.ts';

const { signal } = new AbortController();
const info = newPodInfo(pod('p'));
const base = { urlPrefix: 'http://x', filterVerb: 'filter', prioritizeVerb: 'prioritize', weight: 2 };

/** Schedules a pod on three nodes with the given extender responses. */
async function outcome(answers: Readonly<Record<string, unknown>>, more = {}): Promise<string> {
  const extender = new Extender({ ...base, ...more }, async (verb) => {
    if (answers[verb] === undefined) {
      throw new Error(`no ${verb} today`);
    }
    return answers[verb];
  });
  const view = viewOf([node('a'), node('b'), node('c')]);
  const cycle = new SchedulingCycle(defaultProfile, () => 0);
  const options = { extenders: [extender], cycle, view, logger: silentLogger };
  const attempt = await attemptWithExtenders(options, info, () => undefined, signal);
  return attempt.kind === 'placed' ? attempt.nodeName : fitErrorMessage(attempt);
}

describe('Extender', () => {
  it('filters nodes and prioritizes others', async () => {
    const filter = { NodeNames: ['b', 'c'], FailedNodes: { a: 'too warm' } };
    const prioritize = [
      { Host: 'b', Score: 1 },
      { Host: 'c', Score: 9 },
    ];
    expect(await outcome({ filter, prioritize }, { nodeCacheCapable: true })).toBe('c');
  });

  it('has its reasons reported', async () => {
    const filter = { Nodes: { items: [] }, FailedNodes: { a: 'too warm', b: 'too warm', c: 'too cold' } };
    expect(await outcome({ filter })).toBe('0/3 nodes are available: 1 too cold, 2 too warm.');
  });

  it('must respond, unless it is ignorable', async () => {
    await expect(outcome({})).rejects.toThrow(/^no filter today$/);
    expect(await outcome({}, { ignorable: true })).toBe('a');
  });

  it('keeps no pod waiting when only its scores fail', async () => {
    expect(await outcome({ filter: { NodeNames: ['b', 'c'] } }, { nodeCacheCapable: true })).toBe('b');
  });

  it('is called only for pods that request a managed resource', () => {
    const managed = new Extender({ ...base, managedResources: [{ name: 'example.com/gpu' }] }, async () => ({}));
    expect(managed.isInterested(info)).toBe(false);
    expect(managed.isInterested(newPodInfo(pod('q', { requests: { 'example.com/gpu': '1' } })))).toBe(true);
  });
});
