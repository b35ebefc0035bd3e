import { type Challenge, playCheck, playSetUp, substituteVariables } from '@wherry/lab';
import {
  type ClusterSettings,
  experimentCluster,
  type SimulatedCluster,
  whyNotSimulated,
} from '@wherry/simulation/lab';
import type { CourseFiles } from './course.ts';

export interface StartedChallenge {
  /** Lines for the terminal, with the values of this run. */
  readonly solution: readonly string[];
  /** @returns the symptom that remains; undefined if the cluster is repaired */
  check(): Promise<string | undefined>;
}

/** Why a challenge needs real processes, as the end of a sentence; undefined if it can be simulated. */
export const whyNotPlayable = ({ setup, check }: Challenge): string | undefined =>
  whyNotSimulated({ steps: [...setup, ...check.flatMap(({ steps }) => steps)] });

/** The cluster of `wherry lab challenge start`. */
export const challengeSettings = ({ cluster }: Challenge): Partial<ClusterSettings> => ({ hollowNodes: 3, ...cluster });

/**
 * Breaks a cluster that is up. Like `check`, it completes only while time passes.
 * @param files those that its steps name
 */
export async function startChallenge(
  cluster: SimulatedCluster,
  challenge: Challenge,
  signal: AbortSignal,
  files: CourseFiles = {},
): Promise<StartedChallenge> {
  const { name } = challenge;
  const { clock, random } = cluster.world;
  const options = { cluster: experimentCluster(cluster, signal, { texts: files }), clock, random, signal };
  const { failed, variables } = await playSetUp(challenge, options);
  if (failed !== undefined) {
    throw new Error(`Cannot prepare "${name}". The step "${failed.what}" failed: ${failed.problem}`);
  }
  const saved = new Map(Object.entries(variables));
  return {
    solution: challenge.solution.commands.map((line) => substituteVariables(line, saved)),
    check: async () => (await playCheck(challenge, options))?.symptom,
  };
}
