import { checkLinearizable } from '../linearizability/check.ts';
import type { Limits, Model } from '../linearizability/model.ts';
import { ABSENT, type CounterOperation, type Request, type Version } from '../load/history.ts';

/** The operations on each object, by name. The last is the read of the final state. */
export type Histories = readonly (readonly [name: string, operations: readonly CounterOperation[]])[];

/** The revision of a write without an answer, until a read shows it. */
const UNKNOWN = 'an unknown revision';

const tell = ({ number, revision }: Version): string =>
  revision === ABSENT.revision ? 'nothing' : `${number} at ${revision}`;

/** The model of one object that is updated by compare-and-swap on its resourceVersion. */
const counter: Model<Version, Request, Version> = {
  initial: ABSENT,
  step(state, input, output) {
    if (input.kind === 'write') {
      return state.revision === input.ifRevision
        ? [{ number: input.number, revision: output?.revision ?? UNKNOWN }]
        : [];
    }
    return output?.number === state.number && [UNKNOWN, output.revision].includes(state.revision) ? [output] : [];
  },
  fingerprint: tell,
  describeState: tell,
  describe(input, output) {
    const request = input.kind === 'read' ? 'read' : `write ${input.number} if ${input.ifRevision || 'absent'}`;
    return `${request} → ${output === undefined ? 'no answer' : tell(output)}`;
  },
};

/**
 * Finds acknowledged writes that the final state does not descend from. A counter takes each value once, so a write is
 * lost if the counter ends below it, or if its value was seen at another revision afterwards. A stale read is neither.
 */
export function lostWrites(histories: Histories): readonly string[] {
  return histories.flatMap(([name, operations]) => {
    const final = operations.at(-1)?.output ?? ABSENT;
    for (const { input, output, endedMs } of operations.toReversed()) {
      if (input.kind !== 'write' || output === undefined) {
        continue;
      }
      const acknowledged = `${name}: ${tell(output)} was acknowledged`;
      if (final.number < output.number) {
        return [`${acknowledged}, and in the end there is ${tell(final)}`];
      }
      const again = operations.find(
        (other) =>
          other.startedMs >= endedMs &&
          other.output?.number === output.number &&
          other.output.revision !== output.revision,
      );
      if (again?.output !== undefined) {
        return [`${acknowledged}, and later there was ${tell(again.output)}`];
      }
    }
    return [];
  });
}

/** Linearizability is local (Herlihy and Wing), so each object is searched alone. Only the first violation is explained. */
export function nonLinearizable(
  histories: Histories,
  limits: Limits,
): { readonly problems: readonly string[]; readonly isComplete: boolean } {
  const problems: string[] = [];
  let isComplete = true;
  for (const [name, operations] of histories) {
    if (limits.isOver()) {
      return { problems, isComplete: false };
    }
    const verdict = checkLinearizable(counter, withoutRepeats(operations), limits);
    if (verdict.kind === 'unknown') {
      isComplete = false;
    }
    if (verdict.kind !== 'violation') {
      continue;
    }
    problems.push(`${name}: ${problems.length === 0 ? verdict.why : 'no order explains its answers either'}`);
  }
  return { problems, isComplete };
}

/** Keeps only the first of equal unanswered writes, since at most one took effect. A full store causes thousands. */
function withoutRepeats(operations: readonly CounterOperation[]): readonly CounterOperation[] {
  const seen = new Set<string>();
  return operations.filter(({ input, output }) => {
    if (output !== undefined) {
      return true;
    }
    const request = JSON.stringify(input);
    const isFirst = !seen.has(request);
    seen.add(request);
    return isFirst;
  });
}
