import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type ClusterLayout,
  type Context,
  clusterLayout,
  readVersionedIfExists,
  writeVersioned,
} from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import type { Challenge } from '@wherry/lab';
import { typedCommand } from '../bundles/invocation.ts';
import { rejectCopy } from '../daemons/origin.ts';
import { findChallenge } from './catalog.ts';

const CLUSTER_NAMES_MAX = 9;

/** challenge.json in a cluster's folder. It marks the cluster as one that `start` may replace, and is deleted with it. */
export interface Progress {
  readonly name: string;
  /** `solved`: the latest check passed. */
  readonly state: 'starting' | 'started' | 'solved';
  readonly hintsShown: number;
  /** The challenges that this cluster has had, which are several after `start --reuse`. */
  readonly played: readonly string[];
  /** What the set-up saved for the solution's commands. */
  readonly variables: Readonly<Record<string, string>>;
}

export interface Started {
  readonly challenge: Challenge;
  readonly layout: ClusterLayout;
  readonly progress: Progress;
}

const progressFile = ({ folder }: ClusterLayout): string => join(folder, 'challenge.json');

const candidates = ({ home }: Context): readonly ClusterLayout[] =>
  Array.from({ length: CLUSTER_NAMES_MAX }, (_, index) =>
    clusterLayout(home, index === 0 ? 'challenge' : `challenge-${index + 1}`),
  );

/** The cluster that a challenge made, if any. */
export const challengeCluster = (context: Context): ClusterLayout | undefined =>
  candidates(context).find((layout) => existsSync(progressFile(layout)));

/**
 * A name that none of the user's clusters has.
 * @throws Failure if all are taken
 */
export function unusedCluster(context: Context): ClusterLayout {
  const free = candidates(context).find(({ folder }) => !existsSync(folder));
  if (free !== undefined) {
    return free;
  }
  throw new Failure(`Cannot make a cluster: the names "challenge" to "challenge-${CLUSTER_NAMES_MAX}" are taken`);
}

export const readProgress = (layout: ClusterLayout): Progress | undefined =>
  readVersionedIfExists(
    progressFile(layout),
    { name: 'string', state: 'string', played: ['string'] },
    '"wherry lab challenge stop" removes the challenge',
  );

export async function writeProgress(layout: ClusterLayout, progress: Progress): Promise<void> {
  await mkdir(layout.folder, { recursive: true, mode: 0o700 });
  await writeVersioned(progressFile(layout), progress);
}

/**
 * The challenge last started.
 * @throws Failure if there is none, or it has another name, or its start did not finish
 */
export function requireStarted(context: Context, name: string | undefined): Started {
  const named = name === undefined ? undefined : findChallenge(context, name);
  const layout = challengeCluster(context);
  const progress = layout && readProgress(layout);
  const advice = (which: string) => `run "${typedCommand(context)} lab challenge start ${which}"`;
  if (layout === undefined || progress === undefined) {
    const problem = name === undefined ? 'No challenge is started' : `The challenge "${name}" is not started`;
    throw new Failure(`${problem}: ${advice(name ?? '<challenge>')}`);
  }
  rejectCopy(layout);
  if (name !== undefined && name !== progress.name) {
    throw new Failure(`The challenge "${name}" is not started, "${progress.name}" is. To change, ${advice(name)}`);
  }
  if (progress.state === 'starting') {
    throw new Failure(`The start of "${progress.name}" has not finished. If it was stopped, ${advice(progress.name)}`);
  }
  return { challenge: named ?? findChallenge(context, progress.name), layout, progress };
}
