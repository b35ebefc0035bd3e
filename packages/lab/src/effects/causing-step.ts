// Which of the user's steps an effect goes back to.
import { causalChain } from '../explain/writers.ts';
import { readCommand } from '../guest/read-command.ts';
import { isOfUser, type TimelineEvent } from '../record/event.ts';
import type { PlayedRun, PlayedStep } from '../run/played-run.ts';
import type { Effect } from '../run/result.ts';
import { splitArguments } from '../steps/command-line.ts';
import type { Finding } from './finding.ts';

/** The lab's watch sees a write within this time of the line that a daemon logs about it. */
const SAME_WRITE_MS = 1_000;

/** Whether the step changes objects or adds load. A fault is no change. */
export function isChange({ step }: PlayedStep): boolean {
  if (step.kind === 'run') {
    return readCommand(splitArguments(step.command), 'default').kind !== 'reads';
  }
  return ['apply', 'delete', 'load', 'clients'].includes(step.kind);
}

/** The step that the record links to it, or else the last change before it. */
export function causingStep(finding: Finding, run: PlayedRun): Pick<Effect, 'step' | 'isLinked'> {
  const linked = finding.refuser === undefined ? stepOfChain(finding, run) : stepOfRefuser(finding, run);
  if (linked !== undefined) {
    return { step: linked, isLinked: true };
  }
  const last = changeAt(finding.fromMs, run);
  return last === undefined ? {} : { step: last };
}

function stepOfChain({ object = '', fromMs }: Finding, run: PlayedRun): number | undefined {
  const { events } = run.result;
  const writes = events.filter(
    ({ objects, atMs }) => Math.abs(atMs - fromMs) <= SAME_WRITE_MS && objects?.includes(object),
  );
  const nearestFirst = writes.toSorted((a, b) => Math.abs(a.atMs - fromMs) - Math.abs(b.atMs - fromMs));
  const request = nearestFirst.flatMap((write) => causalChain(events, write)).find(isOfUser);
  return request && stepOf(request, run);
}

/** A webhook's name is not that of its object, so among several objects only the step's own text can tell. */
function stepOfRefuser({ refuser, fromMs }: Finding, run: PlayedRun): number | undefined {
  const { resources = [], name = '' } = refuser ?? {};
  const objectOf = ({ objects: [key = ''] = [] }: TimelineEvent) => key;
  const writes = run.result.events.filter(
    (event) => isOfUser(event) && event.atMs <= fromMs && resources.includes(objectOf(event).split('/')[0] ?? ''),
  );
  const namesIt = (write: TimelineEvent) =>
    objectOf(write).endsWith(`/${name}`) ||
    JSON.stringify(run.steps[stepOf(write, run) ?? -1]?.step ?? '').includes(`"${name}"`);
  const write = writes.findLast(namesIt) ?? (new Set(writes.map(objectOf)).size === 1 ? writes.at(-1) : undefined);
  return write && stepOf(write, run);
}

/** The step that has sent a user's request. Steps share a millisecond or run side by side, and then the object's name decides. */
function stepOf({ request, objects: [key = ''] = [] }: TimelineEvent, { steps }: PlayedRun): number | undefined {
  const atMs = request?.receivedMs ?? 0;
  const running = steps.filter(
    (each) => each.result.startedMs <= atMs && atMs <= each.result.endedMs && isChange(each),
  );
  const name = key.slice(key.lastIndexOf('/') + 1);
  const step = running.findLast(({ result }) => result.what.split(/[\s,/]/).includes(name)) ?? running.at(-1);
  return step && steps.indexOf(step);
}

function changeAt(atMs: number, { steps }: PlayedRun): number | undefined {
  const index = steps.findLastIndex((each) => each.result.startedMs <= atMs && isChange(each));
  return index === -1 ? undefined : index;
}
