import type { AttemptLog } from './attempt-log.ts';
import type { AttemptRecord } from './attempt-record.ts';
import { numbersText } from './numbers.ts';

/**
 * The answer to `GET /attempts`.
 * @param pod `namespace/name`
 */
export const attemptsJson = (attempts: AttemptLog, pod: string): object => ({ attempts: attempts.of(pod).map(toJson) });

/** Lists refusals by node, formats their amounts, and converts typed arrays, which JSON would encode as objects. */
function toJson(record: AttemptRecord): object {
  const { scores } = record;
  const refusals = record.refusals.causes.map(({ plugin, reasons }, index) => {
    const numbers = record.refusals.numbers[index];
    return { node: record.refusals.nodes[index], plugin, reasons, numbers: numbers && numbersText(numbers) };
  });
  if (scores === undefined) {
    return { ...record, refusals };
  }
  const plugins = scores.plugins.map((plugin) => ({ ...plugin, scores: Array.from(plugin.scores) }));
  return { ...record, refusals, scores: { ...scores, totals: Array.from(scores.totals), plugins } };
}
