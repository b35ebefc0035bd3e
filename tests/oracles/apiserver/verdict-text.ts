import { dump } from 'js-yaml';
import { type Entry, needsSteps, type Verdict } from './accepted.ts';
import { keyOf } from './answer-differences.ts';
import type { Finding } from './run-cases.ts';

/** Empty if the run has passed. New differences are written as the entries that would accept them. */
export function verdictText(suite: string, { outdated, unaccepted }: Verdict): string {
  const lines: string[] = [];
  if (outdated.length > 0) {
    lines.push('# These accepted differences no longer occur. Remove them from tests/oracles/apiserver/accepted.');
    lines.push(...outdated.map((text) => `#   ${text}`), '');
  }
  if (unaccepted.length > 0) {
    lines.push('# Fix these differences, or copy them with a reason into a file of tests/oracles/apiserver/accepted.');
    lines.push(...unaccepted.flatMap(statusComment));
    lines.push(acceptedText([{ reason: '', entries: entriesFor(suite, unaccepted) }]));
  }
  return lines.join('\n');
}

/** An entry has only the two codes, so this gives the messages. */
function statusComment({ case: name, official, request, step, wherry }: Finding): readonly string[] {
  if (official.status === wherry.status) {
    return [];
  }
  const [theirs, ours] = [official, wherry].map(
    ({ body, status }) => `${status} ${JSON.stringify(body?.message ?? '')}`,
  );
  return [`#   ${name}, step ${step}: ${request}`, `#     official ${theirs}`, `#     wherry ${ours}`];
}

/** As a file of `accepted/`. */
export function acceptedText(groups: readonly { reason: string; entries: readonly Entry[] }[]): string {
  return dump(groups, { flowLevel: 6, lineWidth: -1, noRefs: true }).replace(
    /^( +steps:)\n((?: +- \d+\n)+)/gm,
    (_all, key, items) => `${key} [${items.match(/\d+/g).join(', ')}]\n`,
  );
}

/** Entries that accept exactly these findings. Differences that have the same cases and steps share one. */
export function entriesFor(suite: string, findings: readonly Finding[]): readonly Entry[] {
  const places = findings.flatMap(({ case: name, differences, step }) =>
    differences.map((difference) => ({ difference, name, step })),
  );
  const entries = new Map<string, Entry>();
  for (const same of Map.groupBy(places, ({ difference }) => keyOf(difference)).values()) {
    const [{ difference }] = same;
    const ofCases = [...Map.groupBy(same, ({ name }) => name)].map(([name, own]) => ({
      name,
      steps: needsSteps(difference) ? own.map(({ step }) => step) : undefined,
    }));
    for (const alike of Map.groupBy(ofCases, ({ steps }) => String(steps)).values()) {
      const [{ steps }] = alike;
      const cases = alike.map(({ name }) => name).sort();
      const key = JSON.stringify([cases, steps]);
      const differences = [...(entries.get(key)?.differences ?? []), difference];
      entries.set(key, { suite, cases, ...(steps && { steps }), differences });
    }
  }
  return [...entries.values()];
}
