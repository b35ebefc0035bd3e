import { describe, expect, it } from 'vitest';
import { checkLinearizable } from './check.ts';
import type { Limits, Model, Operation } from './model.ts';

const roomy: Limits = { isOver: () => false, statesMax: 3_000_000 };

type Step = readonly [client: string, what: string, startedMs: number, endedMs: number];

/** `write x`, `read x`; begins with 0. `write x?` was never answered. */
const register: Model<string, string, string> = {
  initial: '0',
  step: (state, input, output) => {
    const [kind, value = ''] = input.split(' ');
    if (kind === 'write') {
      return output === undefined && value === state ? [] : [value];
    }
    return state === output ? [state] : [];
  },
  fingerprint: (state) => state,
  describe: (input, output) => `${input} → ${output ?? 'never told'}`,
  describeState: (state) => state,
};

/** `enqueue x`, `dequeue x`. */
const queue: Model<readonly string[], string, string> = {
  initial: [],
  step: (state, input, output = '') => {
    if (input.startsWith('enqueue')) {
      return [[...state, output]];
    }
    return state[0] === output ? [state.slice(1)] : [];
  },
  fingerprint: (state) => state.join(' '),
  describe: (input, output) => `${input} ${output}`,
  describeState: (state) => `[${state.join(' ')}]`,
};

function history(steps: readonly Step[]): Operation<string, string>[] {
  return steps.map(([client, what, startedMs, endedMs]) => {
    const isLost = what.endsWith('?');
    const input = isLost ? what.slice(0, -1) : what;
    return { client, input, output: isLost ? undefined : (input.split(' ')[1] ?? ''), startedMs, endedMs };
  });
}

describe('checkLinearizable', () => {
  it.each<[string, string, readonly Step[]]>([
    [
      'a read that overlaps a write may see it or not',
      'linearizable',
      [
        ['A', 'write 100', 0, 100],
        ['B', 'read 100', 25, 75],
        ['C', 'read 0', 30, 60],
      ],
    ],
    [
      'what one read has seen a later one sees too',
      'violation',
      [
        ['A', 'write 200', 0, 100],
        ['B', 'read 200', 10, 30],
        ['C', 'read 0', 40, 90],
      ],
    ],
    [
      'a write that was answered is seen',
      'violation',
      [
        ['A', 'write 1', 0, 1],
        ['B', 'read 0', 2, 3],
      ],
    ],
    [
      'times that are equal prove no order',
      'linearizable',
      [
        ['A', 'write 1', 0, 2],
        ['B', 'read 0', 2, 3],
      ],
    ],
    [
      'an unanswered write may happen much later',
      'linearizable',
      [
        ['A', 'write 1?', 0, 1],
        ['B', 'write 2', 2, 3],
        ['B', 'read 2', 4, 5],
        ['C', 'read 1', 6, 7],
      ],
    ],
    [
      '… but once',
      'violation',
      [
        ['A', 'write 1?', 0, 1],
        ['B', 'read 1', 2, 3],
        ['B', 'write 2', 4, 5],
        ['C', 'read 1', 6, 7],
      ],
    ],
    [
      '… and not before it was asked for',
      'violation',
      [
        ['B', 'read 1', 0, 1],
        ['A', 'write 1?', 2, 3],
      ],
    ],
    [
      'two readers see concurrent writes in one order',
      'violation',
      [
        ['A', 'write 1', 0, 10],
        ['B', 'write 2', 0, 10],
        ['C', 'read 1', 11, 12],
        ['D', 'read 2', 13, 14],
      ],
    ],
  ])('register: %s', (_, kind, steps) => {
    expect(checkLinearizable(register, history(steps), roomy).kind).toBe(kind);
  });

  // The histories of figure 1 in Herlihy and Wing, "Linearizability: a correctness condition" (1990).
  it.each<[string, string, readonly Step[]]>([
    [
      'H1: concurrent enqueues in either order',
      'linearizable',
      [
        ['A', 'enqueue x', 0, 4],
        ['B', 'enqueue y', 1, 3],
        ['B', 'dequeue x', 5, 7],
        ['A', 'dequeue y', 6, 9],
        ['A', 'enqueue z', 10, 11],
      ],
    ],
    [
      'H2: x was there before y',
      'violation',
      [
        ['A', 'enqueue x', 0, 1],
        ['B', 'enqueue y', 2, 3],
        ['A', 'dequeue y', 4, 5],
      ],
    ],
    [
      'H3: taken while still being put in',
      'linearizable',
      [
        ['A', 'enqueue x', 0, 5],
        ['B', 'dequeue x', 1, 3],
      ],
    ],
    [
      'H4: y was taken twice',
      'violation',
      [
        ['A', 'enqueue x', 0, 3],
        ['B', 'enqueue y', 1, 2],
        ['A', 'dequeue y', 4, 7],
        ['B', 'dequeue y', 5, 6],
      ],
    ],
  ])('queue: %s', (_, kind, steps) => {
    expect(checkLinearizable(queue, history(steps), roomy).kind).toBe(kind);
  });

  it('reports the wrong response and the expected one', () => {
    const steps: readonly Step[] = [
      ['A', 'write 1', 0, 1],
      ['B', 'write 2', 2, 3],
      ['C', 'read 1', 4, 6],
      ['A', 'write 3', 5, 9],
      ['B', 'read 3', 10, 11],
    ];
    expect(checkLinearizable(register, history(steps), roomy)).toEqual({
      kind: 'violation',
      why: [
        'This answer fits nowhere:',
        '  4.0 … 6.0 ms  C: read 1 → 1',
        'The 2 answers before it can be put in order. The best attempt with it ends:',
        '  0.0 … 1.0 ms  A: write 1 → 1',
        '  2.0 … 3.0 ms  B: write 2 → 2',
        'Then there is 2, and none of these can follow:',
        '  4.0 … 6.0 ms  C: read 1 → 1',
      ].join('\n'),
    });
  });

  it('returns unknown when it reaches its limits', () => {
    const writes = Array.from({ length: 400 }, (_, i): Step => ['A', `write ${i}`, 0, 10]);
    const limits: Limits = { isOver: () => false, statesMax: 10 };
    const { kind } = checkLinearizable(register, history([...writes, ['B', 'read nothing', 11, 12]]), limits);
    expect(kind).toBe('unknown');
  });
});
