import { type Challenge, playCheck, playSetUp, readChallenge, substituteVariables } from '@wherry/lab';
import {
  type ClusterSettings,
  experimentCluster,
  type SimulatedCluster,
  whyNotSimulated,
} from '@wherry/simulation/lab';
import { builtInText } from './files.ts';

export interface StartedChallenge {
  /** Lines for the terminal, with the values of this run. */
  readonly solution: readonly string[];
  /** @returns the symptom that remains; undefined if the cluster is repaired */
  check(): Promise<string | undefined>;
}

/** Why a challenge needs real processes, as the end of a sentence; undefined if it can be simulated. */
export const whyNotPlayable = ({ setup, check }: Challenge): string | undefined =>
  whyNotSimulated({ steps: [...setup, ...check.flatMap(({ steps }) => steps)] });

function playableChallenge(name: string): Challenge {
  const challenge = readChallenge(name, builtInText('challenge', name));
  const reason = whyNotPlayable(challenge);
  if (reason === undefined) return challenge;
  throw new Error(`"${name}" needs real processes: ${reason}. Run "wherry lab challenge start ${name}"`);
}

/**
 * The cluster of `wherry lab challenge start`.
 * @throws Error if the challenge is unknown or needs real processes
 */
export const challengeSettings = (name: string): Partial<ClusterSettings> => ({
  hollowNodes: 3,
  ...playableChallenge(name).cluster,
});

/** Breaks a cluster that is up. Like `check`, it completes only while time passes. */
export async function startChallenge(
  cluster: SimulatedCluster,
  name: string,
  signal: AbortSignal,
): Promise<StartedChallenge> {
  const challenge = playableChallenge(name);
  const { clock, random } = cluster.world;
  const options = { cluster: experimentCluster(cluster, signal), clock, random, signal };
  const { failed, variables } = await playSetUp(challenge, options);
  if (failed !== undefined)
    throw new Error(`Cannot prepare "${name}". The step "${failed.what}" failed: ${failed.problem}`);
  const saved = new Map(Object.entries(variables));
  return {
    solution: challenge.solution.commands.map((line) => substituteVariables(line, saved)),
    check: async () => (await playCheck(challenge, options))?.symptom,
  };
}
