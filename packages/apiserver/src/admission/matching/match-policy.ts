import type { NamedRuleWithOperations } from '@wherry/api';
import { type Asked, deedOf, otherTellings, type Telling } from './admission-request.ts';
import { ruleMatches } from './rules.ts';

/**
 * The version in which somebody with these rules wants to be told of a request; undefined if they are not about it. Rules that
 * name the client's version come first; then each rule in its turn may name another.
 */
export function tellingFor(
  rules: readonly NamedRuleWithOperations[] = [],
  matchPolicy: string | undefined,
  asked: Asked,
): Telling | undefined {
  const meets = (telling: Telling, of = rules) => of.some((rule) => ruleMatches(rule, deedOf(asked, telling)));
  if (meets(asked.asPut)) return asked.asPut;
  if (matchPolicy === 'Exact') return undefined;
  const others = otherTellings(asked);
  for (const rule of others.length === 0 ? [] : rules) {
    const other = others.find((telling) => meets(telling, [rule]));
    if (other !== undefined) return other;
  }
  return undefined;
}
