// How far a study's times hold for Kubernetes: which of their waits the oracle of times has checked.
import { quoted } from '../experiments/parameters.ts';
import { ownReasons } from '../explain/own-reasons.ts';
import type { ExpectationResult, TimePart } from '../run/result.ts';
import { enumerated } from '../story/statement.ts';
import { type UpstreamWait, upstreamWaits } from '../upstream-waits/upstream-waits.ts';
import type { Basis, Study } from './study.ts';

/** A wait that was never checked is named from this share of a time. One that is known to differ always is. */
const UNCHECKED_SHARE_MIN = 0.05;
const DOUBTS_NAMED_MAX = 5;

type Standing = 'checked' | 'own' | 'short' | 'differs' | 'unchecked' | 'work' | 'unexplained';

const phrases: Readonly<Record<Standing, string>> = {
  checked: 'is waits that were checked against the official programs',
  own: 'is set by the experiment',
  short: "is waits that follow upstream's source and are too short to time",
  differs: 'rests on a wait that differs from Kubernetes',
  unchecked: 'rests on a wait that was never checked',
  work: "is the daemons' work, which depends on the machine",
  unexplained: 'has no known cause',
};

/** The parts that are no wait of a daemon's. */
const ownStandings: ReadonlyMap<string | undefined, Standing> = new Map([
  [ownReasons.wait, 'own'],
  [ownReasons.poll, 'own'],
  [ownReasons.nextWrite, 'own'],
  [ownReasons.fault, 'own'],
  [ownReasons.faults, 'own'],
  [ownReasons.delay, 'own'],
  [ownReasons.work, 'work'],
  [ownReasons.waitInVain, 'unexplained'],
  [undefined, 'unexplained'],
]);

/** What one measured time has met, in one run or in all of a study. */
type Met = Pick<ExpectationResult, 'parts' | 'differences'>;

/** Returns one paragraph, or none for a study without a basis. */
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

/** The known differences from Kubernetes that the times of one run have met, each as a line. */
export function differenceLines(times: readonly Met[], waits: readonly UpstreamWait[] = upstreamWaits): string[] {
  const met = times.flatMap(({ parts = [], differences = [] }) => [
    ...parts.toSorted((a, b) => b.ms - a.ms).flatMap(({ wait }) => wait ?? []),
    ...differences,
  ]);
  return [...new Set(met)].flatMap((id) => {
    const standing = waits.find((wait) => wait.id === id)?.standing;
    return standing?.kind === 'differs' ? standing.why : [];
  });
}

function standingLines({ runs, measurements, sought }: Study, waits: readonly UpstreamWait[]): readonly string[] {
  const all = measurements.map(({ name }, index) => ({
    name: quoted(name),
    parts: runs.flatMap((run) => run.parts?.[index] ?? []),
    differences: runs.flatMap((run) => run.differences?.[index] ?? []),
  }));
  const times = all.filter(({ parts }) => sumMs(parts) > 0);
  if (times.length === 0) {
    return ['How far this holds for Kubernetes is not known, since no run has a time whose waits could be named.'];
  }
  const shares = times.map(({ name, parts }) => `Of ${name}, ${enumerated(sharesOf(parts, waits))}.`);
  const unchecked = times.flatMap(({ parts }) => uncheckedLines(parts, waits));
  const doubts = [...new Set([...differenceLines(all, waits), ...unchecked])];
  const named = doubts.slice(0, DOUBTS_NAMED_MAX);
  if (doubts.length > named.length) {
    named.push(`And ${doubts.length - named.length} more.`);
  }

  const uncovered = all.filter((each) => !times.includes(each)).map(({ name }) => name);
  const others = sought === undefined ? uncovered : [...uncovered, 'the answer of the search'];
  const rest = others.length === 0 ? [] : [`That says nothing of ${enumerated(others)}.`];
  return [...shares, ...named.map((line) => `  ${line}`), ...rest];
}

/** The checked share is always given, and never as the whole: a wait that Wherry lacks has no part. */
function sharesOf(parts: readonly TimePart[], waits: readonly UpstreamWait[]): readonly string[] {
  const totalMs = sumMs(parts);
  let earlier = 0;
  return (Object.keys(phrases) as Standing[]).flatMap((standing) => {
    const share = sumMs(parts.filter((part) => standingOf(part, waits) === standing)) / totalMs;
    // Rounding the running sum keeps the whole at 100 %.
    const percent = Math.round(100 * (earlier + share)) - Math.round(100 * earlier);
    earlier += share;
    if (standing === 'checked') {
      return `${percent === 100 ? 'over 99' : percent}% ${phrases.checked}`;
    }
    return percent === 0 ? [] : `${percent}% ${phrases[standing]}`;
  });
}

/** Only its id says which wait a part is: many waits have the same reason. */
function standingOf({ reason, wait }: TimePart, waits: readonly UpstreamWait[]): Standing {
  if (wait === undefined) {
    return ownStandings.get(reason) ?? 'unchecked';
  }
  return waits.find(({ id }) => id === wait)?.standing.kind ?? 'unchecked';
}

function uncheckedLines(parts: readonly TimePart[], waits: readonly UpstreamWait[]): readonly string[] {
  const unchecked = parts.filter((part) => standingOf(part, waits) === 'unchecked');
  const leastMs = UNCHECKED_SHARE_MIN * sumMs(parts);
  return [...Map.groupBy(unchecked, ({ wait, reason }) => wait ?? reason).values()]
    .filter((same) => sumMs(same) >= leastMs)
    .sort((a, b) => sumMs(b) - sumMs(a))
    .map(([first]) => {
      const standing = waits.find(({ id }) => id === first?.wait)?.standing;
      const why =
        standing?.kind === 'unchecked' ? standing.why : 'No experiment compares it with the official programs.';
      return `${quoted(first?.reason ?? '')} was never checked. ${why}`;
    });
}

function checkLine({ command, obstacle }: Basis & { readonly kind: 'upstream' }): string {
  return command === undefined
    ? `The official programs cannot check this study. ${obstacle}`
    : `To check this study on the official programs:\n  ${command}`;
}

const sumMs = (parts: readonly TimePart[]): number => parts.reduce((sum, { ms }) => sum + ms, 0);
