// Finds devices for a pod's unallocated claims on one node, by a depth-first search that takes the first solution.
// Upstream: k8s.io/dynamic-resource-allocation/structured/internal/stable/allocator_stable.go.
import {
  type AllocationResult,
  type DeviceClass,
  type ExactDeviceRequest,
  objectKey,
  untoleratedTaint,
} from '@wherry/api';
import { jsonEqual, ownValue } from '@wherry/formats';
import { allocationOf, appliesTo, type Choice } from './allocation-result.ts';
import type { Claim, DeviceView } from './device-view.ts';
import type { NodeDevices, Offer } from './pools.ts';

/** The most devices of one claim. */
const RESULTS_MAX = 32;
/** CEL's cost units that take about as long as one step of the search. */
const COST_PER_STEP = 10;
/** Keeps the recursion from exhausting the stack. */
const POD_DEVICES_MAX = 1_024;

/** A request with `exactly`, or one subrequest of `firstAvailable`. */
export interface Alternative {
  /** `request` or `request/subrequest`. */
  readonly name: string;
  readonly spec: ExactDeviceRequest;
  readonly deviceClass: DeviceClass;
}

export interface Request {
  readonly claim: Claim;
  /** The alternatives are in order of preference. */
  readonly alternatives: readonly Alternative[];
}

export type Allocated =
  | { readonly kind: 'allocated'; readonly allocations: ReadonlyMap<Claim, AllocationResult> }
  /** `details` are for `wherry why`. */
  | { readonly kind: 'refused'; readonly message: string; readonly details: string }
  /** The claim or its class is at fault, so the whole attempt fails. */
  | { readonly kind: 'error'; readonly message: string };

/** Unwinds the search. */
class Stop extends Error {
  readonly result: Allocated;

  constructor(result: Allocated) {
    super(result.kind);
    this.result = result;
  }
}

const failure = (claim: Claim, problem: string): Stop =>
  new Stop({ kind: 'error', message: `claim ${objectKey(claim)}${problem}` });

/** An alternative with the devices that it may get. Selectors are evaluated only as far as the search needs. */
interface Candidates extends Alternative {
  readonly claim: Claim;
  readonly found: Offer[];
  /** How many of the node's devices have been looked at. */
  scanned: number;
  count: number;
}

/** One search. Use it once. */
export class Allocator {
  /** The work done so far: one step for each device that was tried, and the cost of selectors. */
  steps = 0;
  readonly #view: DeviceView;
  readonly #devices: NodeDevices;
  readonly #stepsMax: number;
  readonly #chosen = new Map<Claim, Choice[]>();
  /** The claims that this search has given each device to. A device has more than one only with admin access. */
  readonly #holders = new Map<string, Claim[]>();
  #requests: readonly (readonly Candidates[])[] = [];

  constructor(view: DeviceView, devices: NodeDevices, stepsMax: number) {
    this.#view = view;
    this.#devices = devices;
    this.#stepsMax = stepsMax;
  }

  /** @param requests those of all `claims`, in order */
  allocate(claims: readonly Claim[], requests: readonly Request[]): Allocated {
    try {
      this.#requests = requests.map(({ claim, alternatives }) => alternatives.map((one) => this.#begin(claim, one)));
      for (const claim of claims) {
        this.#chosen.set(claim, []);
      }
      this.#validate(claims);
      // A request that fails by itself would otherwise be tried after every combination for the requests before it.
      const hopeless = this.#requests.find((alternatives) => !alternatives.some((one) => this.#isPossible(one)));
      if (hopeless !== undefined) {
        return this.#refusal(hopeless.map((one) => this.#shortage(one)).join('; '));
      }
      if (!this.#satisfy(0)) {
        return this.#refusal('no choice of free devices meets all requests and constraints at once');
      }
      const allocations = new Map([...this.#chosen].map(([claim, choices]) => [claim, allocationOf(claim, choices)]));
      return { kind: 'allocated', allocations };
    } catch (error) {
      if (error instanceof Stop) {
        return error.result;
      }
      throw error;
    }
  }

  #begin(claim: Claim, alternative: Alternative): Candidates {
    const { name, spec } = alternative;
    if (spec.capacity !== undefined) {
      throw failure(
        claim,
        `, request ${name}: has capacity requests, but the DRAConsumableCapacity feature is disabled`,
      );
    }
    const candidates: Candidates = { ...alternative, claim, found: [], scanned: 0, count: Number(spec.count ?? 1) };
    if (spec.allocationMode !== 'All') {
      return candidates;
    }
    const [pool] = this.#devices.unusable;
    if (pool !== undefined) {
      const problem = `asks for all devices, but resource pool ${pool.id} is currently ${pool.state}`;
      throw failure(claim, `, request ${name}: ${problem}`);
    }
    const found = this.#devices.offers.filter((offer) => this.#matches(candidates, offer));
    return { ...candidates, found, scanned: this.#devices.offers.length, count: found.length };
  }

  #validate(claims: readonly Claim[]): void {
    let total = 0;
    for (const claim of claims) {
      const own = this.#requests.filter(([first]) => first?.claim === claim);
      const needed = (pick: typeof Math.min) =>
        own.reduce((sum, all) => sum + pick(...all.map(({ count }) => count)), 0);
      const least = needed(Math.min);
      if (least > RESULTS_MAX) {
        throw failure(claim, `: number of requested devices ${least} exceeds the claim limit of ${RESULTS_MAX}`);
      }
      total += Math.min(RESULTS_MAX, needed(Math.max));
      if (total > POD_DEVICES_MAX) {
        throw failure(claim, `: a pod can have at most ${POD_DEVICES_MAX} devices`);
      }
      const index = (claim.spec.devices?.constraints ?? []).findIndex(({ matchAttribute }) => !matchAttribute);
      if (index >= 0) {
        throw failure(claim, `, constraint #${index}: empty constraint (unsupported constraint type?)`);
      }
    }
  }

  #isPossible(candidates: Candidates): boolean {
    const { count, found } = candidates;
    if (count === 0 || this.#candidate(candidates, count - 1) === undefined) {
      return false;
    }
    return found.every((offer) => this.#isFree(candidates, offer));
  }

  /** Satisfies the request at `index` and all later ones. */
  #satisfy(index: number): boolean {
    const alternatives = this.#requests[index];
    if (alternatives === undefined) {
      return true;
    }
    return alternatives.some((candidates) => {
      const { claim, count } = candidates;
      const fits = count > 0 && count + (this.#chosen.get(claim)?.length ?? 0) <= RESULTS_MAX;
      return fits && this.#choose(index, candidates, 0, count);
    });
  }

  /** Chooses `missing` more devices from position `from` on. Their order does not matter, so each set is tried once. */
  #choose(index: number, candidates: Candidates, from: number, missing: number): boolean {
    if (missing === 0) {
      return this.#satisfy(index + 1);
    }
    const { claim, name, spec, deviceClass } = candidates;
    const adminAccess = spec.adminAccess === true;
    const choices = this.#chosen.get(claim) ?? [];
    for (let position = from; this.#candidate(candidates, position + missing - 1) !== undefined; position++) {
      const offer = candidates.found[position];
      this.#spend(1);
      if (offer === undefined || !this.#isFree(candidates, offer)) {
        continue;
      }
      const holders = this.#holders.get(offer.id) ?? [];
      if (adminAccess ? holders.includes(claim) : holders.length > 0) {
        continue;
      }
      if (!meetsConstraints(claim, choices, name, offer)) {
        if (spec.allocationMode !== 'All') {
          continue;
        }
        const problem = `cannot add device ${offer.id} because a claim constraint would not be satisfied`;
        throw failure(claim, `, request ${name}: ${problem}`);
      }
      choices.push({ offer, request: name, deviceClass, adminAccess, tolerations: spec.tolerations });
      this.#holders.set(offer.id, [...holders, claim]);
      if (this.#choose(index, candidates, position + 1, missing - 1)) {
        return true;
      }
      choices.pop();
      this.#holders.set(offer.id, holders);
    }
    return false;
  }

  /** The free, matching device at this position; undefined if there are fewer. */
  #candidate(candidates: Candidates, position: number): Offer | undefined {
    while (candidates.found.length <= position) {
      const offer = this.#devices.offers[candidates.scanned];
      if (offer === undefined) {
        break;
      }
      candidates.scanned++;
      if (this.#isFree(candidates, offer) && this.#matches(candidates, offer)) {
        candidates.found.push(offer);
      }
    }
    return candidates.found[position];
  }

  #isFree({ spec }: Candidates, { id }: Offer): boolean {
    return spec.adminAccess === true || !this.#view.isInUse(id);
  }

  #matches({ claim, spec, deviceClass }: Candidates, offer: Offer): boolean {
    const { slice, device } = offer;
    const isSelected = [deviceClass.spec, spec].every((owner) =>
      (owner.selectors ?? []).every(({ cel }, index) => {
        const selection = this.#view.select(cel?.expression ?? '', slice.spec.driver, device);
        this.#spend(1 + selection.cost / COST_PER_STEP);
        if ('matches' in selection) {
          return selection.matches;
        }
        const subject = owner === spec ? `claim ${objectKey(claim)}` : `class ${objectKey(deviceClass)}`;
        throw new Stop({
          kind: 'error',
          message: `${subject}: selector #${index} on device ${offer.id}: ${selection.error}`,
        });
      }),
    );
    return isSelected && toleratesDevice(spec, offer);
  }

  #spend(steps: number): void {
    this.steps += steps;
    if (this.steps <= this.#stepsMax) {
      return;
    }
    const details = `the search was stopped after ${Math.floor(this.steps)} steps`;
    throw new Stop({ kind: 'refused', message: 'timed out trying to allocate devices', details });
  }

  #shortage(candidates: Candidates): string {
    const { claim, name, spec, count, found } = candidates;
    const { offers } = this.#devices;
    const subject = `claim ${claim.metadata.name}, request ${name}`;
    const taken = (among: readonly Offer[]) => among.filter((offer) => !this.#isFree(candidates, offer)).length;
    if (offers.length === 0) {
      return `${subject}: the node has no devices`;
    }
    if (spec.allocationMode === 'All') {
      return `${subject} needs all matching devices: ${count} of ${offers.length} match, ${taken(found)} of them in use`;
    }
    const others = offers.length - taken(offers) - found.length;
    return `${subject} needs ${count} of ${offers.length} devices: ${found.length} free and matching, ${taken(offers)} in use, ${others} not matching`;
  }

  #refusal(cause: string): Allocated {
    const { unusable } = this.#devices;
    const isInvalid = unusable.some(({ state }) => state === 'invalid');
    return {
      kind: 'refused',
      message: isInvalid ? 'invalid resource pools were encountered' : 'cannot allocate all claims',
      details: [cause, ...unusable.map(({ id, state }) => `pool ${id} is ${state}`)].join('; '),
    };
  }
}

/** As in upstream's taintPreventsAllocation, a taint with another effect only informs. */
function toleratesDevice({ tolerations = [] }: ExactDeviceRequest, { taints }: Offer): boolean {
  return untoleratedTaint(taints, tolerations, ['NoSchedule', 'NoExecute']) === undefined;
}

/** Each matchAttribute needs the attribute on the device, with the value that the devices chosen before have. */
function meetsConstraints({ spec }: Claim, choices: readonly Choice[], request: string, offer: Offer): boolean {
  return (spec.devices?.constraints ?? []).every((constraint) => {
    if (!appliesTo(constraint, request)) {
      return true;
    }
    const name = constraint.matchAttribute ?? '';
    const value = attributeOf(offer, name);
    const first = choices.find((choice) => appliesTo(constraint, choice.request));
    return value !== undefined && (first === undefined || jsonEqual(value, attributeOf(first.offer, name)));
  });
}

/** A slice may leave out the domain of its own driver. */
function attributeOf({ device: { attributes = {} }, slice }: Offer, name: string): object | undefined {
  const own = `${slice.spec.driver}/`;
  return (
    ownValue(attributes, name) ?? (name.startsWith(own) ? ownValue(attributes, name.slice(own.length)) : undefined)
  );
}
