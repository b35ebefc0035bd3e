// Asks whether the node takes a pod; the answer itself is a plan.
import type { Node, Pod } from '@wherry/api';
import { admissionRefusal, type Claim, claimOf, type Refusal } from './plan/admission.ts';

export interface PodAdmissionOptions {
  /** As last seen. */
  readonly node: () => Node;
  /** Read from the API now. */
  readonly freshNode: () => Promise<Node>;
  readonly allowedUnsafeSysctls: readonly string[];
  readonly hasAppArmor: boolean;
  /** Conditions of pressure that hold now. */
  readonly pressures: () => readonly string[];
  /** The machine is about to go off. */
  readonly isGoingOff: () => boolean;
}

const goingOff: Refusal = { reason: 'NodeShutdown', message: 'Pod was rejected as the node is shutting down.' };

/** Reasons that may come of a node that has changed a moment ago. */
const ofStaleNodes: readonly string[] = ['NodeAffinity', 'TaintToleration'];

export class PodAdmission {
  readonly #options: PodAdmissionOptions;

  constructor(options: PodAdmissionOptions) {
    this.#options = options;
  }

  get node(): Node {
    return this.#options.node();
  }

  /**
   * @param others claims of the pods that are here
   * @param take called at once when the pod is admitted: with a pause between, two pods could get the same room
   * @returns why it is not
   */
  async admit(pod: Pod, others: () => readonly Claim[], take: (claim: Claim) => void): Promise<Refusal | undefined> {
    if (this.#options.isGoingOff()) return goingOff;
    const claim = claimOf(pod);
    const pressures = this.#options.pressures();
    const ask = (node: Node) => {
      const refusal = admissionRefusal(pod, claim, { ...this.#options, node, others: others(), pressures });
      if (refusal === undefined) take(claim);
      return refusal;
    };
    const refusal = ask(this.#options.node());
    if (refusal === undefined || !ofStaleNodes.includes(refusal.reason)) return refusal;
    return ask(await this.#options.freshNode());
  }
}
