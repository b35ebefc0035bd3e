// Runs the admission checks of plan/admission.ts against the node's current state.
import { isPodActive, type Node, type Pod } from '@wherry/api';
import { admissionRejection, type Rejection, type Reservation, reservationOf } from './plan/admission.ts';

/** Whether a pod that had started before the kubelet did keeps its room without admission. */
export type KeepsRoom = (pod: Pod) => boolean;

export const admitAgain: KeepsRoom = (pod) => !isPodActive(pod);

/** The mitigation `admit-once`. */
export const admitOnce: KeepsRoom = () => true;

export interface PodAdmissionOptions {
  /** The cached Node object. */
  readonly node: () => Node;
  /** Reads the Node object from the API server. */
  readonly freshNode: () => Promise<Node>;
  readonly allowedUnsafeSysctls: readonly string[];
  readonly hasAppArmor: boolean;
  readonly keepsRoom: KeepsRoom;
  /** The current pressure conditions. */
  readonly pressures: () => readonly string[];
  /** Whether a graceful node shutdown is in progress. */
  readonly isShuttingDown: () => boolean;
}

const shutdownRejection: Rejection = {
  reason: 'NodeShutdown',
  message: 'Pod was rejected as the node is shutting down.',
};

/** Rejections that an outdated Node object may cause. They are checked again with a fresh one. */
const staleNodeReasons: readonly string[] = ['NodeAffinity', 'TaintToleration'];

function withoutExtendedResources(reservation: Reservation): Reservation {
  const native = Object.entries(reservation.requests).filter(([name]) => !name.includes('/'));
  return { ...reservation, requests: Object.fromEntries(native) };
}

export class PodAdmission {
  readonly #options: PodAdmissionOptions;

  constructor(options: PodAdmissionOptions) {
    this.#options = options;
  }

  get node(): Node {
    return this.#options.node();
  }

  keepsRoom(pod: Pod): boolean {
    return this.#options.keepsRoom(pod);
  }

  /**
   * @param others what the admitted pods occupy
   * @param take called synchronously on admission, so that two pods cannot get the same resources
   * @param hasDevices whether the pod holds its devices already, while their plugin may not have registered again
   * @returns the rejection; undefined if the pod is admitted
   */
  async admit(
    pod: Pod,
    others: () => readonly Reservation[],
    take: (reservation: Reservation) => void,
    hasDevices: boolean,
  ): Promise<Rejection | undefined> {
    if (this.#options.isShuttingDown()) {
      return shutdownRejection;
    }
    const reservation = reservationOf(pod);
    const needed = hasDevices ? withoutExtendedResources(reservation) : reservation;
    const pressures = this.#options.pressures();
    const check = (node: Node) => {
      const rejection = admissionRejection(pod, needed, { ...this.#options, node, others: others(), pressures });
      if (rejection === undefined) {
        take(reservation);
      }
      return rejection;
    };
    const rejection = check(this.#options.node());
    if (rejection === undefined || !staleNodeReasons.includes(rejection.reason)) {
      return rejection;
    }
    return check(await this.#options.freshNode());
  }
}
