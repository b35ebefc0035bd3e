import { expect, it } from 'vitest';
import type { Refusal } from '../../mvcc/refusal.ts';
import type { Revision } from '../../schema/messages.ts';
import { type Empty, empty, nothing } from '../protocol/codecs.ts';
import type { Call } from './call.ts';
import { type MethodContext, unary } from './method.ts';

/** The outcome of a call whose attempts get these results in order. */
function outcomeOf(...answers: readonly (Refusal | Empty)[]): string {
  let outcome = 'none';
  const call = {
    open: true,
    reply: () => {
      outcome = 'answered';
    },
    finish: ({ message }: { readonly message: string }) => {
      outcome = message;
    },
  } as unknown as Call;
  const header = () => ({ clusterId: 1, memberId: 1, term: 1 });
  const context: MethodContext = Object.assign(header, { onceLeaderKnown: (then: () => void) => then() });
  const left = [...answers];
  unary(context, nothing, empty, (_, answer) => answer(left.shift() ?? { refused: 'stopped' }))(call).message(
    Buffer.of(),
  );
  return outcome;
}

it('waits for a leader once, and for nothing else', () => {
  const done: Empty = { revision: 1 as Revision };
  expect(outcomeOf({ refused: 'noLeader' }, done)).toBe('answered');
  expect(outcomeOf({ refused: 'noLeader' }, { refused: 'noLeader' }, done)).toBe('etcdserver: no leader');
  expect(outcomeOf({ refused: 'leaderChanged' }, done)).toBe('etcdserver: leader changed');
});
