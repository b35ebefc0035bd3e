import { describe, expect, it } from 'vitest';
import { initialProbeState, nextProbeState, type ProbeResult, probeTiming, settledForMs } from './probe-state.ts';
import type { ProbeKind, ProbeStatus } from './probe-status.ts';

const results: Readonly<Record<string, ProbeResult>> = {
  s: { kind: 'success', output: '' },
  f: { kind: 'failure', output: '' },
  e: { kind: 'error', message: '' },
};
const letters = { success: 'S', failure: 'F' } as const;

/** The status after each result: S, F or - for none yet; `!` once the probe has stopped. */
function run(
  kind: ProbeKind,
  sequence: string,
  thresholds: { success?: number; failure?: number } = {},
  known?: ProbeStatus,
): string {
  const timing = probeTiming({ successThreshold: thresholds.success ?? 1, failureThreshold: thresholds.failure ?? 3 });
  let state = initialProbeState(kind, known);
  let shown = '';
  for (const letter of sequence) {
    state = nextProbeState(kind, timing, state, results[letter] ?? { kind: 'error', message: '' });
    shown += (state.status === undefined ? '-' : letters[state.status]) + (state.stopped ? '!' : '');
  }
  return shown;
}

describe('nextProbeState', () => {
  it.each([
    ['readiness is failed until it passes', 'readiness', 'fs', {}, 'FS'],
    ['readiness needs three failures in a row to be lost', 'readiness', 'sffsfff', {}, 'SSSSSSF'],
    ['readiness comes back', 'readiness', 'sfffs', {}, 'SSSFS'],
    ['readiness may need several successes', 'readiness', 'sfss', { success: 2 }, 'FFFS'],
    ['an error does not count as a result', 'readiness', 'sffeef', {}, 'SSSSSF'],
    ['liveness passes until it failed, and ends with it', 'liveness', 'ffsfffs', {}, 'SSSSSF!F!'],
    ['startup is undecided until it passes, and ends with it', 'startup', 'ffsf', {}, '--S!S!'],
    ['startup fails for good', 'startup', 'fff', {}, '--F!'],
  ] as const)('%s', (_, kind, sequence, thresholds, expected) => {
    expect(run(kind, sequence, thresholds)).toBe(expected);
  });

  it('resumes from the status in the API after a kubelet restart', () => {
    expect(run('readiness', 'ff', {}, 'success')).toBe('SS');
    expect(initialProbeState('startup', 'success').stopped).toBe(true);
  });
});

describe('settledForMs', () => {
  const ready = { ...initialProbeState('readiness'), status: 'success' } as const;
  const success = (sameForMs?: number) =>
    ({ kind: 'success', output: '', ...(sameForMs !== undefined && { sameForMs }) }) as const;
  it('is the time for which the result cannot change', () => {
    expect(settledForMs(ready, success())).toBe(0);
    expect(settledForMs(ready, success(9_000))).toBe(9_000);
  });
  it('is 0 until the status has followed the result', () => {
    expect(settledForMs(initialProbeState('readiness'), success(9_000))).toBe(0);
    expect(settledForMs(ready, { kind: 'failure', output: '' })).toBe(0);
  });
});
