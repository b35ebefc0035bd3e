// Whether the simulation takes as long as the official programs did.
import type { Times } from './record.ts';

const TOLERANCE_MS = 1_500;
const TOLERANCE_SHARE = 0.1;

export interface Comparison {
  readonly measurement: string;
  readonly officialMs: readonly (number | null)[];
  readonly simulatedMs: readonly (number | null)[];
  readonly agrees: boolean;
}

/** Each official time must be within 1.5 s, or a tenth of it, of the range of the simulated ones. */
export function compareTimes(official: readonly Times[], simulated: readonly Times[]): readonly Comparison[] {
  return Object.keys(simulated[0] ?? {}).map((measurement) => {
    const officialMs = official.map((times) => times[measurement] ?? null);
    const simulatedMs = simulated.map((times) => times[measurement] ?? null);
    const agrees = officialMs.length > 0 && officialMs.every((ms) => isAmong(ms, simulatedMs));
    return { measurement, officialMs, simulatedMs, agrees };
  });
}

function isAmong(officialMs: number | null, simulatedMs: readonly (number | null)[]): boolean {
  if (officialMs === null) {
    return simulatedMs.includes(null);
  }
  const came = simulatedMs.filter((ms) => ms !== null);
  const toleranceMs = Math.max(TOLERANCE_MS, TOLERANCE_SHARE * officialMs);
  return officialMs >= Math.min(...came) - toleranceMs && officialMs <= Math.max(...came) + toleranceMs;
}

export function describeComparison({ measurement, officialMs, simulatedMs }: Comparison): string {
  return `${measurement}: official ${describeTimes(officialMs)}; simulated ${describeTimes(simulatedMs)}`;
}

function describeTimes(times: readonly (number | null)[]): string {
  const sorted = times.toSorted((a, b) => (a ?? Number.MAX_VALUE) - (b ?? Number.MAX_VALUE));
  return sorted.map((ms) => (ms === null ? 'never' : (ms / 1_000).toFixed(1))).join(', ') || 'not recorded';
}
