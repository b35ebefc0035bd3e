import type { TimelineEvent } from '../record/event.ts';
import { type Gap, lacks } from '../record/gaps.ts';
import { exited, type FactSource, listedAgain, ranOutOfMemory, restarted, sourceOf } from './names.ts';
import type { Observation } from './observations.ts';

/** What a run showed, without its times. Runs of one experiment on different programs are compared by these. */
export interface Facts {
  /** Whether each step that was reached passed, by its text. Waits are left out. */
  readonly steps: Readonly<Record<string, boolean>>;
  /** Whether each expectation held, by its name. Those whose steps were not reached are left out. */
  readonly expectations: Readonly<Record<string, boolean>>;
  /** The names of what happened, sorted: `a write hung`, `scheduler exited`. What is not here did not happen. */
  readonly observed: readonly string[];
  /** The parts of the record that have gaps. A fact of theirs that is not in `observed` is not known. */
  readonly incomplete?: readonly FactSource[];
}

/** A daemon ended without a fault or a command that ended it. */
export interface Exit {
  readonly daemon: string;
  readonly kind: string;
  readonly atMs: number;
  readonly restartedMs?: number;
  /** What has restarted it, if not Wherry, such as `systemd on node-1`. */
  readonly restartedBy?: string;
  /** The daemon was killed for exceeding its memory limit. */
  readonly isOutOfMemory?: true;
}

/** The parts of a run's record that tell what happened. */
interface Happenings {
  readonly observations: readonly Observation[];
  readonly exits: readonly Exit[];
  readonly events: readonly TimelineEvent[];
}

interface FactsRecord extends Happenings {
  readonly startedMs: number;
  readonly endedMs: number;
  readonly gaps?: readonly Gap[];
  readonly steps: readonly {
    readonly what: string;
    readonly problem?: string;
    readonly ignoredProblem?: string;
    readonly isNotKnown?: true;
  }[];
  readonly expectations: readonly {
    readonly name: string;
    readonly held: boolean;
    readonly observedMs?: number;
    readonly observed?: number;
    readonly problem?: string;
  }[];
}

export function factsOf(record: FactsRecord): Facts {
  const { startedMs, endedMs } = record;
  const steps = record.steps.filter(({ what, isNotKnown }) => !what.startsWith('wait ') && !isNotKnown);
  const verdicts = steps.map(({ what, problem, ignoredProblem }) => ({
    name: what,
    held: (problem ?? ignoredProblem) === undefined,
  }));
  const measured = record.expectations.filter(
    ({ observedMs, observed, problem }) => (observedMs ?? observed ?? problem) !== undefined,
  );
  // Whether a restart falls within a run depends on when the run ends, so only conditions can ask for one.
  const exits = record.exits.map(({ restartedMs: _, ...exit }) => exit);
  const observed = allObservations({ ...record, exits }).filter(({ atMs }) => atMs >= startedMs && atMs <= endedMs);
  const incomplete = (['requests', 'exits'] as const).filter((part) => lacks(record.gaps ?? [], part));
  return {
    steps: numberRepeats(verdicts),
    expectations: numberRepeats(measured),
    observed: [...new Set(observed.map(({ fact }) => fact))].sort(),
    ...(incomplete.length > 0 && { incomplete }),
  };
}

/** @returns undefined if the run's record cannot tell */
export function wasObserved(
  fact: string,
  { observed, incomplete = [] }: Pick<Facts, 'observed' | 'incomplete'>,
): boolean | undefined {
  if (observed.includes(fact)) {
    return true;
  }
  return incomplete.some((part) => part === sourceOf(fact)) ? undefined : false;
}

/** What the lab's clients saw, who exited, and who listed again. A fact may come several times. */
export function allObservations({ observations, exits, events }: Happenings): readonly Observation[] {
  const ofExits: Observation[] = [];
  for (const { kind, atMs, restartedMs, isOutOfMemory } of exits) {
    ofExits.push({ fact: exited(kind), atMs });
    if (isOutOfMemory) {
      ofExits.push({ fact: ranOutOfMemory(kind), atMs });
    }
    if (restartedMs !== undefined) {
      ofExits.push({ fact: restarted(kind), atMs: restartedMs });
    }
  }
  return [...observations, ...ofExits, ...events.flatMap(listOfPods)];
}

/** These three daemons list the pods when they start, and again only when their watch cannot be resumed. */
const podLists = {
  scheduler: /^system:kube-scheduler$/,
  'controller-manager': /^system:kube-controller-manager$/,
  kubelet: /^system:node:/,
};

function listOfPods({ request, atMs }: TimelineEvent): readonly Observation[] {
  if (request?.verb !== 'list' || request.path !== 'pods' || request.isRefused) {
    return [];
  }
  return Object.entries(podLists)
    .filter(([, user]) => user.test(request.user))
    .map(([daemon]) => ({ fact: listedAgain(daemon), atMs }));
}

/** The second of two equal texts gets ` (2)`. */
function numberRepeats(all: readonly { readonly name: string; readonly held: boolean }[]): Record<string, boolean> {
  const counts = new Map<string, number>();
  const entries = all.map(({ name, held }) => {
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return [count === 1 ? name : `${name} (${count})`, held] as const;
  });
  return Object.fromEntries(entries);
}
