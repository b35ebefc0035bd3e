// The runs of the lab that use a cluster, or have left something on it. Nothing here takes their changes back.
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Context } from '../context/context.ts';
import { isExperimentStep } from '../context/experiment-step.ts';
import { STEP_MS_MAX, waitLimitMs } from '../context/wait-limit.ts';
import { type ProcessIdentity, signalProcess, stateOf } from '../host/process-identity.ts';
import { unlessCode } from '../host/unless-code.ts';
import { namesIn } from './folder-contents.ts';
import { readJsonFile } from './json-file.ts';
import type { ClusterLayout } from './layout.ts';
import { holderOf } from './lock.ts';

/** The folder in which a run notes what it has to remove: its cluster's, or one for a cluster elsewhere. */
export interface Place {
  readonly name: string;
  readonly folder: string;
}

const POLL_MS = 200;

export const RUN_LOCK = 'lab-run.lock';
/** Has the path of the folder, if its cluster ends with the run that made it. A copy of the folder is its user's. */
export const markOf = ({ folder }: Place): string => join(folder, 'made-by-lab-run');
export const visitFileOf = ({ folder }: Place): string => join(folder, 'lab-visit.json');

/** Holds a folder for each cluster that a run reaches by `--kubeconfig`. */
export const visitsFolder = ({ home }: Pick<Context, 'home'>): string => join(home, '.lab-visits');

export const tidyCommand = (context: Pick<Context, 'home'>, { name, folder }: Place): string =>
  dirname(folder) === visitsFolder(context) ? 'wherry lab tidy' : `wherry lab tidy --cluster ${name}`;

const isUsed = (place: Place): boolean => existsSync(markOf(place)) || existsSync(visitFileOf(place));

const placesIn = (parent: string): readonly Place[] =>
  (unlessCode(['EACCES'], () => namesIn(parent)) ?? []).map((name) => ({ name, folder: join(parent, name) }));

/** The places of the runs that go on, and of those that were interrupted. */
export function usedPlaces(context: Pick<Context, 'home'>): readonly Place[] {
  return [context.home, visitsFolder(context)].flatMap(placesIn).filter(isUsed);
}

/** Returns the cluster's places that are in use, including those of runs that were given its kubeconfig or a copy. */
export function placesOfCluster(context: Pick<Context, 'home'>, layout: ClusterLayout): readonly Place[] {
  const leadsHere = (place: Place): boolean => {
    const server = visitAt(place)?.server;
    const kubeconfig = unlessCode(['ENOENT', 'EACCES', 'EISDIR'], () => readFileSync(layout.kubeconfig, 'utf8'));
    return server !== undefined && kubeconfig?.split(/[\s"']/).includes(server) === true;
  };
  return [layout, ...placesIn(visitsFolder(context)).filter(leadsHere)].filter(isUsed);
}

function visitAt(
  place: Place,
): { readonly server: string; readonly experiment?: string; readonly pid?: number } | undefined {
  const visit = unlessCode(['EACCES'], () =>
    readJsonFile<{ server: string }>(visitFileOf(place), { server: 'string' }),
  );
  return typeof visit === 'string' ? undefined : visit;
}

/** The run, or the process that cleans up after it. */
function userOf({ folder }: Place): ProcessIdentity | undefined {
  const holder = holderOf(join(folder, RUN_LOCK));
  return holder !== undefined && stateOf(holder) !== 'gone' ? holder : undefined;
}

/** One sentence for each run that has ended without putting the cluster back. */
export function interruptedRunLines(context: Pick<Context, 'home'>, layout: ClusterLayout): readonly string[] {
  const left = placesOfCluster(context, layout).filter((place) => userOf(place) === undefined);
  return left.map((place) => {
    const command = `"${tidyCommand(context, layout)}"`;
    if (!existsSync(visitFileOf(place))) {
      return `an interrupted run of the lab has left this cluster: ${command} removes it`;
    }
    const experiment = visitAt(place)?.experiment ?? 'an experiment';
    return `an interrupted run of ${experiment} has left its objects and changes on this cluster: ${command} takes them back`;
  });
}

/** Ends the runs on a cluster that is about to stop, since they can only put it back while it runs. */
export async function endRunsOn(context: Context, layout: ClusterLayout): Promise<void> {
  const { clock, terminal } = context;
  const visited = placesOfCluster(context, layout).filter((place) => existsSync(visitFileOf(place)));
  const deadlineMs = clock.monotonicMs() + waitLimitMs(context, STEP_MS_MAX);
  for (const place of isExperimentStep(context) ? [] : visited) {
    const user = userOf(place);
    if (user === undefined) {
      continue;
    }
    terminal.err(`  · ending the run of the lab that uses cluster "${layout.name}" (process ${user.pid})`);
    // A run takes this signal any number of times, while a second SIGINT would cut its end short.
    if (user.pid === visitAt(place)?.pid) {
      signalProcess(user, 'SIGHUP');
    }
    const isAtWork = () => userOf(place) !== undefined && stateOf(user) !== 'paused';
    while (isAtWork() && clock.monotonicMs() < deadlineMs) {
      await clock.sleep(POLL_MS, context.signal);
    }
  }
}
