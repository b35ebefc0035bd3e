// The ResourceClaims of one pod, and how they fit on each node.
// Upstream: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go.
import {
  claimNotCreatedMessage,
  claimOwnerProblem,
  claimReferences,
  isBeingDeleted,
  isReservedFor,
  type Node,
  nodeSelectorMatches,
  objectKey,
  type Pod,
  type Stored,
  splitKey,
} from '@wherry/api';
import { type Allocated, Allocator, type Alternative, type Request } from './allocator.ts';
import type { Claim, DeviceView } from './device-view.ts';
import { devicesOn } from './pools.ts';

/** The search blocks the scheduler, so all nodes of one attempt share this many steps. */
const ATTEMPT_STEPS_MAX = 2_000_000;
const SUBREQUESTS_MAX = 8;

/** The pod's claims, each once; or why the pod must wait before any node is tried (upstream's PreEnqueue). */
export function claimsOf(pod: Pod, view: DeviceView): readonly Claim[] | string {
  const claims = new Set<Claim>();
  for (const { entry, key } of claimReferences(pod)) {
    if (key === undefined) {
      return claimNotCreatedMessage(pod);
    }
    const claim = view.claim(key);
    const { name } = splitKey(key);
    if (claim === undefined) {
      return `resourceclaim.resource.k8s.io "${name}" not found`;
    }
    if (isBeingDeleted(claim)) {
      return `resourceclaim "${name}" is being deleted`;
    }
    if (view.isAllocating(claim)) {
      return `resource claim ${key} is in the process of being allocated`;
    }
    const problem = claimOwnerProblem(pod, entry, claim);
    if (problem !== undefined) {
      return problem;
    }
    claims.add(claim);
  }
  return claims.size === 0 || view.isReady ? [...claims] : 'the scheduler is still reading the devices';
}

/** Valid until the view changes. Each node is searched once, however often filters, scores and preemption ask. */
export class PodClaims {
  readonly claims: readonly Claim[];
  /** Why no node can take the pod. */
  problem: string | undefined;
  readonly #view: DeviceView;
  readonly #nodeStepsMax: number;
  readonly #unallocated: readonly Claim[];
  readonly #requests: Request[] = [];
  readonly #fits = new WeakMap<Node, Allocated>();
  /** Allocated claims that ruled out a node. */
  readonly #unreachable = new Set<Claim>();
  #stepsLeft = ATTEMPT_STEPS_MAX;

  constructor(pod: Pod, view: DeviceView, nodeStepsMax: number) {
    const claims = claimsOf(pod, view);
    if (typeof claims === 'string') {
      this.problem = claims;
    }
    this.claims = typeof claims === 'string' ? [] : claims;
    this.#view = view;
    this.#nodeStepsMax = nodeStepsMax;
    this.#unallocated = this.claims.filter(({ status }) => status?.allocation === undefined);
    for (const claim of this.#unallocated) {
      for (const { name, exactly, firstAvailable = [] } of claim.spec.devices?.requests ?? []) {
        const specs = exactly
          ? [[name, exactly] as const]
          : firstAvailable.map((sub) => [`${name}/${sub.name}`, sub] as const);
        const alternatives = specs.flatMap(([qualified, spec]): Alternative[] => {
          const deviceClass = view.deviceClass(spec.deviceClassName);
          if (deviceClass !== undefined) {
            return [{ name: qualified, spec, deviceClass }];
          }
          this.problem ??= `request ${qualified}: device class ${spec.deviceClassName} does not exist`;
          return [];
        });
        this.#requests.push({ claim, alternatives });
      }
    }
  }

  fit(node: Stored<Node>): Allocated {
    const fit = this.#fits.get(node) ?? this.#search(node);
    this.#fits.set(node, fit);
    return fit;
  }

  #search(node: Stored<Node>): Allocated {
    const devices = this.#requests.length === 0 ? { offers: [], unusable: [] } : devicesOn(node, this.#view);
    const allocator = new Allocator(this.#view, devices, Math.min(this.#nodeStepsMax, this.#stepsLeft));
    const allocated = allocator.allocate(this.#unallocated, this.#requests);
    this.#stepsLeft -= allocator.steps;
    if (allocated.kind !== 'allocated') {
      return allocated;
    }
    const elsewhere = this.claims.filter(({ status }) => {
      const selector = status?.allocation?.nodeSelector;
      return selector !== undefined && !nodeSelectorMatches(selector, node);
    });
    if (elsewhere.length === 0) {
      return allocated;
    }
    for (const claim of elsewhere) {
      this.#unreachable.add(claim);
    }
    const details = `the devices of ${elsewhere.map(objectKey).join(', ')} are elsewhere`;
    return { kind: 'refused', message: 'resourceclaim not available on the node', details };
  }

  /** Higher if earlier subrequests of `firstAvailable` are met on the node. */
  score(node: Stored<Node>): number {
    const fit = this.fit(node);
    let score = 0;
    for (const { claim, alternatives } of this.#requests) {
      const results = (fit.kind === 'allocated' && fit.allocations.get(claim)?.devices?.results) || [];
      const index = alternatives.findIndex(({ name }) => results.some(({ request }) => request === name));
      if (alternatives[index]?.name.includes('/')) {
        score += SUBREQUESTS_MAX - index;
      }
    }
    return score;
  }

  get hasAlternatives(): boolean {
    return this.#requests.some(({ alternatives }) => alternatives.length > 1);
  }

  /** A claim that kept the pod off a node and that no other pod uses, so that it can be allocated anew. */
  deallocatable(pod: Pod): Claim | undefined {
    return [...this.#unreachable].find(
      (claim) => (claim.status?.reservedFor ?? []).length === (isReservedFor(claim, pod) ? 1 : 0),
    );
  }
}

/** Keeps the `PodClaims` of the pod that is being scheduled. */
export class PodClaimsCache {
  readonly view: DeviceView;
  #last: { readonly pod: Pod; readonly revision: number; readonly claims: PodClaims } | undefined;

  constructor(view: DeviceView) {
    this.view = view;
  }

  of(pod: Pod, nodeStepsMax: number): PodClaims {
    const { revision } = this.view;
    if (this.#last?.pod !== pod || this.#last.revision !== revision) {
      this.#last = { pod, revision, claims: new PodClaims(pod, this.view, nodeStepsMax) };
    }
    return this.#last.claims;
  }
}
