import type { Challenge } from '../challenges/challenge.ts';
import { type ChallengeOptions, playCheck, playSetUp } from '../challenges/play.ts';
import type { LabCluster } from '../cluster/lab-cluster.ts';
import { realCluster } from './real-cluster.ts';

export type PlayOptions = Omit<ChallengeOptions, 'cluster'> & { readonly cluster: LabCluster };

/** `playSetUp` on a cluster of real processes. */
export const setUpChallenge = (challenge: Challenge, options: PlayOptions): ReturnType<typeof playSetUp> =>
  playSetUp(challenge, { ...options, cluster: realCluster(options.cluster, options.clock) });

/** `playCheck` on a cluster of real processes. */
export const checkChallenge = (challenge: Challenge, options: PlayOptions): ReturnType<typeof playCheck> =>
  playCheck(challenge, { ...options, cluster: realCluster(options.cluster, options.clock) });
