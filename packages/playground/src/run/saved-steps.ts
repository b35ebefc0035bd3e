// The user's changes as the steps of an experiment, with the waits between them.
import { formatDuration, messageOf, omit, withoutUndefined } from '@wherry/formats';
import { type FaultRequest, unitOfHits } from '@wherry/lab';
import type { ChangingCommand } from '@wherry/simulation/lab';
import type { Change, Entry } from './draft.ts';
import { savedCommands } from './saved-command.ts';
import { asArgument, GeneratedNames, PATIENCE, type Step, withVariables } from './saved-names.ts';
import { SavedNodes } from './saved-nodes.ts';

/** Other faults wait for a request, a packet or a write. One that gets none would fail its run. */
const SURE_HITS = ['daemon', 'node', 'machine', 'pod'];

/** The console sends a read each second, so an outage of the API may have begun this much before its first failed one. */
const UNNOTICED_MS = 1_100;

/** The playground's run, apart from the user's changes. */
interface Circumstances {
  readonly beganMs: number;
  readonly endedMs: number;
  readonly nodeCount: number;
  /** When the API served no read. */
  readonly outages: readonly { readonly fromMs: number; readonly toMs: number }[];
}

/** @throws Error that names a command which cannot be saved */
export function savedSteps(entries: readonly Entry[], run: Circumstances): readonly Step[] {
  const writer = new StepWriter(run);
  const placed = entries
    .filter((entry) => !isExpiry(entry, entries))
    .map((entry) => ({ ...entry, atMs: placeOf(entry, entries) }))
    .sort((a, b) => a.atMs - b.atMs);
  for (const [index, entry] of placed.entries()) {
    writer.add(entry, placed[index + 1]?.atMs ?? Infinity);
  }
  writer.waitUntil(run.endedMs);
  return writer.steps;
}

function isExpiry({ atMs, change }: Entry, entries: readonly Entry[]): boolean {
  const hasRunOut = ({ atMs: beganMs, change: fault }: Entry, id: string) =>
    fault.kind === 'fault' && fault.id === id && atMs >= beganMs + fault.request.forMs;
  return change.kind === 'undo' && entries.some((entry) => hasRunOut(entry, change.id));
}

/**
 * Steps run one after the other, so a command must not wait for what the user did while it ran. It is placed at its first
 * write, which may have waited for the end of a fault. A drain waits after that too.
 */
function placeOf({ atMs, change }: Entry, entries: readonly Entry[]): number {
  if (change.kind !== 'run') {
    return atMs;
  }
  const { args, writes, end } = change.command;
  const endMs = end?.atMs ?? atMs;
  const isOverlapped = entries.some((other) => other.atMs > atMs && other.atMs < endMs);
  if (!isOverlapped) {
    return atMs;
  }
  return args[0] === 'drain' ? endMs : (writes[0]?.atMs ?? atMs);
}

class StepWriter {
  readonly steps: Step[] = [];
  readonly #names = new GeneratedNames();
  readonly #nodes: SavedNodes;
  readonly #outages: Circumstances['outages'];
  /** The steps that may have stopped the API, with their times. */
  readonly #disturbances: { readonly atMs: number; readonly step: Step }[] = [];
  /** The time of the playground's run that the steps have reached. */
  #lastMs: number;

  constructor({ beganMs, nodeCount, outages }: Circumstances) {
    this.#lastMs = beganMs;
    this.#nodes = new SavedNodes(nodeCount);
    this.#outages = outages;
  }

  /** Whether a fault or a command may have stopped a daemon. Another run then recovers at other times. */
  get #isDisturbed(): boolean {
    return this.#disturbances.length > 0;
  }

  waitUntil(atMs: number): void {
    if (atMs > this.#lastMs) {
      this.steps.push({ wait: formatDuration(Math.ceil(atMs - this.#lastMs)) });
    }
    this.#lastMs = Math.max(this.#lastMs, atMs);
  }

  /** @param nextMs when the next change came */
  add(entry: Entry, nextMs: number): void {
    const { atMs, change } = entry;
    const endMs = change.kind === 'run' ? (change.command.end?.atMs ?? Infinity) : atMs;
    const isOverlapped = endMs > nextMs;
    const steps = this.#stepsOf(entry, isOverlapped);
    const step = steps.at(-1);
    if (step === undefined) {
      return;
    }

    this.waitUntil(atMs);
    this.steps.push(...steps);
    const takesItsTime = change.kind === 'run' && change.command.end?.outcome === 'succeeded' && !isOverlapped;
    if (takesItsTime) {
      this.#lastMs = endMs;
    }
    if (change.kind !== 'run' || !needsApi(change.command)) {
      this.#disturbances.push({ atMs, step });
    }
  }

  /**
   * A look-up needs the API. During an outage no pod moves, so it is then put before the step that has caused that.
   * @returns those that have their place now
   */
  #place(lookUps: readonly Step[], atMs: number): readonly Step[] {
    const outage = this.#outages.find(({ fromMs, toMs }) => fromMs - UNNOTICED_MS <= atMs && atMs < toMs);
    if (outage === undefined) {
      return lookUps;
    }
    const before = this.#disturbances.filter((each) => each.atMs <= outage.fromMs);
    const justBefore = before.find((each) => each.atMs >= outage.fromMs - UNNOTICED_MS);
    const cause = justBefore ?? (atMs > outage.fromMs ? before.at(-1) : undefined);
    if (cause === undefined) {
      return lookUps;
    }
    this.steps.splice(this.steps.indexOf(cause.step), 0, ...lookUps);
    return [];
  }

  #stepsOf(entry: Entry, isOverlapped: boolean): readonly Step[] {
    const { change } = entry;
    switch (change.kind) {
      case 'fault':
        return this.#faultSteps(change, entry);
      case 'undo':
        return this.steps.some(({ name }) => name === `fault-${change.id}`) ? [{ stop: `fault-${change.id}` }] : [];
      case 'run':
        try {
          return this.#commandSteps(change.command, entry, isOverlapped);
        } catch (cause) {
          throw new Error(`"${change.command.args.join(' ')}" cannot be saved: ${messageOf(cause)}.`, { cause });
        }
    }
  }

  #commandSteps(command: ChangingCommand, { atMs, objects }: Entry, isOverlapped: boolean): readonly Step[] {
    const usesApi = needsApi(command);
    const steps = savedCommands(command).flatMap((saved): readonly Step[] => {
      if ('apply' in saved) {
        const json = JSON.stringify(saved);
        return [...this.#nodes.lookUp([json], objects), JSON.parse(this.#nodes.fill(json))];
      }
      const { args } = saved;
      const [name = ''] = args;
      const { steps: lookUps, variables } = this.#names.lookUp(args, objects);
      const nodeLookUps = this.#nodes.lookUp(args, objects);
      const words = args.map((word) => this.#nodes.fill(asArgument(word, variables)));
      if (name === 'delete' && isOverlapped) {
        words.push('--wait=false');
      }
      // The pod may be one that an earlier command has labelled.
      if (['label', 'annotate'].includes(name) && variables.size > 0) {
        words.push('--overwrite');
      }
      const all = [...lookUps, ...nodeLookUps];
      return [...(usesApi ? all : this.#place(all, atMs)), { run: words.join(' ') }];
    });
    const waitsForApi = this.#isDisturbed && usesApi && steps.length > 0;
    return waitsForApi ? [{ until: { writes: 'acknowledged' }, within: PATIENCE }, ...steps] : steps;
  }

  /** Another member may lead in another run, so a single member is named by its role. */
  #faultSteps({ id, request, leader }: Change & { kind: 'fault' }, { atMs, objects }: Entry): readonly Step[] {
    const { steps: lookUps, variables } = this.#names.lookUp(request.targets, objects);
    const nodeLookUps = this.#nodes.lookUp(request.targets, objects);
    const isSingle = leader !== undefined && request.targets.join().match(/store-\d/g)?.length === 1;
    const byRole = (name: string): string => (name === leader ? 'store-leader' : 'store-follower');
    const target = request.targets
      .map((each) => this.#nodes.fill(withVariables(each, variables)))
      .map((each) => (isSingle ? each.replace(/store-\d/, byRole) : each));
    const conditions = this.#isDisturbed ? target.flatMap((each) => each.split(',')).flatMap(conditionFor) : [];
    const mayMiss = !SURE_HITS.includes(unitOfHits(request)) && { optional: true };
    return [
      ...conditions.map((until) => ({ until, within: PATIENCE })),
      ...this.#place([...lookUps, ...nodeLookUps], atMs),
      { fault: request.kind, target, name: `fault-${id}`, ...optionsOf(request), ...mayMiss },
    ];
  }
}

/** An `apply` or a `delete` needs it also if it finds nothing to change. */
function needsApi({ writes, args }: ChangingCommand): boolean {
  return writes.length > 0 || args[0] === 'apply' || args[0] === 'delete';
}

/** A role has no member during an election. */
function conditionFor(target: string): readonly object[] {
  const kind = /^(store|scheduler|controller-manager)-(leader|followers?)$/.exec(target)?.[1];
  return kind === undefined ? [] : [{ leader: kind }];
}

/** Returns the options as a step names them: `delayMs: 500` becomes `delay: 500ms`. */
function optionsOf(request: FaultRequest): Step {
  const options = Object.entries(withoutUndefined(omit(request, 'kind', 'targets')));
  return Object.fromEntries(
    options.map(([key, value]) =>
      key.endsWith('Ms') ? [key.slice(0, -2), formatDuration(Number(value))] : [key, value],
    ),
  );
}
