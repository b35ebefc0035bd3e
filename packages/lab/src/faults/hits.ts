// What counts as a hit of each kind of fault.
import { faultStepId } from '@wherry/daemon';
import { clientFaultsOf } from './client-faults.ts';
import { DOCKER } from './links.ts';
import { type FaultStep, killsEngine } from './plan.ts';
import type { FaultRecord } from './record.ts';
import { type FaultRequest, faultNames, readField, targetedPod } from './request.ts';

/** What the hits of this fault count, in the singular. On machines, a cut from an engine pauses that. */
export function unitOfHits(request: FaultRequest, steps: readonly FaultStep[] = []): string {
  const pausesEngine = request.targets[1] === DOCKER && steps.some(({ act }) => act === 'pause');
  if (killsEngine(request) || pausesEngine) {
    return 'engine';
  }
  return targetedPod(request) === undefined ? faultNames[request.kind].hits : 'pod';
}

/**
 * @param tallied the count of a daemon or of nftables, by the ID of a step; undefined if there is none
 * @returns undefined if it is not known
 */
export function sumHits(
  { id, steps }: Pick<FaultRecord, 'id' | 'steps'>,
  tallied: (stepId: string) => number | undefined,
): number | undefined {
  let sum = 0;
  for (const [index, { step }] of steps.entries()) {
    const hits = hitsOfStep(step, () => tallied(faultStepId(id, index)));
    if (hits === undefined) {
      return undefined;
    }
    sum += hits;
  }
  return sum;
}

/** A step that acts from outside has hit its target, or else it has failed. */
function hitsOfStep(step: FaultStep, tallied: () => number | undefined): number | undefined {
  if (step.act === 'inject') {
    // A daemon writes a tally at its first hit.
    return step.fault.kind === 'nodes' ? step.fault.numbers.length : (tallied() ?? 0);
  }
  return step.act === 'lose' && step.loss.device === undefined ? tallied() : 1;
}

export const HITS_NOT_KNOWN = 'not known';

/** For example `3 requests`. */
export function describeHits({ hits, unit }: { readonly hits?: number | undefined; readonly unit: string }): string {
  if (hits === undefined) {
    return HITS_NOT_KNOWN;
  }
  const ending = /(ch|s)$/.test(unit) ? 'es' : 's';
  return `${hits} ${unit}${hits === 1 ? '' : ending}`;
}

/** What the fault would have hit, for one that has hit nothing. */
export function lookedFor(request: FaultRequest): string {
  const { kind, oneWay, percent, field = '' } = request;
  const [first = '', second = ''] = request.targets;
  const link = oneWay ? `from ${first} to ${second}` : `between ${first} and ${second}`;
  switch (kind) {
    case 'partition':
    case 'delay':
      return `traffic ${link}`;
    case 'packet-loss':
      return `packets ${link}, to drop ${percent} % of them`;
    case 'slow-disk':
    case 'failing-disk':
    case 'torn-write':
    case 'corrupt-disk':
      return `a write to the disk of ${first}`;
    case 'full-disk':
      return `a new file on the disk of ${first}, or a check of its free space`;
    case 'stale-cache':
      return `a change in the store that reaches the watch cache of ${first}`;
    case 'drop-watches':
      return `a watch on ${first}`;
    case 'corrupt-field': {
      const { object, path } = readField(field);
      return `a write of ${object} through ${first} in which ${path.join('.')} can be set`;
    }
    default:
      return requestsLookedFor(request) ?? `a running process of ${first}`;
  }
}

/** @returns undefined for a fault that is not aimed at a client */
function requestsLookedFor(request: FaultRequest): string | undefined {
  const { kind, verb, resource, after = 0 } = request;
  const clients = clientFaultsOf(request).map(({ user, agent }) =>
    agent === undefined ? `the user "${user}"` : `a client whose User-Agent contains "${agent}"`,
  );
  if (clients.length === 0) {
    return undefined;
  }
  const client = clients.join(' or ');
  const which = `${verb === undefined ? '' : ` with the verb ${verb}`}${resource === undefined ? '' : ` for ${resource}`}`;
  if (kind === 'cut-off') {
    return `a request of ${client}${after === 0 ? '' : ` after ${describeHits({ hits: after, unit: 'write' })}${which}`}`;
  }
  return `a ${kind === 'lose-response' ? 'successful write' : faultNames[kind].hits} of ${client}${which}`;
}
