import type { RunResult } from '../run/result.ts';

/** What decides how a cluster behaves, besides the experiment. */
export type RunMode = Pick<RunResult, 'profile' | 'simulated' | 'failures' | 'mitigations' | 'bugs'>;

/**
 * For example `Wherry, simulated, profile upstream, failures mitigated`.
 * @param programs whose daemons run
 */
export function describeMode(programs: string, mode: RunMode): string {
  const { profile, simulated, failures, mitigations = [], bugs = [] } = mode;
  return [
    programs,
    ...(simulated ? ['simulated'] : []),
    `profile ${profile}`,
    ...(failures === undefined ? [] : [`failures ${failures}`]),
    ...mitigations.map((mitigation) => `mitigation ${mitigation}`),
    ...bugs.map((bug) => `bug ${bug}`),
  ].join(', ');
}
