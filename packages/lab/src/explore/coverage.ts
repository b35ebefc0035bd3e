import { type Meaning, meaningOf } from '../record/meanings.ts';
import {
  cacheSkews,
  controllerFaults,
  electionFaults,
  failedWrites,
  missedChanges,
  nodeFaults,
  nodeLoss,
  reloadFaults,
  serverFaults,
  storeFaults,
} from './faults.ts';
import { operations } from './generate.ts';
import { podWriteFaults } from './pod-write-faults.ts';
import { daemonRestarts, memberRestarts } from './restarts.ts';
import type { Trial } from './trial.ts';
import { disruptions, workloads } from './workloads.ts';

/** How often something was exercised, by group and name. What was not has a 0. */
export type Exercised = Record<'clusters' | 'changes' | 'faults' | 'events' | 'checks', Record<string, number>>;

/** What must happen inside the daemons for some of their code to run. */
const events: Readonly<Record<string, (meaning: Meaning) => boolean>> = {
  'elections in the store': (meaning) => meaning.kind === 'raft-role' && meaning.role === 'leader',
  'snapshots that a member installed': ({ kind }) => kind === 'snapshot-installed',
  'watches that resumed': ({ kind }) => kind === 'watch-resumed',
  'lists after a 410': ({ kind }) => kind === 'watch-expired',
  'new leading schedulers and controller-managers': ({ kind }) => kind === 'lease-taken',
  'daemons that exited by themselves': ({ kind }) => kind === 'exited',
};

const zeros = (names: readonly string[]): Record<string, number> => Object.fromEntries(names.map((name) => [name, 0]));

/** Counts what the trials of a search have really done. A move that a fault kept from beginning does not count. */
export class Coverage {
  readonly exercised: Exercised;

  /** @param isAroundFile such a search has no workloads and operations of its own */
  constructor(isAroundFile: boolean) {
    const changes = isAroundFile
      ? [disruptions.moves]
      : [...Object.values(workloads).map(({ moves }) => moves), operations];
    const faults = [storeFaults, electionFaults, serverFaults, controllerFaults, cacheSkews, nodeFaults];
    if (!isAroundFile) {
      faults.push(failedWrites, missedChanges, reloadFaults, daemonRestarts, memberRestarts, podWriteFaults, nodeLoss);
    }
    this.exercised = {
      clusters: zeros(['upstream mode', 'mitigated mode', 'several members', 'several API servers', 'standby leaders']),
      changes: zeros(changes.flatMap((moves) => Object.keys(moves))),
      faults: zeros(faults.flatMap((moves) => Object.keys(moves))),
      events: zeros(Object.keys(events)),
      checks: {},
    };
  }

  add({ head, result }: Trial): void {
    const { clusters, changes, faults, checks } = this.exercised;
    const {
      failures = 'upstream',
      stores = 1,
      apiservers = 1,
      schedulers = 1,
      controllerManagers = 1,
    } = head?.cluster ?? {};
    count(clusters, `${failures} mode`, 1);
    count(clusters, 'several members', Number(stores > 1));
    count(clusters, 'several API servers', Number(apiservers > 1));
    count(clusters, 'standby leaders', Number(schedulers + controllerManagers > 2));
    for (const { note = '', problem, ignoredProblem } of result.steps) {
      const group = [changes, faults].find((each) => Object.hasOwn(each, note));
      if (group !== undefined && (problem ?? ignoredProblem) === undefined) {
        count(group, note, 1);
      }
    }
    const meanings = result.events
      .filter(({ atMs }) => atMs > result.startedMs)
      .flatMap((event) => meaningOf(event) ?? []);
    for (const [name, isOfKind] of Object.entries(events)) {
      count(this.exercised.events, name, meanings.filter(isOfKind).length);
    }
    for (const { id, verdict, judged } of result.invariants) {
      if (judged === undefined) {
        count(checks, id, Number(verdict !== 'not-checked'));
      }
      for (const [name, cases] of Object.entries(judged ?? {})) {
        count(checks, name, cases);
      }
    }
  }
}

function count(group: Record<string, number>, name: string, more: number): void {
  group[name] = (group[name] ?? 0) + more;
}
