// Two faults that hold up different work of one chain at the same time. To name one alone would promise that its repair helps.
import type { TimePart } from '../run/result.ts';
import { ownReasons } from './own-reasons.ts';

/** A shorter overlap is not told. */
const OVERLAP_MS_MIN = 1_000;

export const isOfFault = ({ reason }: TimePart): boolean => reason === ownReasons.fault;

/**
 * Names both faults for the time in which a rival chain has waited for another fault.
 * @param rival the parts of a write that the chain needed too. They begin when `parts` do
 */
export function withRivalFaults(parts: readonly TimePart[], rival: readonly TimePart[]): readonly TimePart[] {
  const others = placed(rival).filter(({ part }) => isOfFault(part));
  return placed(parts).flatMap(({ part, fromMs, toMs }) => {
    for (const other of isOfFault(part) ? others : []) {
      const startMs = Math.max(fromMs, other.fromMs);
      const endMs = Math.min(toMs, other.toMs);
      if (other.part.object !== part.object && endMs - startMs >= OVERLAP_MS_MIN) {
        const both = { ...part, reason: ownReasons.faults, object: `${part.object} and ${other.part.object}` };
        const pieces = [
          { ...part, ms: startMs - fromMs },
          { ...both, ms: endMs - startMs },
          { ...part, ms: toMs - endMs },
        ];
        return pieces.filter(({ ms }) => ms > 0);
      }
    }
    return part;
  });
}

function placed(parts: readonly TimePart[]) {
  let toMs = 0;
  return parts.map((part) => {
    toMs += part.ms;
    return { part, fromMs: toMs - part.ms, toMs };
  });
}
