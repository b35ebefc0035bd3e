// A command of a step notes in the run's journal what it has done to the daemons, and the run's end takes back just that.

import { existsSync } from 'node:fs';
import { jsonEqual, withoutUndefined } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { Cluster, DaemonState, Member } from '@wherry/lab';
import { type ExtraFlags, holdOn } from '@wherry/presets';
import { uninterrupted } from '../../context/context.ts';
import type { LabContext } from '../../lab-host/lab-context.ts';
import { type ClusterLayout, layoutAt } from '../../state/layout.ts';
import { withLockInTurn } from '../../state/lock.ts';
import { JournalFile, journalFileOf } from './journal-file.ts';
import { readVisit, type Visit } from './visit-record.ts';

const daemonVerbs = ['up', 'down', 'daemon', 'node', 'fault', 'pki'];

interface Daemons {
  /** A daemon of a cluster that is down is absent. */
  readonly states: Readonly<Record<string, Member['state']>>;
  readonly faults: readonly string[];
  readonly extraFlags: ExtraFlags;
}

/** This entry is written twice, the first time without `after`. */
interface DaemonsEntry {
  readonly kind: 'daemons';
  readonly id: string;
  readonly verb: string;
  readonly before: Daemons;
  readonly after?: Daemons;
}

async function readDaemons({ clusters }: LabContext, cluster: Cluster, layout: ClusterLayout): Promise<Daemons> {
  const faults = cluster.faults.listed();
  // A daemon that waits for its restart, or for the end of a fault, will run again without help.
  const stateOf = (daemon: DaemonState) =>
    daemon.backingOff || holdOn(faults, daemon) !== undefined ? 'running' : daemon.state;
  return {
    states: Object.fromEntries((await cluster.daemons()).map((daemon) => [daemon.name, stateOf(daemon)])),
    faults: faults.map(({ id }) => id),
    extraFlags: clusters.extraFlagsOf(layout),
  };
}

/** Runs the command of a step. */
export async function noteDaemons(context: LabContext, folder: string, run: () => Promise<unknown>): Promise<void> {
  const [verb = '', action = ''] = context.words;
  const layout = layoutAt(folder);
  const isChange = daemonVerbs.includes(verb) && !['list', 'logs', 'kinds', 'keep', 'expiration'].includes(action);
  const visit = isChange ? readVisit(layout) : 'missing';
  // What an interrupted command has done is noted too.
  const cluster =
    typeof visit === 'string' ? undefined : await context.clusters.openVisited(uninterrupted(context), visit);
  if (cluster === undefined) {
    await run();
    return;
  }
  const journal = new JournalFile<DaemonsEntry>(context, layout);
  const entry = {
    kind: 'daemons',
    id: journal.newId(),
    verb,
    before: await readDaemons(context, cluster, layout),
  } as const;
  journal.add(entry);
  try {
    await run();
  } finally {
    // `down --delete` takes the journal with it.
    if (existsSync(journalFileOf(layout))) {
      journal.add({ ...entry, after: await readDaemons(context, cluster, layout) });
    }
  }
}

/**
 * Ends a run's faults, and gives the daemons the flags and the states that they had before its commands.
 * @returns what stays as it is, and why
 */
export async function restoreDaemons(context: LabContext, visit: Visit): Promise<readonly string[]> {
  const cluster = await context.clusters.openVisited(context, visit);
  if (cluster === undefined) {
    return [];
  }
  const layout = layoutAt(visit.folder);
  const noted = new JournalFile<DaemonsEntry>(context, layout).entries().filter(({ kind }) => kind === 'daemons');
  const entries = [...new Map(noted.map((entry) => [entry.id, entry])).values()];
  const commands = entries.flatMap(({ after, ...entry }) => (after === undefined ? [] : { ...entry, after }));
  const killed = entries.filter(({ after }) => after === undefined);
  const kept = killed.map(({ verb }) => `what "wherry ${verb}" has done stays, because that command was killed`);

  const added = commands.flatMap(({ verb, before, after }) =>
    verb === 'fault' ? after.faults.filter((id) => !before.faults.includes(id)) : [],
  );
  for (const { id, isDue } of cluster.faults.listed().toReversed()) {
    // A fault that ends with its run does not wait for its expiry process, which may have been killed too.
    if (added.includes(id) || isDue) {
      await cluster.faults.end(id);
    }
  }

  const changes = commands.filter(({ verb }) => verb !== 'fault');
  return changes.length === 0 ? kept : [...kept, ...(await undoChanges(context, cluster, layout, changes))];
}

/** @returns what stays as it is, and why */
async function undoChanges(
  context: LabContext,
  cluster: Cluster,
  layout: ClusterLayout,
  changes: readonly Required<DaemonsEntry>[],
): Promise<readonly string[]> {
  const now = await readDaemons(context, cluster, layout);
  const extraFlags = takeBack(
    now.extraFlags,
    changes.map(({ before, after }) => [before.extraFlags, after.extraFlags]),
  );
  const states = takeBack(
    now.states,
    changes.map(({ before, after }) => [before.states, after.states]),
  );
  const hasOtherFlags = !jsonEqual(extraFlags.values, now.extraFlags);
  if (hasOtherFlags) {
    await withLockInTurn(context, layout, () => context.clusters.recordExtraFlags(layout, extraFlags.values));
  }
  const isStopped = (name: string) => states.values[name] === 'running' && (now.states[name] ?? 'gone') === 'gone';
  const isStoppedBy = (wanted: string, name: string) =>
    isStopped(name) &&
    changes.some(({ verb, before, after }) => verb === wanted && before.states[name] !== after.states[name]);
  // Only `up` starts the daemons of a cluster that is down. It also renews certificates with a short life.
  const needsUp =
    hasOtherFlags ||
    changes.some(({ verb }) => verb === 'pki') ||
    Object.keys(states.values).some((name) => isStoppedBy('down', name) || isStoppedBy('up', name));
  const isDownByUser = Object.keys(states.values).length === 0;
  if (needsUp && !isDownByUser) {
    await succeed(cluster, ['up']);
  }
  const offNodes = (await cluster.daemons())
    .filter(({ name, state }) => state === 'gone' && isStoppedBy('node', name))
    .flatMap(({ node, machine }) => node ?? machine ?? []);
  for (const node of new Set(offNodes)) {
    await succeed(cluster, ['node', 'start', node]);
  }
  for (const [name, state] of Object.entries((await readDaemons(context, cluster, layout)).states)) {
    await setState(cluster, name, state, states.values[name]);
  }
  return extraFlags.kept.map((name) => `the flags of ${name} stay, because they were changed again since`);
}

/** Gives each entry its former value, unless it no longer has the one that a change gave it. */
function takeBack<T extends Readonly<Record<string, unknown>>>(
  now: T,
  changes: readonly (readonly [before: T, after: T])[],
): { readonly values: T; readonly kept: readonly string[] } {
  const values = new Map(Object.entries(now));
  const kept = new Set<string>();
  for (const [before, after] of changes.toReversed()) {
    for (const key of new Set([before, after].flatMap(Object.keys))) {
      if (jsonEqual(values.get(key), after[key])) {
        values.set(key, before[key]);
      } else if (!jsonEqual(before[key], after[key]) && !jsonEqual(values.get(key), before[key])) {
        kept.add(key);
      }
    }
  }
  return { values: withoutUndefined(Object.fromEntries(values)) as T, kept: [...kept] };
}

async function setState(cluster: Cluster, name: string, state: Member['state'], wanted = state): Promise<void> {
  if (state === wanted) {
    return;
  }
  if (wanted === 'gone') {
    return cluster.kill(name);
  }
  if (state === 'gone') {
    await cluster.start(name);
  }
  await (wanted === 'paused' ? cluster.pause(name) : cluster.resume(name));
}

async function succeed(cluster: Cluster, words: readonly string[]): Promise<void> {
  const { code, output } = await cluster.command(words);
  if (code !== 0) {
    throw new Failure(`"wherry ${words.join(' ')}" failed: ${output.trim().split('\n').at(-1)}`);
  }
}
