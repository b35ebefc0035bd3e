// How far a study's times hold for Kubernetes: which of their waits the oracle of times has checked.
import { quoted } from '../experiments/parameters.ts';
import { OWN_REASONS } from '../explain/own-reasons.ts';
import { partsByReason } from '../explain/part-lines.ts';
import type { TimePart } from '../run/result.ts';
import { enumerated } from '../story/statement.ts';
import { type UpstreamWait, upstreamWaits } from '../upstream-waits/upstream-waits.ts';
import type { Basis, Study } from './study.ts';

/** A smaller share of all measured time is not named. */
const SHARE_MIN = 0.01;
const WAITS_NAMED_MAX = 3;

type Standing = 'checked' | 'differs' | 'unchecked' | 'unexplained';

const phrases: Readonly<Record<Standing, string>> = {
  checked: 'is waits that were checked against the official programs',
  differs: 'rests on a wait that differs from Kubernetes',
  unchecked: 'rests on a wait that was never checked',
  unexplained: 'is unexplained',
};

/** One paragraph; none for an old study. */
export function basisOf(study: Study, waits: readonly UpstreamWait[] = upstreamWaits): readonly string[] {
  const { basis } = study;
  switch (basis?.kind) {
    case undefined:
      return [];
    case 'official':
      return ['These results are those of the official programs, on this machine.'];
    case 'mitigated': {
      const advice = basis.command === undefined ? '.' : `. With upstream's failures:\n  ${basis.command}`;
      return [
        `This does not hold for Kubernetes: the cluster has mitigations, so it waits less and fails more gently${advice}`,
      ];
    }
    case 'upstream':
      return [[...standingLines(study, waits), checkLine(basis)].join('\n')];
  }
}

function standingLines({ runs, measurements, sought }: Study, waits: readonly UpstreamWait[]): readonly string[] {
  const parts = partsByReason(runs.flatMap((run) => run.parts?.flatMap((own) => own ?? []) ?? []));
  const totalMs = sumMs(parts);
  if (totalMs === 0) {
    return ['How far this holds for Kubernetes is not known, since no run has a time whose waits could be named.'];
  }
  const judged = parts.map((part) => ({ ...part, ...standingOf(part, waits) }));
  const doubtful = judged.filter(({ standing, ms }) => standing !== 'checked' && ms >= SHARE_MIN * totalMs);
  let earlier = 0;
  const shares = (Object.keys(phrases) as Standing[]).flatMap((standing) => {
    const share = sumMs(judged.filter((part) => part.standing === standing)) / totalMs;
    // Rounding the running sum keeps the whole at 100 %.
    const percent = Math.round(100 * (earlier + share)) - Math.round(100 * earlier);
    earlier += share;
    return share < SHARE_MIN ? [] : `${percent}% ${phrases[standing]}`;
  });
  const isAllChecked = judged.every(({ standing }) => standing === 'checked');
  const headline = isAllChecked
    ? 'All waits in these times were checked against the official programs.'
    : `Of the measured time, ${enumerated(shares)}.`;
  const named = doubtful
    .sort((a, b) => b.ms - a.ms)
    .flatMap(({ reason, why }) => (reason === undefined ? [] : `  ${quoted(reason)}: ${why}`))
    .slice(0, WAITS_NAMED_MAX);

  const hasNoParts = (index: number) => runs.every((run) => (run.parts?.[index] ?? null) === null);
  const uncovered = measurements.filter((_, index) => hasNoParts(index)).map(({ name }) => quoted(name));
  const others = sought === undefined ? uncovered : [...uncovered, 'the answer of the search'];
  return [headline, ...named, ...(others.length === 0 ? [] : [`That says nothing of ${enumerated(others)}.`])];
}

/** A part that is not of one declared wait counts as the least certain of those that have its reason. */
function standingOf(
  { reason, wait }: TimePart,
  waits: readonly UpstreamWait[],
): { readonly standing: Standing; readonly why?: string } {
  if (reason === undefined) {
    return { standing: 'unexplained' };
  }
  const own = waits.filter((each) => (wait === undefined ? each.reason === reason : each.id === wait));
  const checks = own.map(({ standing }) => standing);
  const doubt = checks.find(({ kind }) => kind === 'differs') ?? checks.find(({ kind }) => kind === 'unchecked');
  if (doubt?.kind === 'differs' || doubt?.kind === 'unchecked') {
    return { standing: doubt.kind, why: doubt.why };
  }
  const isKnown = checks.length > 0 || OWN_REASONS.includes(reason);
  return isKnown
    ? { standing: 'checked' }
    : { standing: 'unchecked', why: 'No experiment compares it with the official programs.' };
}

function checkLine({ command, obstacle }: Basis & { readonly kind: 'upstream' }): string {
  return command === undefined
    ? `The official programs cannot check this study. ${obstacle}`
    : `To check this study on the official programs:\n  ${command}`;
}

const sumMs = (parts: readonly TimePart[]): number => parts.reduce((sum, { ms }) => sum + ms, 0);
