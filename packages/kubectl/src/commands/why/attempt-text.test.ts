import { describe, expect, it } from 'vitest';
import { attemptText, type PlacementAttempt } from './attempt-text.ts';

const base: PlacementAttempt = {
  pod: 'shop/web',
  uid: 'u',
  schedulerName: 'default-scheduler',
  time: '2026-01-01T00:00:00Z',
  attempt: 2,
  durationMs: 0.42,
  result: 'unschedulable',
  nodes: { all: 2, evaluated: 2, feasible: 0 },
  refusals: [],
};
const refusal = { node: 'n1', plugin: 'NodeResourcesFit', reasons: ['Insufficient cpu'], numbers: 'cpu: 2 needed' };

describe('attemptText', () => {
  it('shows which plugin rejected each node, with the numbers', () => {
    const preemption = { nodeName: 'n1', victims: ['shop/old'] };
    expect(attemptText({ ...base, refusals: [refusal], preemption }, '5s', false)).toEqual([
      'Attempt 2, 5s ago, by default-scheduler in 0.4 ms: none of 2 nodes can take it; it preempts shop/old on n1',
      '',
      '  NODE   REFUSED BY         REASON',
      '  n1     NodeResourcesFit   Insufficient cpu (cpu: 2 needed)',
    ]);
  });

  it('shows the best nodes first, and how many more there are', () => {
    const nodes = Array.from({ length: 14 }, (_, index) => `n${index}`);
    const scores = Array.from(nodes, (_, index) => index);
    const attempt: PlacementAttempt = {
      ...base,
      result: 'scheduled',
      nodeName: 'n13',
      nodes: { all: 20, evaluated: 15, feasible: 14 },
      scores: { nodes, totals: scores.map((score) => 2 * score), plugins: [{ name: 'Fit', weight: 2, scores }] },
    };
    const text = attemptText(attempt, '5s', false);
    expect(text[0]).toContain('n13, the best of 14 nodes that fit, of 15 evaluated');
    expect(text.slice(2, 4)).toEqual(['  NODE   SCORE   Fit×2', '  n13    26      13']);
    expect(text.at(-1)).toBe('  … and 2 more nodes that fit (--all shows them)');
    expect(attemptText(attempt, '5s', true)).toHaveLength(17);
  });
});
